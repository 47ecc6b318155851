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

/// <summary>The life of a replica: its start, the joining of its cluster, its ticks, and its end or failure.</summary>
internal sealed partial class RunningReplica : IAsyncDisposable
{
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
    private readonly ReplicaFront _front;
    private readonly Lock _joining = new();
    private ZnodeTree? _tree; // The tree that the cluster begins with, until it is founded.
    private Founding? _founding;
    private PeerDiscovery? _discovery;
    private WriteAheadLog? _log;
    private ITimer? _ticks;
    private Exception? _failure;
    private int _isDisposed;

    private RunningReplica(RaftReplicaOptions options, DataDirectory directory, IPeers peers)
    {
        (_options, _directory, _peers) = (options, directory, peers);
        _logger = SteadyLogger.Apart<RaftReplica>(options.LoggerFactory);
        _scheduler = WorkScheduler.For(options.TimeProvider);
        _notice = new FailureNotice(options, directory.Storage.Locate(""));
        _front = new ReplicaFront(options, directory.Options.Random, () => _founding is { IsApplicant: true }, _logger);
    }

    public CoordinationEnsemble Ensemble => _front.Ensemble;

    /// <inheritdoc cref="SnapshotTaker.IsHurried" />
    public bool IsSnapshotHurried => Parts is { Taker.IsHurried: true };

    public CancellationToken Failed => _notice.Failed;

    /// <summary>The members, as far as this replica knows them; null without a cluster.</summary>
    public Membership? Members => Parts?.Roster.Settled;

    /// <inheritdoc cref="ReplicaFront.IsServing" />
    public bool IsServing => _front.IsServing;

    /// <inheritdoc cref="ReplicaLog.HasPending" />
    public bool HasPendingCommands => _front.Commands.HasPending;

    /// <inheritdoc cref="RaftReplica.IsReady" />
    public bool IsReady => IsServing
        && Members is { IsJoint: false } members && members.TryFind(_options.Replica, out Member self)
        && self.Roles != MemberRoles.Joining;

    public ReplicaIdentity Identity => _directory.Identity;

    private ReplicaParts? Parts => _front.Parts;

    private bool IsAlone => _front.IsAlone;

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
            replica = new RunningReplica(options, directory, peers);
            newest?.DelayCheck();
            if (options.RefuseDamagedSnapshot)
                SnapshotCheck.RequireOlderWhole(directory.Snapshots);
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
            _front.Standing.Wait();
        if (_failure is not { } failure)
            return;
        WaitingThread.Wait(DisposeAsync); // Its parts may still write to the directory.
        throw new IOException(failure.Message, failure);
    }

    /// <inheritdoc cref="MemberCalls.ChangeAsync" />
    public ValueTask ChangeAsync(Member wanted, CancellationToken cancellationToken) =>
        _front.Calls.ChangeAsync(wanted, cancellationToken);

    /// <summary>
    /// Hands the leadership over before this replica ends, so that nobody waits for an election. It tries for at most
    /// the time that an election takes.
    /// </summary>
    public async ValueTask HandOverAsync()
    {
        if (IsAlone || _isDisposed != 0 || _failure is not null || Parts is not { } parts)
            return;
        await TimeLimit.TryWaitAsync(
            _options.TimeProvider,
            _front.Patience < LongestHandOver ? _front.Patience : LongestHandOver,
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
        _front.Calls.End(new ObjectDisposedException(nameof(RaftReplica)), isRemoved: false);
        _discovery?.Dispose();
        lock (_joining)
        {
            _founding?.Dispose();
            _ticks?.Dispose();
        }

        _peers.Close(); // A slow client may delay the next step for seconds, and without ticks a member cannot lead.
        await Ensemble.DisposeAsync().ConfigureAwait(false);
        if (Parts is { } parts)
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
            MakeParts(recovered, newest);
            FoundingTree.Forget(_directory.Storage); // Only now: the first snapshot may have been damaged.
        }
        else
        {
            _tree = FoundingTree.Load(_directory.Storage);
        }

        whenChecked?.Invoke();
        Ensemble.BeginSeekingQuorum(election: Standing.TicksOfStart * _options.Tick);
        _peers.Start(_switch, () => _directory.Identity); // Last: a damaged directory throws before.
        _discovery = PeerDiscovery.Start(_options, _peers);
        if (Parts is not null)
            BeginParts(Parts);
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
        using IDisposable watch = StartWatch.Begin(_options);
        _founding?.Dispose();
        RecoveredLog recovered = Founders.Join(_directory, ref _log, cluster, members, _tree);
        (_tree, _founding) = (null, null); // Each holds a whole tree, and the parts load their own.
        BeginParts(MakeParts(recovered, told: members));
    }

    private ReplicaParts MakeParts(RecoveredLog recovered, NewestSnapshot? newest = null, Membership? told = null)
    {
        ReplicaParts parts = new PartsAssembly(_options, _directory, _peers, _front, _logger, Fail)
            .Make(_log!, recovered, newest, told); // Not null: it was opened before.
        _switch.Target = parts.Inbox;
        return parts;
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
        Parts?.Stop();
        bool isRemoved = failure is StorageException { Fault: StorageFault.Removed };
        // The application may dispose the replica much later, and the others would wait for it until then. One that is
        // of another cluster stays connected: that shows the others which replicas are wrong.
        if (isRemoved)
            _peers.StopListening();
        else if (failure is not StorageException { Fault: StorageFault.Foreign })
            _peers.Close();
        Ensemble.Fail(failure);
        _front.Calls.End(failure, isRemoved); // Here, so that a removal ends when no client is served.
        _front.Standing.Release();
        _notice.Give(failure);
    }
}
