using System.Diagnostics.CodeAnalysis;
using Coordination.Ensemble;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Commands;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Testing;

/// <summary>A replica of a cluster: a machine with a disk, and one process after the other on it.</summary>
internal sealed class SimulatedReplica : ITransport
{
    private const double SlowDiskChance = 0.3;
    private const double BackgroundChance = 0.75; // Otherwise that work comes too late, as on a busy machine.
    private const double AtOnceChance = 0.44; // Of all failures. The others come at an operation of the disk.
    private const double OrderlyChance = 0.32; // Of the failures that come at once.
    private static readonly TimeSpan SlowestDisk = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestDowntime = TimeSpan.FromSeconds(10);

    // A disk that retries a bad sector may take this long. An election takes less.
    private static readonly TimeSpan SlowSync = TimeSpan.FromSeconds(1);
    private static readonly DiskFault[] DiskFaults = [DiskFault.Stop, DiskFault.Error, DiskFault.Full];

    private readonly SimulatedCluster _cluster;
    private readonly SeededRandom _random;
    private readonly List<List<(byte From, byte To)>> _cuts = []; // The links of each cut. Cuts may overlap.
    private int _disks;
    private bool _autoJoin;
    private bool _isDamaged; // Of the present disk.
    private RunningReplica? _running;
    private RunningReplica? _stopping; // The last that its owner has ended.
    private TimeSpan? _downtimeAfterStop; // Null unless a stop is under way and its fault still lasts.
    private TimeSpan _slowUntil;
    private StruckFault? _cut; // Null while the replica is not cut off.
    private (TimeSpan Downtime, bool LosesPower)? _nextStart; // Null if it is drawn.

    public SimulatedReplica(SimulatedCluster cluster, byte id, SeededRandom random)
    {
        (_cluster, Id, _random) = (cluster, id, random);
        PutInDisk();
        Process = cluster.Simulation.AddProcess($"replica{id}");
        Start();
    }

    public byte Id { get; }

    public ReplicaAudit Audit { get; private set; }

    public SimulatedDisk Disk { get; private set; }

    /// <summary>The links that are cut for this replica.</summary>
    public IEnumerable<(byte From, byte To)> Cuts => _cuts.SelectMany(static links => links);

    /// <summary>Whether there are other replicas.</summary>
    public bool HasPeers => _cluster.Members.Count > 0;

    /// <summary>The address for other replicas.</summary>
    public string Address => _cluster.Members[Id - 1].Address;

    /// <summary>The current process; after a crash the old one until the next starts.</summary>
    public SimulatedProcess Process { get; private set; }

    /// <summary>The running replica; null while the process is down.</summary>
    public RunningReplica? Running => Process.IsCrashed ? null : _running;

    /// <summary>The old disk while the replica is being replaced. Only with it may it learn of its removal.</summary>
    public SimulatedDisk? GivenUp { get; set; }

    /// <summary>Whether the replica runs, and knows that it votes.</summary>
    public bool Votes => Running is { Members: { IsJoint: false } members } running
        && members.Has(Id, running.Identity.Incarnation) && members.IsVoter(Id);

    /// <summary>The address for clients.</summary>
    public ServerEnd End => new(this, Process.TimeProvider, Process) { Ensemble = () => Ensemble };

    // Not null: nobody reaches a process that has ended.
    private CoordinationEnsemble Ensemble => _running!.Ensemble;

    public ITransportConnection Open(IConnectionSink sink) => new ReplicaTransport(Ensemble).Open(sink);

    /// <summary>Crashes the replica at once or at one of the next operations of its disk, or stops it.</summary>
    public void FailSoon()
    {
        TimeSpan downtime = _random.NextTime(TimeSpan.Zero, LongestDowntime);
        bool isAtOnce = _random.Chance(AtOnceChance);
        FaultKind kind = isAtOnce && _random.Chance(OrderlyChance) ? FaultKind.RestartReplica
            : _random.Chance(0.5) ? FaultKind.CutReplicaPower : FaultKind.CrashReplica;

        // A schedule has no faults of disks. It ends the process at once instead.
        _cluster.Simulation.Journal.Draw(Process, kind, downtime);
        if (isAtOnce)
        {
            Suffer(kind, downtime);
            return;
        }

        _nextStart = (downtime, kind == FaultKind.CutReplicaPower);
        Disk.Plan = (Disk.Steps + _random.Next(1, 10), DiskFaults[_random.Next(DiskFaults.Length)]);
    }

    /// <summary>Applies a scheduled fault. While the replica is down, nothing happens.</summary>
    public void Suffer(FaultKind kind, TimeSpan time)
    {
        if (Process.IsCrashed)
            return;
        switch (kind)
        {
            case FaultKind.PauseReplica:
                Process.Pause(time);
                break;
            case FaultKind.PartitionReplica:
                CutOff(from: null, sent: true, received: true, time);
                break;
            case FaultKind.SlowReplicaDisk:
                SlowDown(time);
                break;
            case FaultKind.CrashReplica or FaultKind.CutReplicaPower:
                Crash(time, losesPower: kind == FaultKind.CutReplicaPower);
                break;
            case FaultKind.RestartReplica:
                _downtimeAfterStop ??= time;
                Process.Post(() => _ = StopAsync()); // If it is paused, it begins afterwards.
                break;
            default:
                throw new InvalidOperationException($"{kind} is not a fault of a replica.");
        }
    }

