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
/// snapshots take almost no time.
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
    private const string Pause = "longest pause of the whole load, ms";

    // Shorter breaks are mostly the work of snapshots too: the server deletes the last one, and captures the next.
    private const double LeastShareOfTime = 0.25;

    public string Name => name;

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        var board = new Scoreboard(name, During);
        var plan = new LoadPlan
        {
            Operation = LoadOperation.Set,
            WarmUp = context.FirstWarmUp,
            Measured = context.Rounds * context.Measured,
        };

        SnapshotPhases small = await MeasureAsync(context, plan, moreZnodes: 0);
        Add(board, Small, small.Between, context.Report);
        SnapshotPhases large = await MeasureAsync(context, plan, Znodes);
        double writing = large.During.Time / (large.During.Time + large.Between.Time);
        context.Report.Say($"{name}: a snapshot is being written {100 * writing:0} % of the time");
        if (large.During.Time == TimeSpan.Zero)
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

    private async Task<SnapshotPhases> MeasureAsync(ComparisonContext context, LoadPlan plan, int moreZnodes)
    {
        await using LoadServer server = await LoadServer.StartAsync(ServerKind.OursDurable, context.Servers);
        Filling.Znodes(server.EndPoint, moreZnodes).Dispose();
        await Generator.PrepareAsync(server.EndPoint, plan);
        var phases = new SnapshotPhases();
        using IDisposable following = phases.Follow(server.DataDirectory);
        LoadResult result = await RawGenerator.RunAsync(server, plan, phases.OnAnswer);
        context.Report.Row($"{name}, {plan.Znodes + moreZnodes:N0}", $"{GeneratorKind.Raw}", server.Name, result);
        return phases;
    }

    private void Add(Scoreboard board, string contestant, SnapshotPhases.Phase phase, Report report)
    {
        board.Add(Figures.Throughput, contestant, phase.Throughput);
        report.Say(
            $"{name}: {contestant}: {phase.Throughput:N0} per second for {phase.Time.TotalSeconds:0.0} s, "
            + $"p99 {phase.Latency.PercentileUs(99) / 1000:0.0} ms, longest pause {PauseMs(phase):0.0} ms");
    }

    private static double PauseMs(SnapshotPhases.Phase phase) => phase.LongestPause.TotalMilliseconds;
}
