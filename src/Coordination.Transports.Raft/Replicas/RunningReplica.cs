using Coordination.Ensemble;
using Coordination.Ensemble.Internal;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Backups;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Creates, connects and ends the parts of a replica.</summary>
internal sealed partial class RunningReplica : IAsyncDisposable
{
    // A replica may serve for one patience after its leader has confirmed it. The leader, perhaps an earlier one,
    // may itself have been confirmed one patience before. The rest is a margin.
    public const int TicksOfSilence = 2 * Standing.PatienceTicks + Standing.PatienceTicks / 2;

    // Together they are the 10 s for which the end of a replica is awaited.
    private static readonly TimeSpan LongestHandOver = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan LongestStop = TimeSpan.FromSeconds(6);

    private readonly RaftReplicaOptions _options;
    private readonly DataDirectory _directory;
    private readonly IPeers _peers;
    private readonly PeerSwitch _switch = new();
    private readonly ILogger _logger;
    private readonly IWorkScheduler _scheduler;
    private readonly FailureNotice _notice;
    private readonly Random _random;
    private readonly Exchanges _exchanges;
    private readonly SilentReplicas _silent;
    private readonly Lock _joining = new();
    private readonly Standing _standing;
    private readonly MemberCalls _calls;
    private ReplicaParts? _parts;
    private ZnodeTree? _tree; // The tree that the cluster begins with, until it is founded.
    private Roster? _roster;
    private Founding? _founding;
    private PeerDiscovery? _discovery;
    private WriteAheadLog? _log;
    private ITimer? _ticks;
    private Exception? _failure;
    private int _isDisposed;

    private RunningReplica(RaftReplicaOptions options, DataDirectory directory, IPeers peers, Random random)
    {
        (_options, _directory, _peers, _random) = (options, directory, peers, random);
        _logger = SteadyLogger.Apart<RaftReplica>(options.LoggerFactory);
        _scheduler = WorkScheduler.For(options.TimeProvider);
        _notice = new FailureNotice(options, directory.Storage.Locate(""));
        _calls = new MemberCalls(options, () => _founding is { IsApplicant: true }, _logger);
        Commands = new ReplicaLog(
            options.Replica, random.NextInt64(long.MaxValue / 2), options.TimeProvider, IsAlone, options.PendingBytes);

        // The replica has no tree before the cluster is founded.
        options.BeginsSuspended = true;
        Ensemble = new CoordinationEnsemble(new ZnodeTree(), Commands, options);
        Ensemble.ReplicaFigures = () => [new("raft_serving", IsServing ? 1 : 0), .. _parts?.Core.Figures() ?? []];
        _exchanges = new Exchanges(Ensemble, options.Replica, options.FeatureLevel, options.TimeProvider, Patience)
        {
            Applied = () => _parts?.Applier.AppliedPosition ?? default,
        };
        _silent = new SilentReplicas(options.TimeProvider, TicksOfSilence * options.Tick, _logger);
        if (!IsAlone)
            Ensemble.ExpectHeardElsewhere(TicksOfSilence * options.Tick);
        _standing = new Standing(Ensemble, _silent, IsAlone, options.EnforceQuota);
    }

    public CoordinationEnsemble Ensemble { get; }

    /// <inheritdoc cref="SnapshotTaker.IsHurried" />
    public bool IsSnapshotHurried => _parts is { Taker.IsHurried: true };

    public CancellationToken Failed => _notice.Failed;

    /// <summary>The members, as far as this replica knows them; null without a cluster.</summary>
    public Membership? Members => _roster?.Settled;

    /// <summary>Whether the replica takes writes, and its disk stores them.</summary>
    public bool IsServing => Ensemble.TakesWrites && _parts is { Watch.DiskHangs: false };

    /// <inheritdoc cref="RaftReplica.IsReady" />
    public bool IsReady => IsServing
        && Members is { IsJoint: false } members && members.TryFind(_options.Replica, out Member self)
        && self.Roles != MemberRoles.Joining;

    public ReplicaIdentity Identity => _directory.Identity;

    private ReplicaLog Commands { get; }

    private bool IsAlone => _options.Peers.Count == 0;

    private TimeSpan Patience => Standing.PatienceTicks * _options.Tick;