    /// <summary>
    /// Damages the disk and crashes the process. The next one must refuse it or lose nothing, unless the power is cut.
    /// </summary>
    public void Damage()
    {
        Disk.Damage(_cluster.Mix.MisdirectsWrites);
        _isDamaged = true;
        Process.Crash();
    }

    /// <summary>Crashes the process. The next one finds an empty disk.</summary>
    /// <param name="autoJoin">See <see cref="RaftReplicaOptions.AutoJoin"/>.</param>
    public void ReplaceDisk(bool autoJoin)
    {
        _autoJoin = autoJoin;
        Process.Crash();
        PutInDisk();
    }

    /// <summary>
    /// Cuts the replica off from one other or from all, in one direction or both. A single replica has no others.
    /// </summary>
    public void CutOffAtRandom(TimeSpan time)
    {
        if (!HasPeers)
            return;
        int directions = _random.Next(3);
        byte? one = _random.Chance(0.5) ? null : _cluster.Members[_random.Next(_cluster.Members.Count)].Id;
        CutOff(one, sent: directions != 1, received: directions != 2, time);
    }

    /// <summary>Cuts links of the replica.</summary>
    /// <param name="from">The replica at the other end; null for all.</param>
    /// <param name="sent">Whether to cut what this replica sends.</param>
    /// <param name="received">Whether to cut what this replica receives.</param>
    /// <param name="time">How long this cut lasts; null for until <see cref="Heal"/>.</param>
    public void CutOff(byte? from, bool sent, bool received, TimeSpan? time = null)
    {
        List<(byte From, byte To)> links = [];
        _cut ??= _cluster.Simulation.Journal.Add(Process, FaultKind.PartitionReplica);
        foreach (RaftPeer other in _cluster.Members.Where(member => from is null || member.Id == from))
        {
            if (sent)
                links.Add((Id, other.Id));
            if (received)
                links.Add((other.Id, Id));
        }

        _cuts.Add(links);
        _cluster.ApplyCuts();
        if (time is { } length)
            new DelayedWork(_cluster.Simulation.FaultClock, () => EndCuts(links.Equals)).Start(length);
    }

    /// <summary>Ends its own <see cref="Cuts"/>. A link stays cut if the other replica has cut it too.</summary>
    public void Heal() => EndCuts(static _ => true);

    /// <summary>Ends all faults, and a downtime that is part of one.</summary>
    public void StopFaults()
    {
        Heal();
        Disk.Spare();
        (_slowUntil, _downtimeAfterStop) = (TimeSpan.Zero, null);
        if (Process.IsCrashed && _nextStart is not null)
            RestartAfter(TimeSpan.Zero);
    }

    private void EndCuts(Predicate<List<(byte From, byte To)>> isOver)
    {
        _cuts.RemoveAll(isOver);
        _cluster.ApplyCuts();
        if (_cuts.Count > 0)
            return;
        _cut?.Until = _cluster.Simulation.Elapsed;
        _cut = null;
    }

    private void SlowDown(TimeSpan time)
    {
        _cluster.Simulation.Journal.Add(Process, FaultKind.SlowReplicaDisk, time);
        TimeSpan end = _cluster.Simulation.Elapsed + time;
        if (end > _slowUntil)
            _slowUntil = end;
    }

    private void Crash(TimeSpan downtime, bool losesPower)
    {
        if (Process.IsCrashed)
            return;
        _nextStart = (downtime, losesPower);
        Process.Crash();
    }

    /// <summary>
    /// Stops the replica once, as its owner does. If it is killed meanwhile, nothing here continues. Nobody awaits the
    /// task, so an error of the replica's end is reported here.
    /// </summary>
    private async Task StopAsync()
    {
        if (Running is not { } running || running == _stopping)
            return;
        _stopping = running;
        Process.Log("is stopped by its owner");
        try
        {
            await running.HandOverAsync().ConfigureAwait(false);
            await running.DisposeAsync().ConfigureAwait(false);
            Crash(_downtimeAfterStop ?? TimeSpan.Zero, losesPower: false);
        }
        catch (Exception failure)
        {
            OnFailed(failure);
        }
    }

    [MemberNotNull(nameof(Disk), nameof(Audit))]
    private void PutInDisk()
    {
        Disk = new SimulatedDisk(_random.Fork(_disks++ == 0 ? "disk" : $"disk {_disks}"))
        {
            Stopped = () => Process.Crash(),
        };
        Audit = new ReplicaAudit(Id, Disk, _cluster.Audit);
        _isDamaged = false;
    }

