using Coordination.Load.Generators;
using Coordination.Load.Measuring;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>
/// Measures the p99 of our server at 80 % of its own full load. The requests are due in bursts as long as those of the
/// full load. A bare server gets 80 % of its own full load too, so its p99 shows what this machine allows.
/// </summary>
/// <param name="name">The comparison's name.</param>
/// <param name="operation">The operation of the load.</param>
/// <param name="mostUs">The greatest allowed p99, in microseconds.</param>
internal sealed class BusyComparison(string name, LoadOperation operation, double mostUs) : IComparison
{
    private const double ShareOfFull = 0.8;

    public string Name => name;

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        await using LoadServer ours = await LoadServer.StartAsync(ServerKind.Ours, context.Servers);
        await using LoadServer bare = await LoadServer.StartAsync(ServerKind.Bare, context.Servers);
        var full = new LoadPlan { Operation = operation, WarmUp = context.WarmUp, Measured = context.Measured };
        await RunOnceAsync(context, $"{name}, warm-up", bare, full with { Measured = context.FirstWarmUp / 4 });
        await RunOnceAsync(context, $"{name}, warm-up", ours, full with { Measured = context.FirstWarmUp });

        var board = new Scoreboard(name, ours.Name, best: bare.Name);
        for (int round = 0; round < context.Rounds; round++)
        {
            foreach (LoadServer server in (LoadServer[])[ours, bare])
            {
                // The speed of a shared machine changes, so each turn measures the full load anew.
                LoadResult most = await RunOnceAsync(context, $"{name}, full", server, full);
                int rate = Math.Max(1, (int)(ShareOfFull * most.Throughput));
                LoadPlan busy = full with { Rate = rate, Burst = full.Depth };
                Figures.Add(board, server.Name, await RunOnceAsync(context, name, server, busy));
            }
        }

        board.ShowShare(Figures.P99Us, bare.Name, context.Report);
        return board.Judge(new Bar(Figures.P99Us, mostUs, IsMost: true) { IsAbsolute = true }, context.Report);
    }

    private static async Task<LoadResult> RunOnceAsync(
        ComparisonContext context, string scenario, LoadServer server, LoadPlan plan)
    {
        LoadResult result = await Generator.RunAsync(GeneratorKind.Raw, server, plan.Anew());
        context.Report.Row(scenario, $"{GeneratorKind.Raw}", server.Name, result);
        return result;
    }
}