    /// <summary>Starts a replica from the data on the disk. It serves clients when that is applied.</summary>
    /// <remarks><paramref name="whenChecked"/> runs after the directory is read, before any member is heard.</remarks>
    public static RunningReplica Begin(
        RaftReplicaOptions options, IStorage disk, StorageOptions storage, IPeers peers, Action? whenChecked = null)
    {
        DataDirectory directory = DataDirectory.Open(disk, options.Replica, storage);
        RunningReplica? replica = null;
        NewestSnapshot? newest = null;
        try
        {
            newest = NewestSnapshot.Begin(directory, options.Snapshots, isAlone: options.Peers.Count == 0);
            if (options.RefuseDamagedSnapshot)
                SnapshotCheck.RequireOlderWhole(directory.Snapshots);
            replica = new RunningReplica(options, directory, peers, storage.Random);
            replica.Begin(newest, whenChecked);
            return replica;
        }
        catch
        {
            newest?.Cancel();
            replica?._log?.Dispose();
            replica?.Ensemble.Abandon();
            directory.Dispose();
            throw;
        }
    }

    /// <summary>Ends the start. Without a cluster, the replica serves clients when this returns.</summary>
    /// <exception cref="IOException">The replica has failed, and is disposed.</exception>
    public void EndStart()
    {
        if (IsAlone)
            _standing.Wait();
        if (_failure is not { } failure)
            return;
        WaitingThread.Wait(DisposeAsync); // Its parts may still write to the directory.
        throw new IOException(failure.Message, failure);
    }

    /// <inheritdoc cref="MemberCalls.ChangeAsync" />
    public ValueTask ChangeAsync(Member wanted, CancellationToken cancellationToken) =>
        _calls.ChangeAsync(wanted, cancellationToken);

    /// <summary>
    /// Hands the leadership over before this replica ends, so that nobody waits for an election. It tries for at most
    /// the time that an election takes.
    /// </summary>
    public async ValueTask HandOverAsync()
    {
        if (IsAlone || _isDisposed != 0 || _failure is not null || _parts is not { } parts)
            return;
        await TimeLimit.TryWaitAsync(
            _options.TimeProvider,
            Patience < LongestHandOver ? Patience : LongestHandOver,
            ended => parts.Core.Post(new CoreMessage(null, HandedOver: ended))).ConfigureAwait(false);
    }

