using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A cluster whose members come and go.</summary>
internal sealed class MemberWorld(Simulation simulation)
{
    private readonly Dictionary<byte, ReplicaUnderTest> _machines = [];
    private readonly Dictionary<byte, SimulatedProcess> _processes = [];
    private RunningReplica? _latest;
    private int _lives;

    public SimulatedNetwork Network { get; } = new(simulation);

    /// <summary>Those that run.</summary>
    public SortedDictionary<byte, RunningReplica> Replicas { get; } = [];

    /// <inheritdoc cref="ReplicaUnderTest.AllowsReconfiguration" />
    public bool AllowsReconfiguration { get; set; }

    /// <summary>See <see cref="RaftReplicaOptions.Tick"/>. It counts from a replica's next start on.</summary>
    public TimeSpan Tick { get; set; } = new RaftReplicaOptions().Tick;

    /// <inheritdoc cref="ReplicaUnderTest.EntriesPerDigest" />
    public int EntriesPerDigest { get; init; } = 16;

    /// <inheritdoc cref="RaftReplicaOptions.BacklogBytes" />
    public long BacklogBytes { get; init; } = Backlog.DefaultBytes;

    /// <summary>The size of a file of the log. A member with a full disk goes on until that file is full.</summary>
    public int SegmentBytes { get; init; } = StorageWorld.SegmentBytes;

    /// <summary>Returns the clock of a member; null for the test's.</summary>
    public Func<byte, TimeProvider>? ClockOf { get; set; }

    /// <summary>The session time-out of clients.</summary>
    public TimeSpan SessionTimeout { get; init; } = new CoordinationClientOptions().SessionTimeout;

    /// <inheritdoc cref="CoordinationClientOptions.MostBrokenConnections" />
    public int? MostBrokenConnections { get; init; }

    /// <summary>The number of the replica that leads.</summary>
    public byte Leader => Replicas.Single(replica => replica.Value.Ensemble.Mode == "leader").Key;

    /// <summary>What the version has that replicas are started with.</summary>
    public byte FeatureLevel { get; set; } = FeatureLevels.Newest;

    /// <inheritdoc cref="ReplicaUnderTest.AppliesOn" />
    public IWorkScheduler? AppliesOn { get; set; }

    /// <inheritdoc cref="ReplicaUnderTest.WritesOn" />
    public IWorkScheduler? WritesOn { get; set; }

    /// <summary>
    /// Answers <see cref="RaftReplicaOptions.FindPeers"/> for a replica, from its next start on; null for no discovery.
    /// </summary>
    public Func<byte, CancellationToken, Task<IReadOnlyList<RaftPeer>>>? Registry { get; set; }

    /// <summary>See <see cref="RaftReplicaOptions.FounderCount"/>.</summary>
    public int FounderCount { get; set; } = 3;

    /// <summary>See <see cref="RaftReplicaOptions.FixedPeers"/>. It counts from a replica's next start on.</summary>
    public bool FixedPeers { get; set; }

    /// <summary>See <see cref="RaftReplicaOptions.AutoJoin"/>. It counts from a replica's next start on.</summary>
    public bool AutoJoin { get; set; }

    /// <summary>When replicas take snapshots, from their next start on; null for often.</summary>
    public SnapshotPolicy? Snapshots { get; set; }

    /// <summary>Whether replicas serve reads without a majority, and clients accept that.</summary>
    public bool AllowsReadOnly { get; init; }

    /// <summary>Called on the applier of a replica, with its number, before it applies a command.</summary>
    public Action<byte>? Applying { get; set; }

    public static RaftPeer[] Peers(params byte[] ids) => [.. ids.Select(id => new RaftPeer(id, $"host{id}:1"))];

    /// <summary>Starts a replica with what its disk has; a new one with an empty one.</summary>
    public RunningReplica Start(byte id, params byte[] peers) => Start(id, Peers(peers));

    /// <inheritdoc cref="Start(byte, byte[])" />
    public RunningReplica Start(byte id, IReadOnlyList<RaftPeer> peers)
    {
        if (!_machines.TryGetValue(id, out ReplicaUnderTest? machine))
        {
            machine = new ReplicaUnderTest(simulation, id, ClockOf?.Invoke(id), ++_lives)
            {
                EntriesPerDigest = EntriesPerDigest,
                SegmentBytes = SegmentBytes,
            };
            _machines.Add(id, machine);
        }

        machine.FeatureLevel = FeatureLevel;
        machine.AllowsReconfiguration = AllowsReconfiguration;
        machine.AppliesOn = AppliesOn;
        machine.WritesOn = WritesOn;
        machine.Configure = options =>
        {
            options.FindPeers = Registry is { } registry ? token => registry(id, token) : null;
            options.Tick = Tick;
            options.FounderCount = FounderCount;
            options.FixedPeers = FixedPeers;
            options.AutoJoin = AutoJoin;
            options.BacklogBytes = BacklogBytes;
            options.Snapshots = Snapshots ?? options.Snapshots;
            options.Applied = (_, _) => Applying?.Invoke(id);
            options.ReadOnlyWithoutQuorum = AllowsReadOnly;
        };
        IPeers network = Network.Connect(id, ClockOf?.Invoke(id) as SimulatedTimeProvider);
        return Replicas[id] = _latest = machine.Start(Registry is null ? network : new AddressedPeers(network), peers);
    }

