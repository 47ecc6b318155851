using Coordination.Load.Etcd;
using Coordination.Load.Measuring;
using Coordination.Load.Raw;
using Coordination.Load.Servers;

namespace Coordination.Load.Generators;

/// <summary>The lean generator: see <see cref="RawLoop"/>.</summary>
internal static class RawGenerator
{
    /// <summary>Runs a plan whose znodes exist.</summary>
    /// <param name="server">The server.</param>
    /// <param name="plan">The load.</param>
    /// <param name="timed">See <see cref="LoadTally.Timed"/>.</param>
    public static async Task<LoadResult> RunAsync(LoadServer server, LoadPlan plan, Action<long, long>? timed = null)
    {
        var window = new LoadWindow(plan.WarmUp, plan.Measured);

        // Opening a session costs a client as much as a server, so that one thread would be the limit.
        int threads = plan.Operation == LoadOperation.Sessions ? Environment.ProcessorCount : 1;
        LoadPlan share = plan with { Connections = plan.Connections / threads, Rate = plan.Rate / threads };
        LoadTally[] tallies = [.. Enumerable.Range(0, threads).Select(_ => new LoadTally(window) { Timed = timed })];
        RawLoop[] loops = [.. tallies.Select(tally => Begin(server, share, tally, window))];
        window.Start();
        var cpu = new CpuMeter(server.ProcessIds, Environment.ProcessId);
        await Task.WhenAll([cpu.MeasureAsync(window), .. loops.Select(loop => loop.RunAsync())]);
        Array.ForEach(loops, loop => loop.Dispose());
        foreach (LoadTally other in tallies.Skip(1))
            tallies[0].Add(other);
        return new LoadResult(plan, tallies[0], cpu);
    }

    private static RawLoop Begin(LoadServer server, LoadPlan plan, LoadTally tally, LoadWindow window)
    {
        IRawWorkload workload = plan.Operation switch
        {
            _ when server.IsEtcd => new EtcdWorkload(server.EndPoints, plan, tally),
            LoadOperation.Sessions => new SessionWorkload(server.EndPoint, plan, tally),
            LoadOperation.Events => new WatchWorkload(server.EndPoint, plan, tally),
            _ => new RequestWorkload(server.EndPoints, plan, tally),
        };
        var loop = new RawLoop(workload, window);
        workload.Start(loop);
        return loop;
    }
}
