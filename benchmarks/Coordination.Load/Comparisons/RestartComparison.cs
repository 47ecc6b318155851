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
internal sealed class RestartComparison(string name, ServerKind ours, double mostMs) : IComparison
{
    private const string Ours = "ours";
    private const string Start = "start until a session stands, ms";
    private const string Memory = "resident memory, KiB";

    public string Name => name;

    public KillMoment Moment { get; init; }

    /// <summary>Whether the sets go to <see cref="Filling.SpreadZnodes"/> of the znodes, and not to a few.</summary>
    public bool IsSpread { get; init; }

    /// <summary>
    /// The greatest allowed ratio of our memory to ZooKeeper's; null to measure none. Measuring it takes a lull.
    /// </summary>
    public double? MemoryRatio { get; init; }

    // The load creates its own.
    private int Znodes => 1_000_000 - (IsSpread ? Filling.SpreadZnodes : 0);

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        // Only the first kill of a server comes right after its filling.
        bool isFresh = Moment == KillMoment.AfterFilling;
        var board = new Scoreboard(name, Ours);
        foreach ((string contestant, ServerKind kind) in new[] { (Ours, ours), ("ZooKeeper", ServerKind.ZooKeeper) })
        {
            for (int servers = isFresh ? context.Rounds : 1; servers > 0; servers--)
            {
                await using LoadServer server = await LoadServer.StartAsync(kind, context.Servers);
                context.Report.Say(FormattableString.Invariant($"{name}: {server.Name}: creating {Znodes:N0} znodes"));
                Filling.Znodes(server.EndPoint, Znodes).Dispose();
                if (MemoryRatio is not null)
                    board.Add(Memory, contestant, await MeasureMemoryAsync(server));
                for (int starts = isFresh ? 1 : context.Rounds; starts > 0; starts--)
                    board.Add(Start, contestant, await MeasureStartAsync(server, context));
            }
        }

        bool isSmall = MemoryRatio is not { } most || board.Judge(new Bar(Memory, most, IsMost: true), context.Report);
        board.Judge(new Bar(Start, 1, IsMost: true), context.Report);
        return board.Judge(new Bar(Start, mostMs, IsMost: true) { IsAbsolute = true }, context.Report) && isSmall;
    }

    private static async Task<double> MeasureMemoryAsync(LoadServer server)
    {
        await MemoryComparison.SettleAsync(server);
        return ProcessFigures.MemoryOf(server.ProcessId ?? 0) / 1024.0; // It was started here.
    }

    private async Task<double> MeasureStartAsync(LoadServer server, ComparisonContext context)
    {
        if (Moment == KillMoment.AfterSets)
            await LoadAsync(server, context);
        await server.RestartAsync();
        await RequireLastAsync(server);
        context.Report.Say(string.Create(
            CultureInfo.InvariantCulture,
            $"{name}: {server.Name}: {server.StartedIn.TotalMilliseconds:N0} ms, then "
            + $"{ProcessFigures.MemoryOf(server.ProcessId ?? 0) / 1024:N0} KiB"));
        return server.StartedIn.TotalMilliseconds;
    }

    private async Task LoadAsync(LoadServer server, ComparisonContext context)
    {
        var plan = new LoadPlan { Operation = LoadOperation.Set, WarmUp = context.WarmUp, Measured = context.Measured };
        if (IsSpread)
            plan = plan with { Znodes = Filling.SpreadZnodes };
        LoadResult result = await Generator.RunAsync(GeneratorKind.Raw, server, plan);
        context.Report.Row(name, $"{GeneratorKind.Raw}", server.Name, result);
    }

    private async Task RequireLastAsync(LoadServer server)
    {
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(Generator.TransportTo(server.EndPoint));
        if (await client.ExistsAsync(Filling.PathOf(Znodes - 1)) is null)
            throw new InvalidOperationException($"{server.Name} has lost a znode.");
    }
}