    /// <summary>Ends the replica. If the disk or the logger hangs, it may return with the directory locked.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) != 0)
            return;
        TimeSpan afterClients = _options.ShutdownTimeout + TimeSpan.FromSeconds(1);
        TimeSpan limit = afterClients > LongestStop ? afterClients : LongestStop;
        if (await TimeLimit.TryRunAsync(_options.TimeProvider, limit, StopAsync).ConfigureAwait(false))
            return;
        await TimeLimit.LogAsync(_options.TimeProvider, () =>
            Log.StoppedLate(_logger, _directory.Storage.Locate(""), limit.TotalSeconds)).ConfigureAwait(false);
    }

    private async ValueTask StopAsync()
    {
        _calls.End(new ObjectDisposedException(nameof(RaftReplica)), isRemoved: false);
        _discovery?.Dispose();
        lock (_joining)
        {
            _founding?.Dispose();
            _ticks?.Dispose();
        }

        _peers.Close(); // A slow client may delay the next step for seconds, and without ticks a member cannot lead.
        await Ensemble.DisposeAsync().ConfigureAwait(false);
        if (_parts is { } parts)
            await parts.StopAsync().ConfigureAwait(false);
        _log?.Dispose();
        _directory.Dispose();
        await _peers.DisposeAsync().ConfigureAwait(false); // Late, as a link may wait for the application's code.
        if (_failure is not null)
            await _notice.WaitAsync().ConfigureAwait(false); // The process may end next.
    }

    private void Begin(NewestSnapshot? newest, Action? whenChecked)
    {
        ReplicaIdentity own = _directory.Identity;
        RecoveredLog? recovered = null;
        if (own.HasJoined)
            _log = newest?.OpenLog(out recovered) ?? WriteAheadLog.Open(_directory, out recovered);

        if (recovered is { Last.Index: > 0 })
        {
            FoundingTree.Forget(_directory.Storage);
            MakeParts(recovered, newest);
        }
        else
        {
            _tree = FoundingTree.Load(_directory.Storage);
        }

        whenChecked?.Invoke();
        Ensemble.BeginSeekingQuorum(election: Standing.TicksOfStart * _options.Tick);
        _peers.Start(_switch, () => _directory.Identity); // Last: a damaged directory throws before.
        _discovery = PeerDiscovery.Start(_options, _peers);
        if (_parts is not null)
            BeginParts(_parts);
        else if (IsAlone)
        {
            Membership founder =
                Founders.Of([new Member(own.ReplicaId, own.Incarnation, MemberRoles.Voter, "")], _tree);
            Join(Founders.ClusterOf(founder), founder);
        }
        else
        {
            lock (_joining) // It may found the cluster at once, which sets another target.
                _switch.Target = _founding = new Founding(_options, _peers, _discovery, own, _tree, Found, Fail);
        }
    }

    private void Found(Guid cluster, Membership members)
    {
        try
        {
            lock (_joining)
            {
                if (_isDisposed == 0)
                    Join(cluster, members);
            }
        }
        catch (Exception error)
        {
            Fail(error); // Called by a peer's connection, which could tell nobody.
        }
    }

    private void Join(Guid cluster, Membership members)
    {
        _founding?.Dispose();
        RecoveredLog recovered = Founders.Join(_directory, ref _log, cluster, members, _tree);
        (_tree, _founding) = (null, null); // Each holds a whole tree, and the parts load their own.
        BeginParts(MakeParts(recovered, told: members));
    }

    private ReplicaParts MakeParts(RecoveredLog recovered, NewestSnapshot? newest = null, Membership? told = null)
    {
        if (recovered.Warning is { } warning)
            Log.Torn(_logger, warning);
        RestoredTree restored = RestoredTree.Load(_directory, recovered, LeaveOut, newest, told);
        RaftCore core = FirstCore.Create(_options, _directory.Identity, restored, recovered, _random);
        _options.Observer?.OnStarted(core);
        _exchanges.Begin(restored.Header.Position.Index);
        CheckDirectory(core.Members, recovered, isNew: told is not null);
        var levels = new FeatureLevels(_options.Replica, _options.FeatureLevel);
        levels.Follow(core);
        Ensemble.Install(restored.Tree);

        TimeProvider time = _options.TimeProvider;
        SnapshotFiles files = _directory.Snapshots;
        IWorkScheduler disk = _directory.Options.Scheduler ?? _scheduler;
        var parts = new ReplicaParts { Peers = _peers, Observer = _options.Observer };
        parts.Taker = new SnapshotTaker(files, OnSnapshot, time, _logger, disk, Fail)
        {
            LastZxid = restored.Stored.Zxid,
        };
        parts.Sender = new SnapshotSender(files, parts, time, _logger, disk, Fail) { Tick = _options.Tick };
        parts.Receiver = new SnapshotReceiver(files, parts, time, _logger, disk, Fail);
        Action<StorageException> warn = shortage => Log.Short(_logger, shortage.Message);
        parts.Writer = new WriterActor(_log!, parts, warn, time, disk, Fail); // Not null: it was opened before.
        var snapshots = new Snapshots(Ensemble, files, parts, restored, _options.Snapshots, _random);
        var digests = new StateDigests(
            Ensemble, _options.Replica, IsAlone ? 0 : _options.Snapshots.EntriesPerDigest, _logger);
        parts.Applier = new ApplierActor(
            Ensemble, Commands, snapshots, _standing, digests, Tell, restored, _options.AppliesOn ?? _scheduler, Fail)
        {
            Backlog = new Backlog(_options.BacklogBytes),
            Told = _options.Applied,
            Behind = (leader, term, time) => Log.ClockBehind(_logger, leader, term, time.TotalMinutes),
        };
        _standing.OnTermApplied(restored.Header.Position.Term);
        _roster = new Roster(_directory.Identity, core, time);
        _roster.Recall([.. restored.EarlierMembers, restored.Header.Members], recovered.Entries);
        string address = _options.Peers.FirstOrDefault(peer => peer.Id == _options.Replica)?.Address ?? "";
        ILogger apart = SteadyLogger.AlwaysApart(_logger, _scheduler);
        var changes = new MemberChanges(_roster, address, TicksOfSilence, _scheduler, OnRemoved, apart)
        {
            Named = [.. _options.Peers.Select(peer => peer.Id)],
        };
        _calls.Begin(changes);
        if (!IsAlone)
            new Reconfigurer(_calls, _roster, Ensemble, time).Serve(_standing, _options.AllowReconfiguration);
        parts.Core = new CoreActor(
            core, parts, _exchanges, _roster, changes, levels, new DeferredWrites(_options.Window),
            _random.NextInt64(), time, _scheduler, Fail);
        parts.Watch = new ReplicaWatch(_roster, core, parts, Ensemble, apart);
        _standing.Changed = IsAlone ? null : parts.Watch.OnLed;
        _parts = parts;

        Commands.Core = parts.Core;
        ShowInEnsemble(parts);
        _switch.Target = new PeerInbox(parts, _silent, _roster, levels, _options.FixedPeers, OnRemoved, Fail);
        return parts;
    }

    private void ShowInEnsemble(ReplicaParts parts)
    {
        Ensemble.Members = () => Members is { } members ? ConfigText.Write(members) : default;
        Ensemble.IsOnlyMember = () => Members?.Members.Length == 1;
        Ensemble.Places = new StoragePlaces(
            _directory.Storage.Locate(SnapshotFiles.Directory),
            _directory.Storage.Locate(SegmentName.Directory),
            parts.Writer.Writes,
            () => parts.Taker.LastZxid);
    }

    private void LeaveOut(string fault)
    {
        if (_options.RefuseDamagedSnapshot)
            SnapshotCheck.Refuse(fault);
        Log.SnapshotLeftOut(_logger, fault);
    }

    private void CheckDirectory(Membership members, RecoveredLog recovered, bool isNew)
    {
        if (NamedPeers.Compare(_options, _directory, members) is { } others)
            Log.OtherPeers(_logger, others.Named, others.Members);
        if (_options.FindPeers is not null && members.Members.Length == 1 && !isNew)
            Log.OnlyMember(_logger, _options.Replica);
        if (members.Members.Length == 1 && members.Has(_options.Replica, _directory.Identity.Incarnation))
            NewestSnapshot.RefuseAhead(_directory.Snapshots, recovered);
    }

    private void BeginParts(ReplicaParts parts)
    {
        var tick = new CoreMessage(RaftInput.Tick.Instance);
        Lull? lull = IsAlone && _options.Snapshots.ShareInLull is not null
            ? new Lull(Ensemble.Counters, parts.OnLull) : null;
        TimeSpan interval = IsAlone ? Lull.Interval : _options.Tick;
        _ticks = _options.TimeProvider.CreateOwnTimer(
            OnTick, null, IsAlone ? interval : TimeSpan.Zero, interval, TickThread.Instance);
        if (IsAlone)
            parts.Core.Post(tick);

        void OnTick(object? state)
        {
            if (!IsAlone)
                parts.Core.PostUrgently(tick);
            parts.Watch.Look(interval);
            lull?.Look(parts.Watch.WaitsForDisk);
            if (_log?.Breakage is { } breakage) // Without writes, the writer would never notice it.
                _scheduler.PostApart(new ActionWorkItem(() => Fail(breakage))); // It waits for the ensemble.
        }
    }

    private void OnRemoved()
    {
        Fail(new StorageException(StorageFault.Removed,
            $"Replica {_options.Replica} was removed from its cluster. To have it join again, start it with an empty "
            + "directory and add it."));
    }

    private void Tell(PeerMessage.Digest digest) =>
        _parts?.Core.Post(new CoreMessage(null, Heard: digest, Peer: _options.Replica));

    private void OnSnapshot(SnapshotHeader header, long bytes)
    {
        _parts?.Writer.Post(new WriterMessage(null, header.Position));
        _parts?.Core.Post(new CoreMessage(new RaftInput.SnapshotReady(header.Position.Index, bytes)));
    }

    /// <summary>
    /// Ends the replica after the failure of any part, because the state of the disk and the tree is unknown. Another
    /// attempt would prove nothing (RAFT.md §4.5), and the process belongs to the application.
    /// </summary>
    private void Fail(Exception failure)
    {
        if (Interlocked.CompareExchange(ref _failure, failure, null) is not null)
            return;
        _ticks?.Dispose();
        _discovery?.Dispose();
        _switch.Target = null;
        _parts?.Stop();
        bool isRemoved = failure is StorageException { Fault: StorageFault.Removed };
        // The application may dispose the replica much later, and the others would wait for it until then. One that is
        // of another cluster stays connected: that shows the others which replicas are wrong.
        if (isRemoved)
            _peers.StopListening();
        else if (failure is not StorageException { Fault: StorageFault.Foreign })
            _peers.Close();
        Ensemble.Fail(failure);
        _calls.End(failure, isRemoved); // Here, so that a removal ends when no client is served.
        _standing.Release();
        _notice.Give(failure);
    }
}
