using System.Diagnostics;
using System.Globalization;
using Coordination.Load.Measuring;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>
/// Compares the resident memory of filled servers. Ours is read as it is, and ZooKeeper's after a full collection. Java
/// then keeps up to 70 % of its heap free by default. So a second figure, without a bar, has at most 10 % free.
/// </summary>
/// <param name="name">The comparison's name.</param>
/// <param name="ours">The kind of our server.</param>
/// <param name="ratio">The greatest allowed ratio of our memory to ZooKeeper's.</param>
/// <param name="fill">Fills a server. Its result is disposed after the memory was read.</param>
internal sealed class MemoryComparison(
    string name, ServerKind ours, double ratio, Func<LoadServer, IDisposable> fill) : IComparison
{
    private const string Figure = "resident memory, KiB";
    private const string Tight = "resident memory with a tight Java heap, KiB";

    public string Name => name;

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        Scoreboard? board = null;
        foreach (ServerKind kind in (ServerKind[])[ours, ServerKind.ZooKeeperInMemory])
        {
            await using LoadServer server = await LoadServer.StartAsync(kind, context.Servers);
            board ??= new Scoreboard(name, server.Name);
            int process = server.ProcessId ?? 0; // It was started here.
            long empty = ProcessFigures.MemoryOf(process);
            long began = Stopwatch.GetTimestamp();
            using (fill(server))
            {
                context.Report.Say(Line(server.Name, "empty", empty));
                context.Report.Say(Line(
                    server.Name, $"filled in {Stopwatch.GetElapsedTime(began).TotalSeconds:0.0} s",
                    ProcessFigures.MemoryOf(process)));
                await SettleAsync(server);
                long full = ProcessFigures.MemoryOf(process);
                context.Report.Say(Line(server.Name, "settled", full));
                board.Add(Figure, server.Name, full / 1024);
                board.Add(Tight, server.Name, (server.IsZooKeeper ? await TightenAsync(server) : full) / 1024);
            }

            if (server.IsZooKeeper)
                board.ShowShare(Tight, server.Name, context.Report);
        }

        return board?.Judge(new Bar(Figure, ratio, IsMost: true), context.Report) ?? false;
    }

    /// <summary>Makes a server release unused memory.</summary>
    public static async Task SettleAsync(LoadServer server)
    {
        if (server.IsZooKeeper)
            await TellJavaAsync(server, "GC.run");
        await Task.Delay(TimeSpan.FromSeconds(3));
    }

    private static async Task<long> TightenAsync(LoadServer server)
    {
        await TellJavaAsync(server, "VM.set_flag MinHeapFreeRatio 5");
        await TellJavaAsync(server, "VM.set_flag MaxHeapFreeRatio 10");
        await SettleAsync(server);
        return ProcessFigures.MemoryOf(server.ProcessId ?? 0); // It was started here.
    }

    private static async Task TellJavaAsync(LoadServer server, string command)
    {
        var start = new ProcessStartInfo("jcmd", $"{server.ProcessId} {command}") { RedirectStandardOutput = true };
        using Process told = Process.Start(start) ?? throw new InvalidOperationException("jcmd did not start.");
        await told.WaitForExitAsync();
        if (told.ExitCode != 0)
            throw new IOException($"jcmd {command} ended with exit code {told.ExitCode}.");
    }

    private static string Line(string server, string when, long bytes) => string.Format(
        CultureInfo.InvariantCulture, "{0,-24} {1,-20} {2,12:N0} KiB", server, when, bytes / 1024);
}
