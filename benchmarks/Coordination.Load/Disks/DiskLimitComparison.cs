using System.Diagnostics;
using Coordination.Load.Comparisons;
using Coordination.Load.Generators;
using Coordination.Load.Measuring;
using Coordination.Load.Raw;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Disks;

/// <summary>
/// Compares the sets of our durable server with the limit of its disk, and does the same for three bare servers.
/// <para>
/// The <em>disk alone</em> is a <see cref="BareLog"/> that commits batches back to back. Each batch has as many bytes
/// as the server's mean batch of the same round. It has no clients, so it never waits for a request and has all cores
/// to itself. The bar is set against it.
/// </para>
/// <para>
/// The <em>bare servers</em> have the same clients as ours, so they pay for round trips and share the cores with the
/// generator. One receives and syncs in turn, and the second does both at once. The third also prepares new segments,
/// as our log must. Each is compared with the disk alone at its own batch, and our server is compared with each.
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
        await using LoadServer apart = await LoadServer.StartAsync(ServerKind.BareDurableApart, context.Servers);
        await using LoadServer segments =
            await LoadServer.StartAsync(ServerKind.BareDurableWithSegments, context.Servers);
        using var disk = new BareLog(context.Servers.ZooKeeperData);
        int requestBytes = RequestFrames.SetFrame(Loads[0].Znode(0), new byte[Loads[0].DataLength]).Length;
        Contestant[] all =
        [
            new(ours, await RecordBytesAsync(ours, Loads[0])),
            new(bare, requestBytes),
            new(apart, requestBytes),
            new(segments, requestBytes),
        ];
        foreach ((LoadServer server, _) in all)
        {
            TimeSpan time = server == ours ? context.FirstWarmUp : context.WarmUp;
            await RunOnceAsync(context, "warm-up", server, Loads[^1] with { WarmUp = context.WarmUp, Measured = time });
        }

        bool isMet = true;
        foreach (LoadPlan load in Loads)
        {
            string scenario = $"{name} {load.Connections}×{load.Depth}";
            LoadPlan plan = load with { WarmUp = context.WarmUp, Measured = context.Measured };
            Scoreboard[] boards = [.. all.Select(one => new Scoreboard(scenario, one.Server.Name))];
            var together = new Scoreboard(scenario, ours.Name);
            for (int turn = 0; turn < context.Rounds * all.Length; turn++)
            {
                int i = turn % all.Length;
                LoadResult result = await RunTurnAsync(context, scenario, all[i], disk, plan, boards[i]);
                Figures.Add(together, all[i].Server.Name, result);
            }

            isMet &= boards[0].Judge(new Bar(Figures.Throughput, share), context.Report);
            for (int i = 1; i < all.Length; i++)
            {
                boards[i].ShowShare(Figures.Throughput, Disk, context.Report);
                together.ShowShare(Figures.Throughput, all[i].Server.Name, context.Report);
            }
        }

        return isMet;
    }

    private static async Task<LoadResult> RunTurnAsync(
        ComparisonContext context, string scenario, Contestant one, BareLog disk, LoadPlan plan, Scoreboard board)
    {
        Task<LogActivity> watching = LogActivity.MeasureAsync(one.Server, plan);
        LoadResult result = await RunOnceAsync(context, scenario, one.Server, plan);
        Figures.Add(board, one.Server.Name, result);
        LogActivity log = await watching;

        TimeSpan alone = CommitTime(disk, (int)(log.MeanBatch * one.RecordBytes), plan.Measured / 2);
        board.Add(Figures.Throughput, Disk, log.MeanBatch / alone.TotalSeconds);
        double syncUs = log.Syncing.TotalMicroseconds / Math.Max(1, log.Syncs);
        context.Report.Say(
            $"  a batch has {log.MeanBatch:0.0} records of {one.RecordBytes} bytes; its write and sync take "
            + $"{alone.TotalMicroseconds:0} µs alone, and {syncUs:0} µs in the server, whose log is busy "
            + $"{100 * log.Syncing / log.Passed:0} % of the time");
        return result;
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

    private sealed record Contestant(LoadServer Server, int RecordBytes);
}
