using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Tests.Tree.Reference.Scripts;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica on a simulated disk and virtual time.</summary>
/// <param name="simulation">Where it runs.</param>
/// <param name="id">Its number.</param>
/// <param name="time">Its machine's clock.</param>
/// <param name="life">Which one it is of those that have had this number.</param>
internal sealed class ReplicaUnderTest(
    Coordination.Testing.Simulation simulation, byte id = 1, TimeProvider? time = null, int life = 0)
{
    private readonly TimeProvider _time = time ?? simulation.TimeProvider;
    private readonly SeededRandom _random = simulation.Random.Fork(
        life == 0 ? $"replica {id}" : $"replica {id}.{life}");
    private int _starts;

    public SimulatedDisk Disk { get; init; } =
        new(simulation.Random.Fork(life == 0 ? $"disk {id}" : $"disk {id}.{life}"));

    /// <summary>How often it compares its state with the others'; 0 for never.</summary>
    public int EntriesPerDigest { get; init; } = 16;

    /// <summary>See <see cref="SnapshotPolicy.ShareOfTree"/>.</summary>
    public double ShareOfTree { get; init; }

    /// <summary>See <see cref="SnapshotPolicy.ShareInLull"/>.</summary>
    public double? ShareInLull { get; init; }

    /// <summary>The size of a file of its log.</summary>
    public int SegmentBytes { get; init; } = StorageWorld.SegmentBytes;

    /// <summary>Whether clients may change members, if they are <see cref="Credential.Super"/>.</summary>
    public bool AllowsReconfiguration { get; set; }

    /// <summary>What its version has.</summary>
    public byte FeatureLevel { get; set; } = FeatureLevels.Newest;

    /// <summary>What commands are applied on from the next start on; null for the simulation.</summary>
    public IWorkScheduler? AppliesOn { get; set; }

    /// <summary>What the disk is written on from the next start on; null for the simulation.</summary>
    public IWorkScheduler? WritesOn { get; set; }

    /// <summary>What files of the log are prepared on; null to make each when it is needed.</summary>
    public IWorkScheduler? PreparesOn { get; init; }

    /// <summary>Changes its options from the next start on.</summary>
    public Action<RaftReplicaOptions>? Configure { get; set; }

    /// <summary>What it has said, over all starts.</summary>
    public RecordingLogger Log { get; } = new();

    /// <summary>Opens what the disk has.</summary>
    public RunningReplica Start(IPeers? peers = null, IReadOnlyList<RaftPeer>? members = null)
    {
        SeededRandom random = _random.Fork($"start {++_starts}");
        var options = new RaftReplicaOptions
        {
            TimeProvider = _time,
            LoggerFactory = Log,
            DrawRandom = random.NextBytes,
            Replica = id,
            Peers = members ?? [],
            FeatureLevel = FeatureLevel,
            AppliesOn = AppliesOn,
            AllowReconfiguration = AllowsReconfiguration,
            SuperDigest = Credential.Super.Id.Id,
            Snapshots = new SnapshotPolicy(Entries: 40, EntriesKept: 10, EntriesPerDigest: EntriesPerDigest)
            {
                ShareOfTree = ShareOfTree,
                ShareInLull = ShareInLull,
            },
        };
        Configure?.Invoke(options);
        var storage = new StorageOptions
        {
            SegmentBytes = SegmentBytes,
            Random = random,
            Time = _time,
            Scheduler = WritesOn,
            Background = PreparesOn,
        };
        return RunningReplica.Begin(options, Disk, storage, peers ?? new NoPeers());
    }
}
