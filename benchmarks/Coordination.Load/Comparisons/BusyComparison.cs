using Coordination.Load.Generators;
using Coordination.Load.Measuring;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>
/// Measures the p99 of our server at 80 % of its own full load. The requests are due in bursts as long as those of the
/// full load. A bare server gets the same rate, so its p99 is what the machine and the generator add. It also gets
/// 80 % of its own full load, which shows whether any server can meet the bar here.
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
        var ofBare = new Scoreboard($"{name}, at its own rate", bare.Name);
        for (int round = 0; round < context.Rounds; round++)
        {
            // The speed of a shared machine changes, so each round measures the full loads anew.
            LoadPlan busy = await FindBusyAsync(context, ours, full);
            Figures.Add(board, ours.Name, await RunOnceAsync(context, name, ours, busy));
            Figures.Add(board, bare.Name, await RunOnceAsync(context, name, bare, busy));
            busy = await FindBusyAsync(context, bare, full);
            Figures.Add(ofBare, bare.Name, await RunOnceAsync(context, name, bare, busy));
        }

        var bar = new Bar(Figures.P99Us, mostUs, IsMost: true) { IsAbsolute = true };
        board.ShowShare(Figures.P99Us, bare.Name, context.Report);
        ofBare.Judge(bar, context.Report);
        return board.Judge(bar, context.Report);
    }

    private async Task<LoadPlan> FindBusyAsync(ComparisonContext context, LoadServer server, LoadPlan full)
    {
        LoadResult most = await RunOnceAsync(context, $"{name}, full", server, full);
        return full with { Rate = Math.Max(1, (int)(ShareOfFull * most.Throughput)), Burst = full.Depth };
    }

    private static async Task<LoadResult> RunOnceAsync(
        ComparisonContext context, string scenario, LoadServer server, LoadPlan plan)
    {
        LoadResult result = await Generator.RunAsync(GeneratorKind.Raw, server, plan.Anew());
        context.Report.Row(scenario, $"{GeneratorKind.Raw}", server.Name, result);
        return result;
    }
}