    /// <summary>As <see cref="StartThreeAsync"/>, but each replica runs in a process with its own clock.</summary>
    public Task StartThreeProcessesAsync()
    {
        ClockOf = id => ProcessOf(id).TimeProvider;
        return StartThreeAsync();
    }

    /// <summary>The process of a member: see <see cref="StartThreeProcessesAsync"/>.</summary>
    public SimulatedProcess ProcessOf(byte id) =>
        _processes.GetValueOrDefault(id) ?? (_processes[id] = simulation.AddProcess($"replica {id}"));

    /// <summary>Starts three replicas, and waits until all serve.</summary>
    public Task StartThreeAsync() => StartVotersAsync(3);

    /// <summary>Starts the replicas from 1 to a number, and waits until all serve.</summary>
    public async Task StartVotersAsync(int count)
    {
        byte[] ids = [.. Enumerable.Range(1, count).Select(id => (byte)id)];
        foreach (byte id in ids)
            Start(id, ids);
        while (Replicas.Values.Any(replica => replica.Ensemble.Mode is null))
            await PassAsync(100);
    }

    public async Task StopAsync(byte id, bool isLost = false)
    {
        Replicas.Remove(id, out RunningReplica? replica);
        Network.Remove(id);
        await replica!.DisposeAsync(); // Not null: it runs.
        _machines[id].Disk.Kill();
        if (isLost)
            _machines.Remove(id);
    }

    /// <summary>Ends a replica as its owner does: a leader hands over first.</summary>
    public async Task EndAsync(byte id)
    {
        await Replicas[id].HandOverAsync();
        await Replicas[id].DisposeAsync();
        await StopAsync(id);
    }

    /// <summary>Cuts all links of a replica, in both directions.</summary>
    public void CutOff(byte id)
    {
        foreach (byte other in Replicas.Keys)
        {
            Network.Cut(id, other);
            Network.Cut(other, id);
        }
    }

    public async Task StopAllAsync()
    {
        foreach (byte id in Replicas.Keys.ToArray())
            await StopAsync(id);
    }

    public Task PassAsync(int milliseconds) =>
        simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(milliseconds)).AsTask();

    public Task AddAsync(byte id, MemberRoles role = MemberRoles.Joining, byte? over = null) =>
        ChangeAsync(new Member(id, default, role, $"host{id}:1"), over);

    public Task RemoveAsync(byte id, byte? over = null) =>
        ChangeAsync(new Member(id, default, MemberRoles.Leaving, ""), over);

    /// <summary>The members that vote, as a replica knows them.</summary>
    public byte[] VotersOf(byte id) => Replicas[id].Members?.Voters.ToArray() ?? [];

    /// <summary>What a replica has said, over all of its starts.</summary>
    public RecordingLogger LogOf(byte id) => _machines[id].Log;

    public bool HasGotSnapshot(byte id) => LogOf(id).Lines.Any(static line => line.Id == EventIds.SnapshotReceived);

    public SimulatedDisk DiskOf(byte id) => _machines[id].Disk;

    /// <summary>The positions of the snapshots that a replica has, the newest first.</summary>
    public IReadOnlyList<LogPosition> SnapshotsOf(byte id) => new SnapshotFiles(_machines[id].Disk).List();

    public ITransport TransportOf(byte id) =>
        new TransportOfPlace(() => Replicas.GetValueOrDefault(id) ?? Replicas.Values.FirstOrDefault() ?? _latest!);

    public Task<CoordinationClient> ConnectAsync(string name, params byte[] ids) =>
        CoordinationClient.ConnectOverAnyAsync(
        [.. ids.Select(TransportOf)],
        new CoordinationClientOptions
        {
            SessionTimeout = SessionTimeout,
            AcceptsReadOnly = AllowsReadOnly,
            TimeProvider = simulation.TimeProvider,
            Random = simulation.Random.Fork($"client {name}"),
            MostBrokenConnections = MostBrokenConnections,
        }).AsTask();

    /// <summary>Opens a session with a time-out of 40 s. Nothing sends heartbeats for it.</summary>
    public async Task<BareConnection> ConnectBareAsync(byte id)
    {
        var connection = new BareConnection(simulation.TimeProvider);
        await connection.ConnectAsync(TransportOf(id), default, TimeSpan.FromSeconds(40), Zxid.None);
        return connection;
    }

    /// <summary>Writes a number of times through the leader.</summary>
    public async Task WriteAsync(int writes)
    {
        await using CoordinationClient writer = await ConnectAsync("writer", Leader);
        for (int i = 0; i < writes; i++)
            await writer.SetAsync(ZPath.Root, "a"u8.ToArray());
    }

    /// <summary>Asks one replica, or any again and again until it is done: those that are asked may end.</summary>
    private async Task ChangeAsync(Member wanted, byte? over)
    {
        while (true)
        {
            byte[] others = [.. Replicas.Keys.Where(id => id != wanted.Id)];
            byte asked = over ?? others[simulation.Random.Next(others.Length)];
            try
            {
                await Replicas[asked].ChangeAsync(wanted, CancellationToken.None);
                return;
            }
            catch (Exception error) when (over is null && error is IOException or InvalidOperationException)
            {
                await PassAsync(100);
            }
        }
    }
}
