using Coordination.Load.Comparisons;
using Coordination.Load.Generators;
using Coordination.Load.Measuring;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Disks;

/// <summary>
/// Measures what snapshots cost our durable server with a million znodes, under a full load of sets. The server decides
/// when it takes them. Most turns begin without one. The speed of a shared machine drifts from turn to turn, so each
/// turn is compared with its own time before snapshots. A second server has only the znodes of the usual load, and
/// shows all that the large tree costs. A bare server shows the pauses that the machine makes.
/// </summary>
/// <param name="name">The comparison's name.</param>
/// <param name="share">The least allowed share of the throughput without a snapshot.</param>
/// <param name="mostPauseMs">The longest allowed time without an answer.</param>
internal sealed class SnapshotComparison(string name, double share, double mostPauseMs) : IComparison
{
    private const int Znodes = 1_000_000;
    private const string During = "during snapshots";
    private const string Between = "between snapshots";
    private const string Small = "with a small tree";
    private const string Bare = "bare server";
    private const string Pause = "longest pause of the whole load, ms";
    private const string Kept = "share of the throughput before snapshots in the same turn";
    private const int LeastTurns = 3;

    private static readonly TimeSpan ShortestPart = TimeSpan.FromSeconds(0.4);

    public string Name => name;

    /// <inheritdoc cref="RestartComparison.IsSpread" />
    public bool IsSpread { get; init; }

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        await using LoadServer bareServer =
            await LoadServer.StartAsync(ServerKind.BareDurableWithSegments, context.Servers);
        await using LoadServer smallServer = await LoadServer.StartAsync(ServerKind.OursDurable, context.Servers);
        await using LoadServer largeServer = await LoadServer.StartAsync(ServerKind.OursDurable, context.Servers);

        // The runtime compiles each server for the load that it sees first. That must be the same for both.
        await WarmUpAsync(context, smallServer);
        await WarmUpAsync(context, largeServer);
        var plan = new LoadPlan { Operation = LoadOperation.Set, WarmUp = context.WarmUp, Measured = context.Measured };
        LoadPlan largePlan = IsSpread ? plan with { Znodes = Filling.SpreadZnodes } : plan;
        Filling.Znodes(largeServer.EndPoint, Znodes - largePlan.Znodes).Dispose();
        await Generator.PrepareAsync(largeServer.EndPoint, largePlan);
        using var bare = new SnapshotPhases(dataDirectory: null);
        using var small = new SnapshotPhases(smallServer.DataDirectory);
        using var large = new SnapshotPhases(largeServer.DataDirectory);
        List<double> shares = [];
        for (int round = 0; round < context.Rounds; round++)
        {
            await RunTurnAsync(context, During, largeServer, largePlan, large);
            if (large.Before.Time >= ShortestPart && large.After.Time >= ShortestPart)
                shares.Add(large.After.Throughput / large.Before.Throughput);
            await RunTurnAsync(context, Small, smallServer, plan, small);
            await RunTurnAsync(context, Bare, bareServer, plan, bare);
        }

        var board = new Scoreboard(name, During);
        Add(board, Bare, bare.Between, context.Report);
        Add(board, Small, small.Between, context.Report);
        return Judge(context, board, shares, large);
    }

    private static async Task WarmUpAsync(ComparisonContext context, LoadServer server)
    {
        var plan = new LoadPlan
        {
            Operation = LoadOperation.Set,
            WarmUp = context.FirstWarmUp,
            Measured = TimeSpan.FromSeconds(1),
        };
        await Generator.RunAsync(GeneratorKind.Raw, server, plan);
    }

    private bool Judge(ComparisonContext context, Scoreboard board, List<double> shares, SnapshotPhases large)
    {
        double writing = large.During.Time / (large.During.Time + large.Between.Time);
        context.Report.Say($"{name}: a snapshot is being written {100 * writing:0} % of the time");
        if (shares.Count < LeastTurns)
        {
            context.Report.Say(
                $"{name}: MISSED: only {shares.Count} turns began without a snapshot and then had one; "
                + "try --seconds 8 --rounds 12 --warm-up 0.1");
            return false;
        }

        Add(board, During, large.During, context.Report);
        Add(board, Between, large.Between, context.Report);
        board.ShowShare(Figures.Throughput, Small, context.Report);
        context.Report.Say($"{name}: shares of the turns: {string.Join(' ', shares.Select(one => $"{one:0.00}"))}");
        shares.ForEach(one => board.Add(Kept, During, one));
        board.Add(Pause, During, Math.Max(PauseMs(large.During), PauseMs(large.Between)));
        return board.Judge(new Bar(Kept, share) { IsAbsolute = true }, context.Report)
            & board.Judge(new Bar(Pause, mostPauseMs, IsMost: true) { IsAbsolute = true }, context.Report);
    }

    private async Task RunTurnAsync(
        ComparisonContext context, string contestant, LoadServer server, LoadPlan plan, SnapshotPhases phases)
    {
        phases.BeginTurn();
        LoadResult result = await RawGenerator.RunAsync(server, plan, phases.OnAnswer);
        context.Report.Row($"{name}, {contestant}", $"{GeneratorKind.Raw}", server.Name, result);
        result.RequireNoErrors(contestant);
        await phases.EndTurnAsync();
    }

    private void Add(Scoreboard board, string contestant, SnapshotPhases.Phase phase, Report report)
    {
        board.Add(Figures.Throughput, contestant, phase.Throughput);
        report.Say(
            $"{name}: {contestant}: {phase.Throughput:N0} per second for {phase.Time.TotalSeconds:0.0} s, "
            + $"p99 {phase.Latency.PercentileUs(99) / 1000:0.0} ms, longest pause {PauseMs(phase):0.0} ms, "
            + $"{phase.Pauses.Count(pause => pause.TotalMilliseconds > mostPauseMs)} of more than {mostPauseMs} ms");
    }

    private static double PauseMs(SnapshotPhases.Phase phase) => phase.Pauses.DefaultIfEmpty().Max().TotalMilliseconds;
}
