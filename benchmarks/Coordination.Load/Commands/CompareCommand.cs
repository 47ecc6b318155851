using Coordination.Load.Comparisons;
using Coordination.Load.Containers;
using Coordination.Load.Disks;
using Coordination.Load.Locks;
using Coordination.Load.Pools;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Commands;

/// <summary>
/// <c>compare</c>: compares our servers, clients and resource pools with those of ZooKeeper, and our virtual IPs with
/// keepalived, and checks the ratios. Most comparisons take a few minutes.
/// </summary>
internal static class CompareCommand
{
    private static readonly Bar Threefold = new(Figures.Throughput, 3);
    private static readonly Bar SixfoldPerCore = new(Figures.PerServerCore, 6);
    private static readonly Bar FivefoldThroughput = new(Figures.Throughput, 5);
    private static readonly Bar NotSlower = new(Figures.Throughput, 1);
    private static readonly Bar HalfP99 = new(Figures.P99Us, 0.5, IsMost: true);
    private static readonly Bar NotDearer = new(Figures.PerClientCore, 1);

    private static readonly IComparison[] All =
    [
        new LoadComparison("get", new LoadPlan { Operation = LoadOperation.Get }, Threefold, SixfoldPerCore)
        {
            ShareOfBare = 0.75,
        },
        new LoadComparison("set", new LoadPlan { Operation = LoadOperation.Set }, Threefold, SixfoldPerCore)
        {
            ShareOfBare = 0.45,
        },
        new LoadComparison("mix", new LoadPlan { Operation = LoadOperation.Mix }, Threefold, SixfoldPerCore),
        new LoadComparison("create", new LoadPlan { Operation = LoadOperation.Create }, FivefoldThroughput)
        {
            ShareOfBare = 0.35,
        },
        new BusyComparison("busy-get", LoadOperation.Get, mostUs: 1_000),
        new BusyComparison("busy-set", LoadOperation.Set, mostUs: 1_000),
        new BusyComparison("busy-create", LoadOperation.Create, mostUs: 1_000),
        new LoadComparison("one-get", One(LoadOperation.Get), NotSlower),
        new LoadComparison("one-set", One(LoadOperation.Set), NotSlower),
        new LoadComparison("durable-set", new LoadPlan { Operation = LoadOperation.Set }, Threefold)
        {
            Ours = ServerKind.OursDurable,
        },
        new LoadComparison("durable-one-set", One(LoadOperation.Set), NotSlower) { Ours = ServerKind.OursDurable },
        new DiskLimitComparison("disk-limit", share: 0.7),
        new SnapshotComparison("snapshot", share: 0.9, mostPauseMs: 20),
        new SnapshotComparison("snapshot-spread", share: 0.9, mostPauseMs: 20) { IsSpread = true },
        new LoadComparison("half-get", new LoadPlan { Operation = LoadOperation.Get }, HalfP99) { IsAtHalf = true },
        new LoadComparison("half-set", new LoadPlan { Operation = LoadOperation.Set }, HalfP99) { IsAtHalf = true },
        new LoadComparison("sessions", new LoadPlan { Operation = LoadOperation.Sessions, Depth = 1 }, Threefold),
        new MemoryComparison("znodes", ServerKind.Ours, 1.0 / 3, FillWithZnodes),
        new MemoryComparison("idle", ServerKind.Ours, 1.0 / 3, FillWithSessions),
        new MemoryComparison("idle-aot", ServerKind.OursAot, 1.0 / 3, FillWithSessions),
        new StartComparison("start", ServerKind.Ours, 1.0 / 2),
        new StartComparison("start-durable", ServerKind.OursDurable, 1),
        new StartComparison("start-aot", ServerKind.OursAot, 1.0 / 5),
        new LoadComparison(
            "events", new LoadPlan { Operation = LoadOperation.Events, Connections = 100 }, FivefoldThroughput),
        new LoadComparison(
            "fan-out",
            new LoadPlan { Operation = LoadOperation.Events, Connections = 1_000, Depth = 1, Rate = 20 },
            new Bar(Figures.MedianUs, 1.0 / 3, IsMost: true)),
        new ClientComparison("client-get", Client(LoadOperation.Get), NotSlower, NotDearer),
        new ClientComparison("client-set", Client(LoadOperation.Set), NotSlower, NotDearer),
        new ClientShareComparison("client-share", share: 0.5),
        new LockComparison("lock", locks: 1, NotSlower),
        new LockComparison("locks", locks: 100, new Bar(Figures.PerClientCore, 1.5)),
        new RelayComparison("relay", 0.7),
        .. ClusterComparisons.All,
        new AddressComparison("failover", Signal.Kill, 1_000, Gap(1.05)),
        new AddressComparison("failover-10ms", Signal.Kill, 10, Gap(1), GapOfMs(60)),
        new AddressComparison("hand-over", Signal.Terminate, 1_000, Gap(1), GapOfMs(10), MostLost(1)),
        .. PoolComparisons.All,
        new ContainerComparison("containers", mostMs: 10),
    ];

    public static async Task<int> RunAsync(Flags flags)
    {
        IComparison[] comparisons = flags.Some("--only", All, static comparison => comparison.Name);
        var context = new ComparisonContext(new Report(Console.Out), CommonFlags.Servers(flags))
        {
            Rounds = flags.Number("--rounds", 3),
            Measured = flags.Seconds("--seconds", 4),
            WarmUp = flags.Seconds("--warm-up", 1),
            FirstWarmUp = flags.Seconds("--first-warm-up", 8),
        };
        flags.RejectUnknown();

        bool isMet = true;
        foreach (IComparison comparison in comparisons)
            isMet &= await RunOneAsync(comparison, context);
        return isMet ? 0 : 1;
    }

    private static async Task<bool> RunOneAsync(IComparison comparison, ComparisonContext context)
    {
        try
        {
            return await comparison.RunAsync(context);
        }
        catch (IOException error)
        {
            // A server may drop a connection under load. The other comparisons start their own servers.
            await Console.Error.WriteLineAsync($"{comparison.Name} failed: {error.Message}");
            return false;
        }
    }

    private static IDisposable FillWithZnodes(LoadServer server) => Filling.Znodes(server.EndPoint, 1_000_000);

    private static IDisposable FillWithSessions(LoadServer server) => Filling.Sessions(server.EndPoint, 10_000);

    private static Bar Gap(double ratio) => new(AddressComparison.Figure, ratio, IsMost: true);

    private static Bar GapOfMs(double mostMs) => Gap(mostMs) with { IsAbsolute = true };

    private static Bar MostLost(int connects) =>
        new(AddressComparison.Lost, connects, IsMost: true) { IsAbsolute = true };

    private static LoadPlan One(LoadOperation operation) =>
        new() { Operation = operation, Connections = 1, Depth = 1 };

    private static LoadPlan Client(LoadOperation operation) =>
        new() { Operation = operation, Connections = 10, Depth = 20 };
}
