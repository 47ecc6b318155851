using System.Runtime.InteropServices;
using Coordination.Ensemble;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Requests;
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

    private readonly DecodedCommands _decoded = new(restored.Origin, areReplayed: false)
    {
        TimeMs = PlantedBugs.IsOn(PlantedBugs.ForgetsTime) ? 0 : restored.Tree.LastTimeMs,
    };

    private readonly List<ApplierMessage.Synced> _syncs = [];
    private bool _isOvertaken;

    /// <summary>The entries that wait for this actor.</summary>
    public required Backlog Backlog { get; init; }

    public OvertakenCommands Overtaken { get; } = new();

    /// <summary>See <see cref="RaftReplicaOptions.Applied"/>.</summary>
    public Action<ClusterOrigin, Command>? Told { get; init; }

    /// <summary>
    /// Warns that the clock of a leader is far behind the time of the tree. Called once per term, with its leader.
    /// </summary>
    public Action<string, long, TimeSpan> Behind
    {
        init => _decoded.Behind = (term, lag) =>
            value(standing.LeaderIn(term) is > 0 and var id ? $"replica {id}" : "a replica", term, lag);
    }

    /// <summary>The beginning of the cluster, from which the zxids of entries follow.</summary>
    public ClusterOrigin Origin { get; } = restored.Origin;

    /// <summary>The index of the last applied entry.</summary>
    public long Applied => snapshots.Applied.Index;

    /// <summary>The last applied entry. Another thread may see an index and a term of different moments.</summary>
    public LogPosition AppliedPosition => snapshots.Applied;

    protected override bool MayBlock => Overtaken.LatestSnapshot > Applied;

    /// <summary>Continues from a snapshot on the disk. Only the core's thread may call this.</summary>
    public void GoOnFrom(LogPosition snapshot)
    {
        Overtaken.Begin(snapshot.Index);
        Post(new ApplierMessage.Install(snapshot));
    }

    /// <summary>Takes committed entries. Only the core's thread may call this.</summary>
    public void Take(CommittedRun run) => Post(new ApplierMessage.Committed(run, Backlog.Add(run)));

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
                if (committed.Run.Length > room)
                {
                    On(new ApplierMessage.Committed(committed.Run[..room], Bytes: 0));
                    messages[i] = committed with { Run = committed.Run[room..] };
                    PutBack(CollectionsMarshal.AsSpan(messages)[i..]);
                    return;
                }

                room -= committed.Run.Length;
            }

            On(messages[i]);
        }
    }

    private void On(ApplierMessage message)
    {
        switch (message)
        {
            case ApplierMessage.Committed committed:
                if (!_isOvertaken) // Otherwise the run has no command for which a client waits.
                    Apply(committed.Run);
                Backlog.Remove(committed.Bytes);
                break;
            case ApplierMessage.Dropped dropped:
                log.Leave(dropped.Commands, dropped.Bytes);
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

    private void Apply(CommittedRun run)
    {
        while (run.Length > 0)
        {
            ReadOnlySpan<Entry> entries = run.Entries.Span;
            int count = DecodingBatch.Count(entries, Math.Min(MostAtOnce, digests.CountToNext(entries)));
            ApplyAtOnce(run[..count]);
            if (digests.TryTake(entries[count - 1].Index, out PeerMessage.Digest? digest) && standing.HasCaughtUp)
                tell(digest);
            run = run[count..];
        }
    }

    private void ApplyAtOnce(CommittedRun run)
    {
        ActorThread.HandOn(); // A digest or a tick may have woken the core, and a command may take long.
        ReadOnlySpan<Entry> entries = run.Entries.Span;
        ReadOnlySpan<Proposed> own = run.Own.Span;
        foreach (ref readonly Entry entry in entries)
        {
            if (entry.Kind == EntryKind.Digest)
                digests.Compare(entry, snapshots.Members);
        }

        _decoded.Add(entries, own); // Commands of this replica's clients too, so that all replicas apply the same.
        foreach (ref readonly LoggedCommand logged in _decoded.All)
            Notice(logged);

        ensemble.Apply(_decoded.All);
        ActorThread.HandOn(); // Answers bring new requests, and the core must not wait for the rest of this work.
        _decoded.Clear();
        Leave(own);
        standing.OnTermApplied(entries[^1].Term);
        snapshots.OnApplied(entries);
        EndSyncs();
    }

    private void Notice(in LoggedCommand logged)
    {
        IRequest body = logged.Command.Body;
        Told?.Invoke(Origin, logged.Command with { Body = ReusedSet.Detach(body) });
        if (body is AttachSessionRequest attach)
            standing.OnAttached(attach.Replica);
        else if (body is CreateSessionRequest create)
            standing.OnAttached(create.Replica);
    }

    private void Leave(ReadOnlySpan<Proposed> own)
    {
        (int commands, long bytes) = (0, 0);
        foreach (ref readonly Proposed command in own)
            (commands, bytes) = (commands + (command.Payload.IsEmpty ? 0 : 1), bytes + command.Payload.Length);
        log.Leave(commands, bytes);
    }

    /// <summary>
    /// Continues from a snapshot. It may contain commands for which clients of this replica wait, but no answers. So
    /// these clients are disconnected, and clients of this library ask again. If the log has already deleted the
    /// snapshot, it has a later one from the leader. That one is on its way here, and has all earlier entries too.
    /// </summary>
    private void Install(LogPosition position)
    {
        ActorThread.HandOn();
        RestoredTree restored;
        try
        {
            restored = snapshots.Load(position);
            _isOvertaken = false;
        }
        catch (StorageException) when (position.Index < Overtaken.LatestSnapshot)
        {
            _isOvertaken = true;
            return;
        }

        _decoded.TimeMs = restored.Tree.LastTimeMs;
        ensemble.Install(restored.Tree, disconnected: () => Overtaken.End(position.Index, log.LastNumber));
        snapshots.OnInstalled(restored.Header);
        standing.OnInstalled();
        standing.OnTermApplied(position.Term);
        EndSyncs();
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
