using Coordination.Load.Generators;
using Coordination.Load.Measuring;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>
/// Compares the gets per second of the client's processor: our client's with the raw generator's, on our server and on
/// ZooKeeper. A <see cref="BareClient"/> shows how much of the difference is the cost of .NET's sockets and pool.
/// </summary>
/// <param name="name">The comparison's name.</param>
/// <param name="share">The least allowed share of the raw generator's figure.</param>
internal sealed class ClientShareComparison(string name, double share) : IComparison
{
    private static readonly GeneratorKind[] Clients = [GeneratorKind.Ours, GeneratorKind.Raw, GeneratorKind.Bare];

    public string Name => name;

    public async Task<bool> RunAsync(ComparisonContext context) =>
        await RunAsync(context, ServerKind.Ours) & await RunAsync(context, ServerKind.ZooKeeper);

    private async Task<bool> RunAsync(ComparisonContext context, ServerKind kind)
    {
        await using LoadServer server = await LoadServer.StartAsync(kind, context.Servers);
        var plan = new LoadPlan { Operation = LoadOperation.Get, WarmUp = context.WarmUp, Measured = context.Measured };
        LoadPlan first = plan with { Measured = context.FirstWarmUp / 2 };
        foreach (GeneratorKind client in Clients)
            await RunOnceAsync(context, $"{name}, warm-up", client, server, first);

        var board = new Scoreboard($"{name} on {server.Name}", $"{GeneratorKind.Ours}", best: $"{GeneratorKind.Bare}");
        for (int round = 0; round < context.Rounds; round++)
        {
            foreach (GeneratorKind client in Clients)
                Figures.Add(board, $"{client}", await RunOnceAsync(context, name, client, server, plan));
        }

        return board.Judge(new Bar(Figures.PerClientCore, share), context.Report);
    }

    private static async Task<LoadResult> RunOnceAsync(
        ComparisonContext context, string scenario, GeneratorKind client, LoadServer server, LoadPlan plan)
    {
        LoadResult result = await Generator.RunAsync(client, server, plan);
        context.Report.Row(scenario, $"{client}", server.Name, result);
        return result;
    }
}
