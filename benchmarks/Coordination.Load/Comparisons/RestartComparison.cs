using System.Globalization;
using Coordination.Load.Generators;
using Coordination.Load.Measuring;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>
/// Measures a durable server with a million znodes: its memory, and the time from its start after a kill until it
/// serves clients.
/// </summary>
/// <param name="name">The comparison's name.</param>
/// <param name="ours">The kind of our server.</param>
/// <param name="mostMs">The longest allowed time of our start.</param>
/// <param name="memoryRatio">The greatest allowed ratio of our memory to ZooKeeper's.</param>
internal sealed class RestartComparison(
    string name, ServerKind ours, double mostMs, double memoryRatio) : IComparison
{
    private const string Start = "start until a session stands, ms";
    private const string Memory = "resident memory, KiB";
    private const int Znodes = 1_000_000;

    public string Name => name;

    /// <summary>Whether a full load of sets goes before each kill. The log is then at its longest.</summary>
    public bool IsBusy { get; init; }

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        Scoreboard? board = null;
        foreach (ServerKind kind in (ServerKind[])[ours, ServerKind.ZooKeeper])
        {
            await using LoadServer server = await LoadServer.StartAsync(kind, context.Servers);
            board ??= new Scoreboard(name, server.Name);
            Filling.Znodes(server.EndPoint, Znodes).Dispose();
            await MemoryComparison.SettleAsync(kind, server.ProcessId ?? 0); // It was started here.
            board.Add(Memory, server.Name, ProcessFigures.MemoryOf(server.ProcessId ?? 0) / 1024.0);
            for (int start = 0; start < context.Rounds; start++)
            {
                if (IsBusy)
                    await LoadAsync(server, context);
                await server.RestartAsync();
                await RequireLastAsync(server);
                board.Add(Start, server.Name, server.StartedIn.TotalMilliseconds);
                context.Report.Say(string.Create(
                    CultureInfo.InvariantCulture,
                    $"{name}: {server.Name}: {server.StartedIn.TotalMilliseconds:N0} ms, then "
                    + $"{ProcessFigures.MemoryOf(server.ProcessId ?? 0) / 1024:N0} KiB"));
            }
        }

        bool isSmall = board?.Judge(new Bar(Memory, memoryRatio, IsMost: true), context.Report) ?? false;
        board?.Judge(new Bar(Start, 1, IsMost: true), context.Report);
        return isSmall && board!.Judge(new Bar(Start, mostMs, IsMost: true) { IsAbsolute = true }, context.Report);
    }

    private async Task LoadAsync(LoadServer server, ComparisonContext context)
    {
        var plan = new LoadPlan { Operation = LoadOperation.Set, WarmUp = context.WarmUp, Measured = context.Measured };
        LoadResult result = await Generator.RunAsync(GeneratorKind.Raw, server, plan);
        context.Report.Row(name, $"{GeneratorKind.Raw}", server.Name, result);
    }

    private static async Task RequireLastAsync(LoadServer server)
    {
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(Generator.TransportTo(server.EndPoint));
        if (await client.ExistsAsync(Filling.PathOf(Znodes - 1)) is null)
            throw new InvalidOperationException($"{server.Name} has lost a znode.");
    }
}
