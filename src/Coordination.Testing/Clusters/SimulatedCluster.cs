using Coordination.Ensemble;
using Coordination.Raft.Messages;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Tree;
using Coordination.Tree.Commands;

namespace Coordination.Testing;

/// <summary>
/// Replicas that run as in production, but on simulated clocks, disks and links. The cluster records the commands that
/// they apply.
/// </summary>
internal sealed class SimulatedCluster : IServers
{
    // Replicas exchange many messages for each request of a client, so each of these has fewer faults.
    private const double MessagesPerRequest = 100;

    private readonly SimulatedReplica[] _replicas;
    private readonly MemberReplacements? _replacements; // Null if no member is replaced.
    private ClusterOrigin _origin;

    public SimulatedCluster(
        Simulation simulation,
        int replicas,
        SimulationFaults faults,
        Faults mix,
        OrderedCommands ordered,
        Action<RaftReplicaOptions>? configure,
        bool isAudited)
    {
        (Simulation, Faults, Mix, Ordered, Configure) = (simulation, faults, mix, ordered, configure);
        SeededRandom random = simulation.Random.Fork("cluster");
        SegmentBytes = 4096 * random.Next(2, 17);
        if (mix.ShortagesPerMinute > 0)
            SegmentBytes <<= 2 * random.Next(3); // A shortage ends a replica that needs a new segment.
        SeededRandom bases = simulation.Random.Fork("bases");
        Snapshots = new SnapshotPolicy(Entries: random.Next(10, 300), EntriesKept: random.Next(50))
        {
            EntriesPerDigest = random.Next(16, 65),
            LeastBaseBytes = bases.Chance(0.5) ? 0 : long.MaxValue,
            ShareOfChanges = 0.25 * bases.Next(1, 9),
        };
        Network = new SimulatedNetwork(simulation)
        {
            BreakChance = mix.Disconnect / MessagesPerRequest,
            StrayChance = mix.StrayMessage,
            Latency = DrawLatency,
        };
        SeededRandom losses = simulation.Random.Fork("lost entries");
        Network.Loses = (_, message) => losses.Chance(Mix.LoseRequest)
            && message is PeerMessage.Core { Message: AppendRequest { Entries.IsEmpty: false } };
        byte[] ids = [.. Enumerable.Range(1, replicas).Select(id => (byte)id)];
        Members = replicas == 1 ? [] : [.. ids.Select(id => new RaftPeer(id, $"replica{id}:1"))];
        Audit = new ClusterAudit(isAudited ? simulation.Fail : static _ => { });
        _replicas = [.. ids.Select(id => new SimulatedReplica(this, id, simulation.Random.Fork($"replica {id}")))];
        Network.Sent = OnSent;
        if (mix.ReplacementsPerMinute > 0 && replicas > 2)
        {
            _replacements = new MemberReplacements(
                simulation, _replicas, mix.ReplacementsPerMinute, simulation.Random.Fork("replacements"));
            _replacements.Start();
        }
    }

    public Simulation Simulation { get; }

    /// <summary>The random faults of the replicas.</summary>
    public SimulationFaults Faults { get; }

    /// <summary>The current faults and their rates.</summary>
    public Faults Mix { get; private set; }

    /// <summary>Changes the options of each replica.</summary>
    public Action<RaftReplicaOptions>? Configure { get; }

    /// <summary>
    /// The rules for snapshots. They are taken far more often than in production, so that replicas that return need
    /// them. Replicas compare their states far more often too.
    /// </summary>
    public SnapshotPolicy Snapshots { get; }

    /// <summary>The size of a log segment, in bytes. Segments are small, so that they fill up soon.</summary>
    public int SegmentBytes { get; }

    public SimulatedNetwork Network { get; }

    public ClusterAudit Audit { get; }

    /// <summary>All replicas; none if there is only one.</summary>
    public IReadOnlyList<RaftPeer> Members { get; }

    public IReadOnlyList<SimulatedProcess> Processes => [.. _replicas.Select(replica => replica.Process)];

    public SimulatedProcess Leader => Leading.Process;

    public IReadOnlyList<CoordinationEnsemble> Running =>
    [
        .. _replicas.OrderBy(replica => replica != Leading)
            .Select(replica => replica.Running?.Ensemble).OfType<CoordinationEnsemble>(),
    ];

    public bool IsComplete => _replicas.All(replica => replica is { Running: not null, GivenUp: null });

    public bool HasPendingCommands => _replicas.Any(replica => replica.Running is { HasPendingCommands: true });

    public OrderedCommands Ordered { get; }

    public ITransport Transport => Leading;

    public IReadOnlyList<Func<ServerEnd>> Ends =>
        [.. _replicas.Select(replica => (Func<ServerEnd>)(() => replica.End))];

    private SimulatedReplica Leading =>
        _replicas.FirstOrDefault(replica => replica.Running?.Ensemble.Mode is "leader" or "standalone")
        ?? _replicas.MaxBy(replica => replica.Running?.Ensemble.LastZxid.Value ?? -1)!; // Not null: there is one.

    public ZnodeTree NewTree() => _origin == default ? new ZnodeTree() : _origin.NewTree();

    public void Suffer(ScheduledFault fault)
    {
        SimulatedReplica leader = Leading;
        SimulatedReplica[] replicas = [leader, .. _replicas.Where(replica => replica != leader)];
        replicas[fault.Process % replicas.Length].Suffer(fault.Kind, fault.Time);
    }

    public void StopFaults()
    {
        Mix = Testing.Faults.None;
        Network.BreakChance = Network.StrayChance = 0;
        _replacements?.Stop();
        foreach (SimulatedReplica replica in _replicas)
            replica.StopFaults();
    }

    /// <summary>Cuts the links that any replica has cut, and opens all others.</summary>
    public void ApplyCuts()
    {
        Network.Heal();
        foreach ((byte from, byte to) in _replicas.SelectMany(static replica => replica.Cuts))
            Network.Cut(from, to);
    }

    /// <summary>Records a command that a replica applies.</summary>
    public void OnApplied(ClusterOrigin origin, Command command)
    {
        _origin = origin;
        Ordered.AddOnce(command);
    }

    /// <summary>Draws the latency of a message between replicas, or of a disk sync.</summary>
    public TimeSpan DrawLatency(SeededRandom random) => random.Chance(Mix.SlowMessage / MessagesPerRequest)
        ? random.NextTime(Mix.MaxLatency, Mix.MaxSlowLatency)
        : random.NextTime(Mix.MinLatency, Mix.MaxLatency);

    private void OnSent(byte from, byte to, PeerMessage message)
    {
        if (message is PeerMessage.Core core)
            _replicas[from - 1].Audit.OnSent(to, core.Message);
    }
}
