using System.Diagnostics;
using Coordination.Benchmarks.Everyday;
using Coordination.Recipes.Naming;

namespace Coordination.Benchmarks;

/// <summary>Runs every subject once, by stopwatch. It takes about three minutes.</summary>
internal static class QuickRun
{
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan Measured = TimeSpan.FromSeconds(2);

    /// <param name="subjects">The subjects to run; empty for all.</param>
    public static async Task RunAsync(string[] subjects)
    {
        (string Name, Func<Task> Run)[] all =
        [
            ("hot", HotAsync), ("uniform", UniformAsync), ("create", CreateAsync),
            ("streams", StreamsAsync), ("sessions", SessionsAsync), ("lock", LockAsync), ("picks", PicksAsync),
            ("instances", InstancesAsync), ("everyday", EverydayAsync), ("recipes", RecipesAsync),
        ];
        foreach ((string name, Func<Task> run) in all)
        {
            if (subjects.Length == 0 || subjects.Contains(name))
                await run();
            GC.Collect();
        }
    }

    private static async Task HotAsync()
    {
        var hot = new HotZnodes();
        await hot.SetupAsync();
        await MeasureAsync("get, 1,000 hot of 1 M", 10_000_000, HotZnodes.Hot, hot.GetAsync);
        await MeasureAsync("exists, 1,000 hot of 1 M", 6_000_000, HotZnodes.Hot, hot.ExistsAsync);
        await MeasureAsync("set, 1,000 hot of 1 M", 2_500_000, HotZnodes.Hot, hot.SetAsync);
        var bare = new BareHotZnodes(hot.Paths);
        await MeasureAsync("get without the library: a lock, a dictionary", 0, HotZnodes.Hot, bare.GetAsync);
        await MeasureAsync("set without the library: also the clock, a copy", 0, HotZnodes.Hot, bare.SetAsync);
        await hot.CleanupAsync();
    }

    private static async Task UniformAsync()
    {
        await ReadAsync("get, uniform over 1 M", 1_500_000, new UniformReads());
        var bare = new BareReads();
        await MeasureAsync("the same without the library: path, index, record", 0, UniformReads.ReadsPerCall, () =>
        {
            bare.Read();
            return Task.CompletedTask;
        });
        await ReadAsync("get, uniform over 1 M, with the paths at hand", 0, new UniformReads { HasPathsAtHand = true });

        static async Task ReadAsync(string name, double bar, UniformReads uniform)
        {
            await uniform.SetupAsync();
            await MeasureAsync(name, bar, UniformReads.ReadsPerCall, uniform.GetAsync);
            await uniform.CleanupAsync();
        }
    }

    private static async Task CreateAsync()
    {
        var creates = new Creates();
        for (int run = 0; run < 3; run++)
        {
            await creates.SetupAsync();
            GC.Collect();
            await OnceAsync($"create, run {run + 1} of 3", 700_000, Creates.CreatesPerCall, creates.CreateAsync);
            await creates.CleanupAsync();
        }
    }

    private static async Task StreamsAsync()
    {
        var streams = new WatchStreamFanOut();
        await streams.SetupAsync();
        await MeasureAsync(
            "events to 100,000 streams of one client", 1_000_000, WatchStreamFanOut.Streams, streams.ChangeAsync);
        await streams.CleanupAsync();
    }

    private static async Task SessionsAsync()
    {
        var sessions = new SessionFanOut();
        await sessions.SetupAsync();
        for (int run = 0; run < 10; run++)
            await sessions.DeliverAsync();
        for (int run = 0; run < 3; run++)
        {
            await OnceAsync(
                $"events into 100,000 sessions' queues, run {run + 1} of 3", 5_000_000, SessionFanOut.Sessions,
                sessions.QueueAsync);
            sessions.Drain();
        }

        await MeasureAsync("events delivered to 100,000 sessions", 0, SessionFanOut.Sessions, sessions.DeliverAsync);
        await sessions.CleanupAsync();
    }

    private static async Task LockAsync()
    {
        var locks = new UncontendedLock();
        await locks.SetupAsync();
        await MeasureAsync(
            "lock taken and given back, uncontended", 100_000, UncontendedLock.LocksPerCall,
            locks.TakeAndGiveBackAsync);
        await locks.CleanupAsync();
    }

