using Coordination.Recipes.Internal;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Recipes;

/// <summary>
/// What one seed of a recipe's test runs: contenders under faults, some of which crash; then peace, in which every
/// contender must come to its end within a bound (no missed wake-up) and nothing of it may be left in the tree while
/// its session still stands (no orphan).
/// </summary>
/// <param name="simulation">The simulation.</param>
/// <param name="leastSession">The shortest session timeout of a contender; null for 2 s.</param>
internal sealed class RecipeWorld(Testing.Simulation simulation, TimeSpan? leastSession = null)
{
    public static readonly ZPath Root = "/recipe";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestFault = 20 * Second; // So that some outlast every session.
    private static readonly TimeSpan LongestSession = 15 * Second;
    private static readonly TimeSpan Bound = TimeSpan.FromMinutes(30);

    /// <summary>
    /// After the faults: the longest pause, which may have begun with the last of them, then the longest session of the
    /// dead. What is not well by then never will be.
    /// </summary>
    public static readonly TimeSpan Recovery = LongestFault + LongestSession + (5 * Second);

    private bool _isPeace;

    /// <summary>Whether the faults are over.</summary>
    public bool IsPeace => _isPeace;

    /// <summary>The least time for which a world has faults.</summary>
    public static TimeSpan Shortest => 5 * Second;

    /// <summary>Whether there are ten times as many contenders. That is more than a counter remembers.</summary>
    public bool IsCrowd { get; } = simulation.Random.Fork("crowd").Chance(0.003);

    /// <param name="contend">What each contender does; it need not leave in order.</param>
    /// <param name="check">What must hold at the end.</param>
    public async Task RunAsync(Func<SimulatedProcess, SeededRandom, Task> contend, Action check)
    {
        SeededRandom random = simulation.Random;
        if (simulation.Ensemble is null) // There may be a cluster already.
            StartEnsemble(random);
        SimulatedProcess[] contenders =
        [
            .. Enumerable.Range(0, random.Next(2, 5) * (IsCrowd ? 10 : 1)).Select(i => simulation.Spawn(
                $"contender{i}", process => ContendAsync(process, contend),
                new CoordinationClientOptions { SessionTimeout = DrawSession(random) })),
        ];
        if (random.Chance(0.3))
            _ = CrashLaterAsync(contenders[random.Next(contenders.Length)]);

        await simulation.TimeProvider.DelayAsync(random.NextTime(Shortest, 50 * Second));
        simulation.StopFaults();
        _isPeace = true;
        await EndAsync(contenders);
        simulation.Spawn("inspector", InspectAsync);
        await simulation.RunUntilQuietAsync();
        check();
    }

    /// <summary>A token that is cancelled at some moment, as a user's would be.</summary>
    public static CancellationTokenSource CancelSometime(SimulatedProcess process, SeededRandom random) =>
        new(random.NextTime(TimeSpan.Zero, 10 * Second), process.TimeProvider);

    /// <summary>Never two holders of one thing; in a few worlds nobody gets as far as to hold any.</summary>
    public static void CheckHoldings(Testing.Simulation simulation)
    {
        if (simulation.History.Holdings.Count > 0)
            simulation.Check.MutualExclusion();
    }

    /// <summary>What goes wrong in one seed.</summary>
    public static Faults DrawFaults(SeededRandom random)
    {
        Faults faults = random.Chance(0.5) ? Faults.Harsh : Faults.Default;
        faults.MaxPause = faults.MaxPartition = LongestFault;
        BusyServer.AddTo(faults, random.Fork("busy server"));
        return faults;
    }

    private TimeSpan DrawSession(SeededRandom random) => random.NextTime(leastSession ?? 2 * Second, LongestSession);

    private void StartEnsemble(SeededRandom random)
    {
        SimulatedEnsemble ensemble = simulation.InMemory(DrawFaults(random), remembersAnswers: random.Chance(0.5));
        if (random.Chance(0.3)) // Sequence numbers go on at the least one, as after two thousand million creations.
            ensemble.Settings.SequenceOffset = int.MaxValue - random.Next(20);
    }

    private async Task ContendAsync(SimulatedProcess process, Func<SimulatedProcess, SeededRandom, Task> contend)
    {
        await contend(process, simulation.Random.Fork(process.Name));
        while (!_isPeace)
            await process.TimeProvider.DelayAsync(Second);
        await process.TimeProvider.DelayAsync(Recovery);
        IReadOnlyList<ZPath> left = await process.Client.GetEphemeralsAsync(Root);
        if (left.Count > 0)
            simulation.Fail($"{process} has left {string.Join(", ", left)} behind.");
    }

    private async Task EndAsync(SimulatedProcess[] contenders)
    {
        Task ended = Task.WhenAll(contenders.Select(contender => contender.Ended));
        await Task.WhenAny(ended, simulation.TimeProvider.DelayAsync(Bound).AsTask());
        if (!ended.IsCompleted)
        {
            IEnumerable<string> waiting =
                contenders.Where(c => !c.HasEnded && !c.IsCrashed).Select(contender => contender.Name);
            throw new CheckFailedException($"In peace {string.Join(", ", waiting)} have not come to their end.");
        }
    }

    // All sessions are over: of the crashed ones too, as the settling is longer than any time-out.
    private async Task InspectAsync(SimulatedProcess process)
    {
        await process.TimeProvider.DelayAsync(Recovery);
        foreach (ZNode znode in await ChildrenAsync(process, Root))
        {
            ZPath path = znode.Path;
            if (znode.Stat.EphemeralOwner != SessionId.None || !(await ChildrenAsync(process, path)).All(IsUnusedLine))
                simulation.Fail($"{path} is left over when all have ended.");
        }
    }

    // A writer has made it, and has crashed before it entered. A container stays until it has had a child.
    private static bool IsUnusedLine(ZNode znode) =>
        znode.Path.Name.SequenceEqual(WriterLine.Name) && znode.Stat.Cversion == 0;

    private static async Task<IReadOnlyList<ZNode>> ChildrenAsync(SimulatedProcess process, ZPath path)
    {
        try
        {
            return await process.Client.GetChildrenWithDataAsync(path);
        }
        catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
        {
            return [];
        }
    }

    // In peace nobody crashes: what must hold then would have to wait for another session to expire.
    private async Task CrashLaterAsync(SimulatedProcess process)
    {
        await simulation.TimeProvider.DelayAsync(simulation.Random.NextTime(TimeSpan.Zero, 50 * Second));
        if (!_isPeace && !process.HasEnded)
            process.Crash();
    }
}
