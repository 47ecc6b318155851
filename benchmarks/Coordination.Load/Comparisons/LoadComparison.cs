using Coordination.Load.Generators;
using Coordination.Load.Measuring;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>
/// Runs the same load from the same client on our server, on ZooKeeper and on a bare server, in turn. If the load
/// writes and our server stores nothing, ZooKeeper has two turns: with its data on disk and in memory. The bare server
/// shows the limit of this machine's sockets. Our share of its figures is printed.
/// </summary>
internal sealed class LoadComparison(string name, LoadPlan plan, params Bar[] bars) : IComparison
{
    private const double MostP99Us = 3_000;

    private static readonly string[] Shares = [Figures.Throughput, Figures.PerServerCore, Figures.P99Us];

    public string Name => name;

    /// <summary>Whether the load runs at half of ZooKeeper's highest throughput.</summary>
    public bool IsAtHalf { get; init; }

    /// <summary>The kind of our server; by default the one without storage.</summary>
    public ServerKind Ours { get; init; } = ServerKind.Ours;

    /// <summary>
    /// The least share of the bare server's throughput, also per core of the server; null for no bar. With it, the p99
    /// has a bar too.
    /// </summary>
    public double? ShareOfBare { get; init; }

    private bool Writes => plan.Operation is not (LoadOperation.Get or LoadOperation.Exists);

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        ServerKind[] kinds = Writes && Ours != ServerKind.OursDurable
            ? [Ours, ServerKind.ZooKeeper, ServerKind.ZooKeeperInMemory, ServerKind.Bare]
            : [Ours, ServerKind.ZooKeeper, ServerKind.Bare];
        ServerOptions options = context.Servers with { Plan = plan };
        var servers = new List<LoadServer>();
        try
        {
            foreach (ServerKind kind in kinds)
                servers.Add(await LoadServer.StartAsync(kind, options));
            return await RunAsync(context, servers);
        }
        finally
        {
            foreach (LoadServer server in servers)
                await server.DisposeAsync();
        }
    }

    private async Task<bool> RunAsync(ComparisonContext context, IReadOnlyList<LoadServer> servers)
    {
        LoadPlan first = plan with { WarmUp = context.WarmUp, Measured = context.FirstWarmUp };
        double least = double.MaxValue;
        foreach (LoadServer server in servers)
        {
            double top = await Warming.RunAsync(server, () => RunOnceAsync(context, $"{name}, warm-up", server, first));
            least = Math.Min(least, top);
        }

        LoadPlan measured = plan with
        {
            WarmUp = context.WarmUp,
            Measured = context.Measured,
            Rate = IsAtHalf ? (int)(least / 2) : plan.Rate,
        };
        var board = new Scoreboard(name, servers[0].Name, best: servers[^1].Name);
        for (int round = 0; round < context.Rounds; round++)
        {
            foreach (LoadServer server in servers)
                Figures.Add(board, server.Name, await RunOnceAsync(context, name, server, measured));
        }

        Bar[] all = [.. bars, .. BarsBeside(servers[^1].Name)];
        bool areMet = all.Select(bar => board.Judge(bar, context.Report)).ToArray().All(isMet => isMet);
        foreach (string figure in ShareOfBare is null ? Shares : [Figures.P99Us])
            board.ShowShare(figure, servers[^1].Name, context.Report);
        return areMet;
    }

    private Bar[] BarsBeside(string bare) => ShareOfBare is not { } share ? [] :
    [
        new(Figures.Throughput, share) { With = bare },
        new(Figures.PerServerCore, share) { With = bare },
        new(Figures.P99Us, MostP99Us, IsMost: true) { IsAbsolute = true },
    ];

    private static async Task<LoadResult> RunOnceAsync(
        ComparisonContext context, string scenario, LoadServer server, LoadPlan plan)
    {
        // A new plan, so that new znodes have another parent.
        LoadResult result = await Generator.RunAsync(GeneratorKind.Raw, server, plan.Anew());
        context.Report.Row(scenario, $"{GeneratorKind.Raw}", server.Name, result);
        return result;
    }
}
