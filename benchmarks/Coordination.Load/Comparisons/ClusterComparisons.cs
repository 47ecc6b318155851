using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>All comparisons of three of our replicas with other clusters.</summary>
internal static class ClusterComparisons
{
    private const int Small = 100;
    private const int Large = 1_024;

    private static readonly ServerKind[] Others = [ServerKind.ZooKeeperCluster, ServerKind.EtcdCluster];
    private static readonly ServerKind[] ZooKeeperAndBare = [ServerKind.ZooKeeperCluster, ServerKind.BareCluster];
    private static readonly Bar Even = new(Figures.WorstSecond, 0.5) { IsAbsolute = true, IsForEveryRound = true };
    private static readonly Bar[] OneAtATime = [Throughput(1.5, ClusterComparison.ZooKeeper), Even];
    private static readonly Bar[] ManyInFlight =
        [Throughput(4, ClusterComparison.ZooKeeper), Throughput(5, ClusterComparison.Etcd), Even];

    public static IComparison[] All { get; } =
    [
        new ClusterComparison("cluster-one-set", ZooKeeperAndBare, OneSet(Small), OneSet(Large)),
        new ClusterComparison("cluster-set", Others, [.. Sets(Small), .. Sets(Large)]),
        new ClusterComparison(
            "cluster-half", ZooKeeperAndBare,
            new ClusterLoad("10×100", Sets(10, 100, Small), new Bar(Figures.P99Us, 0.3, IsMost: true))
            {
                IsAtHalf = true,
            }),
        new ClusterComparison(
            "cluster-get", [ServerKind.ZooKeeperCluster],
            new ClusterLoad("50×20", new LoadPlan(), Throughput(3, ClusterComparison.ZooKeeper))),
        new ClusterComparison(
            "cluster-synced-get", [ServerKind.EtcdCluster],
            new ClusterLoad(
                "50×20",
                new LoadPlan { Operation = LoadOperation.SyncedGet },
                Throughput(10, ClusterComparison.Etcd))),
        new FailoverComparison("leader-killed", Signal.Kill, mostMs: 250),
        new FailoverComparison("leader-stopped", Signal.Stop, mostMs: 1_500),
        new FailoverComparison("leader-ended", Signal.Terminate, mostMs: 50),
        new RestartComparison("restart", ServerKind.OursDurable, mostMs: 1_500) { MemoryRatio = 1.0 / 3 },
        new RestartComparison("restart-filled", ServerKind.OursDurable, mostMs: 1_500)
        {
            Moment = KillMoment.AfterFilling,
        },
        new RestartComparison("restart-busy", ServerKind.OursDurable, mostMs: 1_500)
        {
            Moment = KillMoment.AfterSets,
            MemoryRatio = 1.0 / 3,
        },
        new RestartComparison("restart-spread", ServerKind.OursDurable, mostMs: 1_500)
        {
            Moment = KillMoment.AfterSets,
            IsSpread = true,
        },
        new RestartComparison("restart-aot", ServerKind.OursDurableAot, mostMs: 1_500) { MemoryRatio = 1.0 / 3 },
    ];

    private static ClusterLoad OneSet(int length) => new($"1×1 of {length} B", Sets(1, 1, length), OneAtATime);

    private static IEnumerable<ClusterLoad> Sets(int length) =>
    [
        new ClusterLoad($"10×1 of {length} B", Sets(10, 1, length), OneAtATime),
        new ClusterLoad($"10×100 of {length} B", Sets(10, 100, length), ManyInFlight),
        new ClusterLoad($"50×20 of {length} B", Sets(50, 20, length), ManyInFlight),
    ];

    private static LoadPlan Sets(int connections, int depth, int length) => new()
    {
        Operation = LoadOperation.Set,
        Connections = connections,
        Depth = depth,
        DataLength = length,
    };

    private static Bar Throughput(double ratio, string with) => new(Figures.Throughput, ratio) { With = with };
}
