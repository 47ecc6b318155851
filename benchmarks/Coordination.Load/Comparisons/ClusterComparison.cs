using Coordination.Load.Generators;
using Coordination.Load.Measuring;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>
/// Runs the same loads on clusters of three members each, in turn. All members share this machine and its one disk, so
/// only the ratios count.
/// </summary>
internal sealed class ClusterComparison(string name, ServerKind[] rivals, params ClusterLoad[] loads) : IComparison
{
    public const string ZooKeeper = "ZooKeeper ×3";
    public const string Etcd = "etcd ×3";

    public string Name => name;

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        var clusters = new List<LoadServer>();
        try
        {
            foreach (ServerKind kind in (ServerKind[])[ServerKind.OursCluster, .. rivals])
                clusters.Add(await LoadServer.StartAsync(kind, context.Servers));
            bool isMet = true;
            foreach ((int index, ClusterLoad load) in loads.Index())
            {
                // The code is compiled for the first load, and the others use it.
                TimeSpan warmUp = index == 0 ? context.FirstWarmUp : context.Measured;
                isMet &= await RunAsync(context, clusters, load, warmUp);
            }

            return isMet;
        }
        finally
        {
            foreach (LoadServer cluster in clusters)
                await cluster.DisposeAsync();
        }
    }

    private async Task<bool> RunAsync(
        ComparisonContext context, IReadOnlyList<LoadServer> clusters, ClusterLoad load, TimeSpan warmUp)
    {
        string scenario = $"{name} {load.Name}";
        LoadPlan first = load.Plan with { WarmUp = context.WarmUp, Measured = warmUp };
        string? bare = rivals[^1] == ServerKind.BareCluster ? clusters[^1].Name : null;
        double least = double.MaxValue;
        foreach (LoadServer cluster in clusters)
        {
            double top = await Warming.RunAsync(cluster, () => RunOnceAsync(context, "warm-up", cluster, first));
            if (cluster.Name != bare)
                least = Math.Min(least, top);
        }

        LoadPlan measured = load.Plan with
        {
            WarmUp = context.WarmUp,
            Measured = context.Measured,
            Rate = load.IsAtHalf ? (int)(least / 2) : 0,
        };
        var board = new Scoreboard(scenario, clusters[0].Name, best: bare);
        for (int round = 0; round < context.Rounds; round++)
        {
            foreach (LoadServer cluster in clusters)
                Figures.Add(board, cluster.Name, await RunOnceAsync(context, scenario, cluster, measured));
        }

        return load.Bars.Select(bar => board.Judge(bar, context.Report)).ToArray().All(isMet => isMet);
    }

    private static async Task<LoadResult> RunOnceAsync(
        ComparisonContext context, string scenario, LoadServer cluster, LoadPlan plan)
    {
        LoadResult result = await Generator.RunAsync(GeneratorKind.Raw, cluster, plan.Anew());
        context.Report.Row(scenario, $"{GeneratorKind.Raw}", cluster.Name, result);
        return result;
    }
}
