using System.Diagnostics;
using Coordination.Load.Herds;
using Coordination.Load.Measuring;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Commands;

/// <summary>
/// <c>herd</c>: many clients of three servers do the same at once. Each case has a new cluster. The exit code is 1 if a
/// client loses its session, or is not done in time.
/// </summary>
internal static class HerdCommand
{
    private static readonly HerdCase[] All = [.. RecipeHerds.All, .. WatchingHerds.All];

    public static async Task<int> RunAsync(Flags flags)
    {
        HerdCase[] cases = flags.Some("--only", All, static one => one.Name);
        int clients = Math.Max(1, flags.Number("--clients", 1_000));
        TimeSpan limit = flags.Seconds("--seconds", 60);
        string server = flags.Text("--server") ?? "ours-cluster";
        ServerOptions options = CommonFlags.Servers(flags);
        flags.RejectUnknown();
        if (server is not ("ours-cluster" or "zk-cluster"))
            throw new UsageException($"--server {server}: it is ours-cluster or zk-cluster.");

        var report = new Report(Console.Out);
        bool isGood = true;
        foreach (HerdCase one in cases)
        {
            await using LoadServer cluster = await CommonFlags.ServerAsync(server, options);
            await using Herd herd = await Herd.ConnectAsync(cluster, clients);
            (string line, bool isDone) = await MeasureAsync(one, herd, limit);
            report.Say($"{one.Name}: {line}");
            isGood &= isDone && herd.LostSessions == 0;
        }

        return isGood ? 0 : 1;
    }

    private static async Task<(string Line, bool IsDone)> MeasureAsync(HerdCase one, Herd herd, TimeSpan limit)
    {
        using var end = new CancellationTokenSource();
        try
        {
            await (one.PrepareAsync?.Invoke(herd, end.Token) ?? Task.CompletedTask);
        }
        catch (CoordinationException failure)
        {
            await end.CancelAsync();
            return ($"The preparation has failed. {failure.Message}", false);
        }

        long before = await CountRequestsAsync(herd.Cluster);
        long began = Stopwatch.GetTimestamp();

        // A timer counts whole milliseconds. With none left, it would race with the clients.
        if (limit < TimeSpan.FromMilliseconds(1))
            await end.CancelAsync();
        else
            end.CancelAfter(limit);
        Task run = one.RunAsync(herd, end.Token);
        await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        string line = $"{herd.Done:N0} of {herd.Clients.Count:N0} done in "
            + $"{Stopwatch.GetElapsedTime(began).TotalSeconds:0.0} s, {herd.LostSessions:N0} sessions lost, "
            + $"{ProcessFigures.PeakMemoryOf(herd.Cluster.ProcessIds[^1]) >> 20:N0} MiB in one server";
        if (!one.EndsMember && herd.LostSessions == 0) // Otherwise a member may be without a quorum, and not count.
            line += $", {(await CountRequestsAsync(herd.Cluster) - before) / herd.Clients.Count:N0} requests each";
        await end.CancelAsync();
        return run.IsCompletedSuccessfully
            ? (line, true)
            : ($"{line}. {run.Exception?.InnerException?.Message ?? "The time is over."}", false);
    }

    private static async Task<long> CountRequestsAsync(LoadServer cluster) =>
        (await Task.WhenAll(cluster.EndPoints.Select(ServerMetrics.ReadAsync))).Sum(one => one["packets_received"]);
}
