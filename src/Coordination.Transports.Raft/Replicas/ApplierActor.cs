using System.Runtime.InteropServices;
using Coordination.Ensemble;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Commands;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Applies committed entries to the ensemble, in order. The ensemble then answers the clients that wait for them. Only
/// this actor changes the tree.
/// </summary>
internal sealed class ApplierActor(
    CoordinationEnsemble ensemble,
    ReplicaLog log,
    Snapshots snapshots,
    Standing standing,
    StateDigests digests,
    Action<PeerMessage.Digest> tell,
    RestoredTree restored,
    IWorkScheduler scheduler,
    Action<Exception> fail) : Actor<ApplierMessage>(scheduler, fail)
{
    // The greatest number of entries applied at once. A start may apply a long log, and its commands must not all be
    // in memory together.
    private const int MostAtOnce = 1_024;

    // A command that had to wait for a quorum has an old time too, and needs no warning.
    private const long MostBehindMs = 10 * 60_000;

    private readonly Queue<Proposed> _awaited = []; // They are committed in this order: see OwnCommands.
    private readonly CallerCodec _callers = new();
    private readonly List<LoggedCommand> _batch = [];
    private readonly List<ApplierMessage.Synced> _syncs = [];
    private long _behindTerm;
    private long _timeMs = PlantedBugs.IsOn(PlantedBugs.ForgetsTime) ? 0 : restored.Tree.LastTimeMs;
    private long _latestInstall;
    private bool _isOvertaken;

    /// <summary>The entries that wait for this actor.</summary>
    public required Backlog Backlog { get; init; }

    /// <summary>See <see cref="RaftReplicaOptions.Applied"/>.</summary>
    public Action<ClusterOrigin, Command>? Told { get; init; }

    /// <summary>
    /// Warns that the clock of a leader is far behind the time of the tree. Called once per term, with its leader.
    /// </summary>
    public Action<string, long, TimeSpan>? Behind { get; init; }

    /// <summary>The beginning of the cluster, from which the zxids of entries follow.</summary>
    public ClusterOrigin Origin { get; } = restored.Origin;

    /// <summary>The index of the last applied entry.</summary>
    public long Applied => snapshots.Applied.Index;

    /// <summary>The last applied entry. Another thread may see an index and a term of different moments.</summary>
    public LogPosition AppliedPosition => snapshots.Applied;

    protected override bool MayBlock => Volatile.Read(ref _latestInstall) > Applied;

    /// <summary>
    /// Disconnects all clients at once, and continues from a snapshot on the disk. Only one thread may call this.
    /// </summary>
    /// <returns>A number that no command of these clients exceeds.</returns>
    public long GoOnFrom(LogPosition snapshot)
    {
        ActorThread.HandOn(); // The ensemble may be busy.
        ensemble.Disconnect();
        long last = log.LastNumber;
        Volatile.Write(ref _latestInstall, snapshot.Index);
        Post(new ApplierMessage.Install(snapshot));
        return last;
    }

    /// <summary>Takes committed entries. Only the core's thread may call this.</summary>
    public void Take(ReadOnlyMemory<Entry> entries) =>
        Post(new ApplierMessage.Committed(entries, Backlog.Add(entries.Span)));

    /// <summary>Notes a new role of the core. Only the core's thread may call this.</summary>
    public void Follow(ApplierMessage.Led led)
    {
        standing.Announce(led);
        Post(led);
    }

    protected override void On(List<ApplierMessage> messages)
    {
        // The clients of a request thread wait for one exclusion at most, as they do if another thread applies.
        int room = RequestThread.Current is null ? int.MaxValue : CoordinationEnsemble.LargestBatch;
        for (int i = 0; i < messages.Count; i++)
        {
            if (messages[i] is ApplierMessage.Committed committed)
            {
                if (committed.Entries.Length > room)
                {
                    On(new ApplierMessage.Committed(committed.Entries[..room], Bytes: 0));
                    messages[i] = committed with { Entries = committed.Entries[room..] };
                    PutBack(CollectionsMarshal.AsSpan(messages)[i..]);
                    return;
                }

                room -= committed.Entries.Length;
            }

            On(messages[i]);
        }
    }

    private void On(ApplierMessage message)
    {
        switch (message)
        {
            case ApplierMessage.Committed committed:
                if (!_isOvertaken)
                    Apply(committed.Entries.Span);
                Backlog.Remove(committed.Bytes);
                break;
            case ApplierMessage.Awaited awaited:
                foreach (Proposed command in awaited.Commands)
                    _awaited.Enqueue(command);
                break;
            case ApplierMessage.Abandoned abandoned:
                Forget(abandoned.Numbers);
                break;
            case ApplierMessage.Dropped dropped:
                log.Leave(1, dropped.Bytes);
                break;
            case ApplierMessage.Synced synced:
                if (!TryEnd(synced))
                    _syncs.Add(synced);
                break;
            case ApplierMessage.Led led:
                log.Leads = led.Role == RaftRole.Leader;
                standing.OnLed(led);
                break;
            case ApplierMessage.Tick:
                standing.OnTick();
                break;
            case ApplierMessage.TakeSnapshot:
                snapshots.TakeAtOnce();
                break;
            case ApplierMessage.SnapshotMayBeDue:
                snapshots.TakeIfDue();
                break;
            case ApplierMessage.Install install:
                Install(install.Position);
                break;
        }
    }

    private void Apply(ReadOnlySpan<Entry> entries)
    {
        while (!entries.IsEmpty)
        {
            ReadOnlySpan<Entry> next =
                entries[..DecodingBatch.Count(entries, Math.Min(MostAtOnce, digests.CountToNext(entries)))];
            ApplyAtOnce(next);
            if (digests.TryTake(next[^1].Index, out PeerMessage.Digest? digest) && standing.HasCaughtUp)
                tell(digest);
            entries = entries[next.Length..];
        }
    }

    private void ApplyAtOnce(ReadOnlySpan<Entry> entries)
    {
        long bytes = 0;
        int own = 0;
        foreach (ref readonly Entry entry in entries)
        {
            if (entry.Kind == EntryKind.Digest)
                digests.Compare(entry, snapshots.Members);
            if (entry.Kind != EntryKind.Command)
                continue;
            LoggedCommand command = Read(entry, out bool isOwn);
            _batch.Add(command);
            Told?.Invoke(Origin, command.Command);
            if (command.Command.Body is AttachSessionRequest attach)
                standing.OnAttached(attach.Replica);
            else if (command.Command.Body is CreateSessionRequest create)
                standing.OnAttached(create.Replica);
            if (isOwn)
                (own, bytes) = (own + 1, bytes + entry.Payload.Length);
        }

        ensemble.Apply(CollectionsMarshal.AsSpan(_batch));
        ActorThread.HandOn(); // Answers bring new requests, and the core must not wait for the rest of this work.
        _batch.Clear();
        log.Leave(own, bytes);
        standing.OnTermApplied(entries[^1].Term);
        snapshots.OnApplied(entries);
        EndSyncs();
    }

    /// <summary>
    /// Returns the command of an entry with its zxid. The commands of this replica's own clients are decoded too, so
    /// all replicas apply the same.
    /// </summary>
    private LoggedCommand Read(in Entry entry, out bool isOwn)
    {
        Command command = CommandEntry.Read(entry, _callers, out EntryOrigin origin);
        if (_timeMs - command.TimeMs > MostBehindMs && _behindTerm != entry.Term)
        {
            _behindTerm = entry.Term;
            string leader = standing.LeaderIn(entry.Term) is > 0 and var id ? $"replica {id}" : "a replica";
            Behind?.Invoke(leader, entry.Term, TimeSpan.FromMilliseconds(_timeMs - command.TimeMs));
        }

        isOwn = origin.Replica == log.Replica && _awaited.TryPeek(out Proposed next) && next.Number == origin.Number;
        return new LoggedCommand(
            CommandEntry.Stamp(command, entry.Index, Origin, ref _timeMs),
            isOwn ? _awaited.Dequeue().Origin : null);
    }

    /// <summary>
    /// Continues from a snapshot. It may contain commands for which clients of this replica wait, but no answers. So
    /// these clients are disconnected, and clients of this library ask again. If the log has already deleted the
    /// snapshot, it has a later one from the leader. That one is on its way here, and has all earlier entries too.
    /// </summary>
    private void Install(LogPosition position)
    {
        RestoredTree restored;
        try
        {
            restored = snapshots.Load(position);
            _isOvertaken = false;
        }
        catch (StorageException) when (position.Index < Volatile.Read(ref _latestInstall))
        {
            _isOvertaken = true;
            return;
        }

        foreach (Proposed command in _awaited)
            log.Leave(1, command.Payload.Length);
        _awaited.Clear();
        _timeMs = restored.Tree.LastTimeMs;
        ensemble.Install(restored.Tree);
        snapshots.OnInstalled(restored.Header);
        standing.OnInstalled();
        standing.OnTermApplied(position.Term);
        EndSyncs();
    }

    private void Forget(HashSet<long> abandoned)
    {
        for (int left = _awaited.Count; left > 0; left--)
        {
            Proposed command = _awaited.Dequeue();
            if (abandoned.Contains(command.Number))
                log.Leave(1, command.Payload.Length);
            else
                _awaited.Enqueue(command);
        }
    }

    private void EndSyncs()
    {
        if (_syncs.Count > 0)
            _syncs.RemoveAll(TryEnd);
    }

    private bool TryEnd(ApplierMessage.Synced sync)
    {
        if (sync.Index > Applied)
            return false;
        ensemble.CompleteSync(sync.Origin!); // Not null: a sync has an origin.
        return true;
    }
}
