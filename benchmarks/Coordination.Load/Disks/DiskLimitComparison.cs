using System.Diagnostics;
using Coordination.Load.Comparisons;
using Coordination.Load.Generators;
using Coordination.Load.Measuring;
using Coordination.Load.Raw;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Disks;

/// <summary>
/// Compares the sets of our durable server with two others on the same disk, in turn.
/// <para>
/// The <em>disk alone</em> is a <see cref="BareLog"/> that commits batches back to back. Each batch has as many bytes
/// as our server's mean batch of the same round. It has no clients, so it never waits for a request and has all cores
/// to itself. The bar is set against it.
/// </para>
/// <para>
/// The <em>bare server</em> has the same clients as ours, so it pays for round trips and shares the cores with the
/// generator. Its batches are those that its receives bring. It does not receive while it syncs, so a server that does
/// both at once can be faster.
/// </para>
/// </summary>
/// <param name="name">The comparison's name.</param>
/// <param name="share">The least allowed share of the disk alone.</param>
internal sealed class DiskLimitComparison(string name, double share) : IComparison
{
    private const string Disk = "disk alone";

    private static readonly LoadPlan[] Loads = [Sets(1, 1), Sets(10, 1), Sets(10, 100), Sets(50, 20)];

    public string Name => name;

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        await using LoadServer ours = await LoadServer.StartAsync(ServerKind.OursDurable, context.Servers);
        await using LoadServer bare = await LoadServer.StartAsync(ServerKind.BareDurable, context.Servers);
        using var disk = new BareLog(context.Servers.ZooKeeperData);
        var contestants = new Contestants(ours, bare, disk, await RecordBytesAsync(ours, Loads[0]));
        LoadPlan first = Loads[^1] with { WarmUp = context.WarmUp, Measured = context.FirstWarmUp };
        await RunOnceAsync(context, "warm-up", ours, first);
        await RunOnceAsync(context, "warm-up", bare, first with { Measured = context.WarmUp });

        bool isMet = true;
        foreach (LoadPlan load in Loads)
        {
            string scenario = $"{name} {load.Connections}×{load.Depth}";
            LoadPlan plan = load with { WarmUp = context.WarmUp, Measured = context.Measured };
            var board = new Scoreboard(scenario, ours.Name, best: bare.Name);
            for (int round = 0; round < context.Rounds; round++)
                await RunRoundAsync(context, scenario, contestants, plan, board);
            isMet &= board.Judge(new Bar(Figures.Throughput, share), context.Report);
            board.ShowShare(Figures.Throughput, bare.Name, context.Report);
        }

        return isMet;
    }

    private static async Task RunRoundAsync(
        ComparisonContext context, string scenario, Contestants all, LoadPlan plan, Scoreboard board)
    {
        Task<LogActivity> watching = LogActivity.MeasureAsync(all.Ours, plan);
        Figures.Add(board, all.Ours.Name, await RunOnceAsync(context, scenario, all.Ours, plan));
        LogActivity log = await watching;
        Figures.Add(board, all.Bare.Name, await RunOnceAsync(context, scenario, all.Bare, plan));

        TimeSpan alone = CommitTime(all.Disk, (int)(log.MeanBatch * all.RecordBytes), plan.Measured / 2);
        board.Add(Figures.Throughput, Disk, log.MeanBatch / alone.TotalSeconds);
        double syncUs = log.Syncing.TotalMicroseconds / Math.Max(1, log.Syncs);
        context.Report.Say(
            $"  a batch has {log.MeanBatch:0.0} records of {all.RecordBytes} bytes; its write and sync take "
            + $"{alone.TotalMicroseconds:0} µs alone, and {syncUs:0} µs in our server, whose log is busy "
            + $"{100 * log.Syncing / log.Passed:0} % of the time");
    }

    private static async Task<LoadResult> RunOnceAsync(
        ComparisonContext context, string scenario, LoadServer server, LoadPlan plan)
    {
        LoadResult result = await RawGenerator.RunAsync(server, plan);
        context.Report.Row(scenario, $"{GeneratorKind.Raw}", server.Name, result);
        return result;
    }

    /// <summary>The mean time of a commit, if batches of this size follow each other without a pause.</summary>
    private static TimeSpan CommitTime(BareLog log, int batchBytes, TimeSpan measured)
    {
        byte[] batch = new byte[batchBytes];
        Random.Shared.NextBytes(batch);
        long began = Stopwatch.GetTimestamp();
        int commits = 0;
        do
        {
            log.Commit(batch);
            commits++;
        }
        while (Stopwatch.GetElapsedTime(began) < measured);
        return Stopwatch.GetElapsedTime(began) / commits;
    }

    /// <summary>
    /// Creates the znodes of the plan, and finds the size of a set in our server's log. This is the least distance
    /// between the data of two sets there.
    /// </summary>
    private static async Task<int> RecordBytesAsync(LoadServer server, LoadPlan plan)
    {
        await Generator.PrepareAsync(server.EndPoint, plan);
        byte[] data = new byte[plan.DataLength];
        Random.Shared.NextBytes(data);
        using RawConnection connection = RawConnection.OpenSession(server.EndPoint, RawConnection.Greeting());
        connection.AskAll(Enumerable.Range(0, plan.Znodes).Select(i => RequestFrames.SetFrame(plan.Znode(i), data)));

        string segment = Directory.GetFiles(Path.Combine(server.DataDirectory, "log"), "*.log").Single();
        ReadOnlySpan<byte> log = await File.ReadAllBytesAsync(segment);
        int least = int.MaxValue;
        foreach (Range between in log.Split(data))
            least = Math.Min(least, log[between].Length);
        return least + data.Length;
    }

    private static LoadPlan Sets(int connections, int depth) =>
        new() { Operation = LoadOperation.Set, Connections = connections, Depth = depth };

    private sealed record Contestants(LoadServer Ours, LoadServer Bare, BareLog Disk, int RecordBytes);
}