    private static async Task PicksAsync()
    {
        foreach (ServiceStrategy strategy in Enum.GetValues<ServiceStrategy>())
        {
            var picks = new ServicePicks { Strategy = strategy };
            await picks.SetupAsync();
            await MeasureAsync(
                $"choices among 10,000 instances, {strategy}", 500_000, ServicePicks.PicksPerCall,
                () => Task.FromResult(picks.Pick()));
            await picks.CleanupAsync();
        }
    }

    private static async Task InstancesAsync()
    {
        var changed = new ChangedInstance { InstanceCount = 100_000 };
        await changed.SetupAsync();
        await MeasureAsync("one changed instance of 100,000, seen", 0, 1, changed.ChangeAndSeeAsync);
        await changed.CleanupAsync();
    }

    private static async Task EverydayAsync()
    {
        const int Rounds = EverydayCalls.Rounds;
        foreach (Surroundings around in Enum.GetValues<Surroundings>())
        {
            var calls = new EverydayCalls { Surroundings = around };
            await calls.SetupAsync();
            await MeasureAsync($"{around}: set", 0, Rounds, calls.SetAsync);
            await MeasureAsync($"{around}: check and set", 0, Rounds, calls.CheckAndSetAsync);
            await MeasureAsync($"{around}: create and delete", 0, Rounds, calls.CreateAndDeleteAsync);
            if (around == Surroundings.Plain)
            {
                await MeasureAsync("list 1,000 children", 0, Rounds, calls.ListAsync);
                await MeasureAsync("create, list and delete", 0, Rounds, calls.CreateListAndDeleteAsync);
            }

            await calls.CleanupAsync();
        }
    }

    private static async Task RecipesAsync()
    {
        var busy = new BusyRecipes();
        await busy.SetupAsync();

        // Recipes have so much code that the runtime needs seconds to optimize it.
        for (long begin = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(begin) < 8 * WarmUp;)
        {
            await busy.CountAsync();
            await busy.FillAndDrainAsync();
            await busy.HandOverAsync();
        }

        await MeasureAsync("additions of 8 callers to one counter", 0, BusyRecipes.Calls, busy.CountAsync);
        await MeasureAsync("items through a queue with up to 1,000", 0, BusyRecipes.Calls, busy.FillAndDrainAsync);
        await MeasureAsync("hand-overs of a lock among 8 callers", 0, BusyRecipes.Calls, busy.HandOverAsync);
        await MeasureAsync(
            "imported znodes that a cache shows", 0, BusyRecipes.ImportedZnodes, busy.ImportBesideCacheAsync);
        await busy.CleanupAsync();
    }

    private static async Task MeasureAsync(string name, double bar, int operationsPerCall, Func<Task> call)
    {
        for (long begin = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(begin) < WarmUp;)
            await call();

        long calls = 0;
        long bytes = GC.GetTotalAllocatedBytes(precise: true);
        long started = Stopwatch.GetTimestamp();
        for (; Stopwatch.GetElapsedTime(started) < Measured; calls++)
            await call();
        TimeSpan took = Stopwatch.GetElapsedTime(started);
        Print(name, bar, calls * operationsPerCall, took, GC.GetTotalAllocatedBytes(precise: true) - bytes);
    }

    private static async Task OnceAsync(string name, double bar, int operations, Func<Task> call)
    {
        long bytes = GC.GetTotalAllocatedBytes(precise: true);
        long started = Stopwatch.GetTimestamp();
        await call();
        TimeSpan took = Stopwatch.GetElapsedTime(started);
        Print(name, bar, operations, took, GC.GetTotalAllocatedBytes(precise: true) - bytes);
    }

    private static void Print(string name, double bar, long operations, TimeSpan took, long bytes)
    {
        double perSecond = operations / took.TotalSeconds;
        string verdict = bar == 0 ? "" : perSecond >= bar ? $"  (bar {bar:N0}: met)" : $"  (bar {bar:N0}: MISSED)";
        Console.WriteLine($"{name,-56} {perSecond,14:N0}/s {(double)bytes / operations,8:F1} B/op{verdict}");
    }
}