    private void Start()
    {
        SimulatedProcess process = Process;
        process.Replica = this;
        process.Crashed += RestartLater;
        SeededRandom random = _random.Fork(process.Name);
        var options = new RaftReplicaOptions { LoggerFactory = NullLoggerFactory.Instance };
        _cluster.Configure?.Invoke(options);
        options.TimeProvider = process.TimeProvider;
        options.DrawRandom = random.NextBytes;
        options.Replica = Id;
        options.Peers = _cluster.Members;
        options.AutoJoin = _autoJoin;
        options.Snapshots = _cluster.Snapshots;
        options.Observer = Audit;
        options.Applied = DrawWorkPerCommand(process.TimeProvider, random.Fork("applying"));
        options.AppliesOn = DrawApplierQueue(process.TimeProvider);
        if (options.AppliesOn is not null)
            options.BacklogBytes = 4 << 10; // So that a slow replica reaches it.
        if (_cluster.Mix.ShrinksWindows)
            options.Window = new CommandWindow(CommandWindow.LeastBytes << (3 * random.Fork("window").Next(3)));
        if (_cluster.Mix.TrimsLogs)
            DrawMemoryLimits(options, random.Fork("trim"));
        var disk = new DiskQueue(process.TimeProvider, DrawDiskLatency());
        var storage = new StorageOptions
        {
            SegmentBytes = _cluster.SegmentBytes,
            Random = random,
            Time = process.TimeProvider,
            Scheduler = disk,
            Background = random.Fork("background").Chance(BackgroundChance) ? new BackgroundQueue(disk) : null,
        };
        try
        {
            _running = RunningReplica.Begin(
                options, Disk, storage, _cluster.Network.Connect(Id, process.TimeProvider));
            _running.Failed.Register(() => OnFailed(_running.Ensemble.Failure));
            _cluster.Faults.Start(process, _cluster.Mix, replica: this);
        }
        catch (Exception failure) when (failure is StorageException or ProcessStoppedException)
        {
            OnFailed(failure);
        }
    }

    private Action<ClusterOrigin, Command> DrawWorkPerCommand(SimulatedTimeProvider time, SeededRandom random)
    {
        double share = random.Chance(0.5) ? random.NextDouble() : 0;
        return (origin, command) =>
        {
            _cluster.OnApplied(origin, command);
            if (share * _cluster.Mix.SlowestApplying is { Ticks: > 0 } work)
                time.Work(work);
        };
    }

    // A busy machine applies committed entries later than others do.
    private DiskQueue? DrawApplierQueue(SimulatedTimeProvider time)
    {
        if (_cluster.Mix.SlowMessage <= 0 || !_random.Chance(SlowDiskChance))
            return null;
        TimeSpan slowest = _random.NextTime(TimeSpan.Zero, SlowestDisk);
        return new DiskQueue(time, () => _random.NextTime(TimeSpan.Zero, slowest));
    }

    // The replica of a slow disk is always a little behind the others.
    private Func<TimeSpan> DrawDiskLatency()
    {
        TimeSpan lag = _random.Chance(SlowDiskChance) ? _random.NextTime(TimeSpan.Zero, SlowestDisk) : TimeSpan.Zero;
        return () => _cluster.DrawLatency(_random) + (_cluster.Mix.SlowMessage > 0 ? lag : TimeSpan.Zero)
            + (_cluster.Simulation.Elapsed < _slowUntil ? SlowSync : TimeSpan.Zero);
    }

    // Every other failure is a bug in the replica.
    private void OnFailed(Exception? failure)
    {
        if (failure is ProcessStoppedException or StorageException { Fault: StorageFault.Failed or StorageFault.Full }
            or InsufficientMemoryException
            || (_isDamaged && failure is StorageException { Fault: StorageFault.Damaged or StorageFault.Foreign })
            || (Disk == GivenUp && failure is StorageException { Fault: StorageFault.Removed }))
            Process.Crash();
        else
            _cluster.Simulation.Fail($"{Process} has failed: {failure}");
    }

    private void RestartLater()
    {
        _cluster.Network.Crash(Id, losesPower: Process.HasLostPower || _nextStart is { LosesPower: true });
        RestartAfter(_nextStart?.Downtime ?? _random.NextTime(TimeSpan.Zero, LongestDowntime));
    }

    private void RestartAfter(TimeSpan downtime)
    {
        SimulatedProcess crashed = Process;
        new DelayedWork(_cluster.Simulation.FaultClock, () => Restart(crashed)).Start(downtime);
    }

    private void Restart(SimulatedProcess crashed)
    {
        if (Process != crashed)
            return; // The end of the faults has started it earlier.
        bool losesPower = Process.HasLostPower || (_nextStart?.LosesPower ?? _random.Chance(0.5));
        if (losesPower && _isDamaged)
            Audit.Forgive();
        if (losesPower)
            Disk.CutPower();
        else
            Disk.Kill();
        (_nextStart, _downtimeAfterStop) = (null, null);
        Process = _cluster.Simulation.AddProcess(Process.TakeNextName(), Process);
        Start();
    }

    private static void DrawMemoryLimits(RaftReplicaOptions options, SeededRandom random)
    {
        options.Snapshots = options.Snapshots with
        {
            BytesPerTrim = random.Next(1, 8 << 10),
            RoomForMembersBytes = 1 << random.Next(12, 24),
        };
        options.UnwrittenBytes = 1 << random.Next(12);
    }
}
