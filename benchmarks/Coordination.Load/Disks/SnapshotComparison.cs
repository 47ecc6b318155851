using Coordination.Load.Comparisons;
using Coordination.Load.Generators;
using Coordination.Load.Measuring;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Disks;

/// <summary>
/// Measures what snapshots cost our durable server with a million znodes, under a full load of sets. The server decides
/// when it takes them. Its throughput while it writes one is compared with that between snapshots. If it leaves little
/// time between them, the comparison is with a second server. That one has only the znodes of the load, so its
/// snapshots take almost no time. A bare server shows the pauses that the machine makes. The three take turns, because
/// the speed of a shared machine drifts.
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

    // Shorter breaks are mostly the work of snapshots too: the server deletes the last one, and captures the next.
    private const double LeastShareOfTime = 0.25;

    public string Name => name;

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        await using LoadServer bareServer =
            await LoadServer.StartAsync(ServerKind.BareDurableWithSegments, context.Servers);
        await using LoadServer smallServer = await LoadServer.StartAsync(ServerKind.OursDurable, context.Servers);
        await using LoadServer largeServer = await LoadServer.StartAsync(ServerKind.OursDurable, context.Servers);

        // The runtime compiles each server for the load that it sees first. That must be the same for both.
        await WarmUpAsync(context, smallServer);
        await WarmUpAsync(context, largeServer);
        Filling.Znodes(largeServer.EndPoint, Znodes).Dispose();
        using var bare = new SnapshotPhases(dataDirectory: null);
        using var small = new SnapshotPhases(smallServer.DataDirectory);
        using var large = new SnapshotPhases(largeServer.DataDirectory);
        for (int round = 0; round < context.Rounds; round++)
        {
            var plan = new LoadPlan
            {
                Operation = LoadOperation.Set,
                WarmUp = context.WarmUp,
                Measured = context.Measured,
            };
            await RunTurnAsync(context, During, largeServer, plan, large);
            await RunTurnAsync(context, Small, smallServer, plan, small);
            await RunTurnAsync(context, Bare, bareServer, plan, bare);
        }

        var board = new Scoreboard(name, During);
        Add(board, Bare, bare.Between, context.Report);
        Add(board, Small, small.Between, context.Report);
        return Judge(context, board, small, large);
    }

    private static async Task WarmUpAsync(ComparisonContext context, LoadServer server)
    {
        var plan = new LoadPlan
        {
            Operation = LoadOperation.Set,
            WarmUp = context.FirstWarmUp,
            Measured = TimeSpan.FromSeconds(1),
        };
        await Generator.PrepareAsync(server.EndPoint, plan);
        await RawGenerator.RunAsync(server, plan);
    }

    private bool Judge(ComparisonContext context, Scoreboard board, SnapshotPhases small, SnapshotPhases large)
    {
        double writing = large.During.Time / (large.During.Time + large.Between.Time);
        context.Report.Say($"{name}: a snapshot is being written {100 * writing:0} % of the time");
        if (large.During.Time == TimeSpan.Zero || small.Between.Time == TimeSpan.Zero)
        {
            context.Report.Say($"{name}: MISSED: the load was too short for a snapshot; raise --seconds");
            return false;
        }

        Add(board, During, large.During, context.Report);
        bool hasBetween = 1 - writing >= LeastShareOfTime;
        if (hasBetween)
        {
            Add(board, Between, large.Between, context.Report);
            board.ShowShare(Figures.Throughput, Small, context.Report);
        }

        board.Add(Pause, During, Math.Max(PauseMs(large.During), PauseMs(large.Between)));
        return board.Judge(new Bar(Figures.Throughput, share) { With = hasBetween ? Between : Small }, context.Report)
            & board.Judge(new Bar(Pause, mostPauseMs, IsMost: true) { IsAbsolute = true }, context.Report);
    }

    private async Task RunTurnAsync(
        ComparisonContext context, string contestant, LoadServer server, LoadPlan plan, SnapshotPhases phases)
    {
        await Generator.PrepareAsync(server.EndPoint, plan);
        LoadResult result = await RawGenerator.RunAsync(server, plan, phases.OnAnswer);
        context.Report.Row($"{name}, {contestant}", $"{GeneratorKind.Raw}", server.Name, result);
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
