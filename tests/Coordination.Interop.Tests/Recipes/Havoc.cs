using Coordination.Interop.Tests.Tcp;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Recipes;

/// <summary>Pauses, kills and cuts off processes at random, and starts another for each that it killed.</summary>
internal sealed class Havoc(int seed, Func<int, RecipeProcess> start)
{
    private const int ProcessCount = 8;
    private const int MostTicks = 20;
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    // Eight seconds by default, half a minute at a scale of 10, two minutes from 40 on.
    private static readonly int Ticks = Math.Clamp(15 * TestScale.Factor, 40, 600);

    private readonly Random _random = new(seed);
    private readonly RecipeProcess[] _running = [.. Enumerable.Range(0, ProcessCount).Select(start)];
    private readonly List<RecipeProcess> _all = [];
    private int _started = ProcessCount;
    private int _pauses;
    private int _cuts;
    private int _stalls;

    /// <summary>Every process that was ever started.</summary>
    public IReadOnlyList<RecipeProcess> Processes => [.. _all, .. _running];

    /// <summary>
    /// Waits until all that run are connected: one that has just been started cannot be asked to end yet.
    /// </summary>
    public Task ConnectAsync() =>
        WaitUntilAsync(() => Array.TrueForAll(_running, process => process.Lines.Count > 0));

    /// <summary>Waits until what the processes have printed is enough.</summary>
    public static async Task WaitUntilAsync(Func<bool> isEnough)
    {
        using var timer = new PeriodicTimer(Tick, TimeProvider.System);
        using var late = new CancellationTokenSource(Patience, TimeProvider.System);
        while (!isEnough())
            await timer.WaitForNextTickAsync(late.Token);
    }

    /// <summary>
    /// Waits until nobody stands in line below a path: who was killed or cut off does until its session has expired.
    /// </summary>
    public static async Task WaitUntilNobodyIsLeftAsync(string server, string path)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(server)), RealZooKeeper.Patient);
        using var late = new CancellationTokenSource(Patience, TimeProvider.System);
        try
        {
            await foreach (WatchEvent _ in client.WatchAsync(path, cancellationToken: late.Token))
            {
                if (await client.ExistsAsync(path) is not { NumChildren: > 0 })
                    break;
            }
        }
        catch (OperationCanceledException)
        {
            string[] left = await WhoIsLeftAsync(client, path);
            throw new TimeoutException($"After {Patience} there are still {left.Length}: {string.Join("; ", left)}.");
        }
    }

    /// <summary>Who stands in line below a path, as one server has it.</summary>
    public static async Task<string[]> WhoIsLeftAsync(string server, string path)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(server)), RealZooKeeper.Patient);
        return await WhoIsLeftAsync(client, path);
    }

    private static async Task<string[]> WhoIsLeftAsync(CoordinationClient client, string path)
    {
        await client.SyncAsync(path);
        var left = new List<string>();
        foreach (string child in (await client.GetChildrenAsync(path)).Names)
            left.Add($"{child} {await client.ExistsAsync($"{path}/{child}")}");
        return [.. left];
    }

    /// <summary>One deed every other tick, each undone after a few; in the end all are well.</summary>
    public async Task RageAsync()
    {
        using var timer = new PeriodicTimer(Tick, TimeProvider.System);
        var ends = new Dictionary<int, (int Tick, Func<Task> Undo)>();
        for (int i = 0; i < Ticks && await timer.WaitForNextTickAsync(); i++)
        {
            foreach ((int healed, (int Tick, Func<Task> Undo) end) in ends.Where(end => end.Value.Tick <= i).ToArray())
            {
                ends.Remove(healed);
                await end.Undo();
            }

            int victim = _random.Next(ProcessCount);
            if (i % 2 == 0 && !ends.ContainsKey(victim))
                ends[victim] = (i + _random.Next(2, MostTicks), await DoAsync(victim));
        }

        foreach ((int Tick, Func<Task> Undo) end in ends.Values)
            await end.Undo();
        await ConnectAsync();
    }

    /// <summary>
    /// Pauses or cuts off one after the other for a few ticks, and kills none; who has ended meanwhile feels nothing.
    /// </summary>
    public static async Task DisturbAsync(IReadOnlyList<RecipeProcess> processes, int deeds, Random random)
    {
        using var timer = new PeriodicTimer(Tick / 2, TimeProvider.System);
        for (int i = 0; i < deeds && await timer.WaitForNextTickAsync(); i++)
        {
            RecipeProcess victim = processes[random.Next(processes.Count)];
            bool isCut = random.Next(2) == 0;
            if (isCut)
                victim.Proxy.Cut();
            else if (!victim.HasExited)
                await victim.PauseAsync();
            for (int ticks = random.Next(MostTicks); ticks > 0; ticks--)
                await timer.WaitForNextTickAsync();
            if (isCut)
                victim.Proxy.Heal();
            else if (!victim.HasExited)
                await victim.ContinueAsync();
        }
    }

    /// <summary>Tells what was done, and what came of it.</summary>
    public void Report(string where, string came) => TestLog.Print(
        $"{where}: {Ticks * Tick.TotalSeconds} s, {_started} processes, {_all.Count} killed, {_pauses} paused, "
        + $"{_cuts} cut off, {_stalls} unheard for a while; {came}"
        + (Processes.Max(ClaimedTime.WorstDelay) is { } late
            ? $"; losses were told {late:0.000} s after the last proof at worst." : "."));

    /// <summary>All that still run are asked to end; their exit codes.</summary>
    public async Task<int[]> EndAsync()
    {
        await Task.WhenAll(_all.Select(killed => killed.ExitAsync())); // So that their last lines are read.
        return await Task.WhenAll(_running.Select(process => process.EndAsync()));
    }

    /// <summary>Does something to a process; answers what undoes it.</summary>
    private async Task<Func<Task>> DoAsync(int victim)
    {
        RecipeProcess process = _running[victim];
        switch (_random.Next(5))
        {
            case 0:
                process.Kill();
                _all.Add(process);
                _running[victim] = start(_started++);
                return () => Task.CompletedTask;
            case 1:
                _pauses++;
                await process.PauseAsync();
                return process.ContinueAsync;
            case 2:
                _stalls++;
                process.Proxy.Stall(); // What was said meanwhile arrives all the same, late.
                break;
            default:
                _cuts++;
                process.Proxy.Cut();
                break;
        }

        return () =>
        {
            process.Proxy.Heal();
            return Task.CompletedTask;
        };
    }
}
