using System.Runtime.InteropServices;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Transports.Raft.Internal;
using Coordination.Transports.Raft.Peers;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Passes all waiting messages to the core as one batch, and the core's outputs to the other parts of the replica. So
/// everything that arrives while the disk is busy becomes the next batch.
/// </summary>
/// <param name="core">The core.</param>
/// <param name="parts">The parts that receive the core's outputs.</param>
/// <param name="exchanges">Proves that this replica may serve clients.</param>
/// <param name="roster">The members, for all threads of the replica.</param>
/// <param name="changes">The requested changes of members.</param>
/// <param name="levels">The feature levels of the members.</param>
/// <param name="deferred">The writes that wait for room among the uncommitted commands.</param>
/// <param name="run">A random number of this start.</param>
/// <param name="time">The clock.</param>
/// <param name="scheduler">The scheduler that runs the actor.</param>
/// <param name="fail">Called if the actor throws an exception.</param>
internal sealed class CoreActor(
    RaftCore core,
    ReplicaParts parts,
    Exchanges exchanges,
    Roster roster,
    MemberChanges changes,
    FeatureLevels levels,
    DeferredWrites deferred,
    long run,
    TimeProvider time,
    IWorkScheduler scheduler,
    Action<Exception> fail) : Actor<CoreMessage>(scheduler, fail)
{
    // This replica's answers and pings wait behind these bytes. If they wait for an election time-out, the leader
    // takes the replica for lost.
    private const long MostBytesHandedOn = 2 << 20;

    private readonly OwnCommands _own = new();
    private readonly ForwardedCommands _forwarded = new();
    private readonly HandOver _handOver = new(core);
    private readonly SnapshotNotices _notices = new(core, parts, exchanges, roster.Self.ReplicaId, time);
    private readonly PendingSyncs _syncs = new(core, parts);
    private readonly byte _self = roster.Self.ReplicaId;
    private long _begunTerm = core.Committed.Term;
    private int _attempt;
    private int _part;
    private int _ticksSinceCommit;
    private bool _hasTicked;
    private long _lastAdded;

    /// <summary>
    /// The values for <c>mntr</c>. They are read while the core works, so they may be of different moments.
    /// </summary>
    public IEnumerable<KeyValuePair<string, long>> Figures() =>
    [
        new("raft_term", core.Term), new("raft_leader", core.Leader),
        new("raft_commit", core.Commit), new("raft_stable", core.Stable),
        new("raft_applied", parts.Applier.Applied), new("raft_feature_level", FeatureLevels.LevelOf(core.Members)),
        new("quorum_size", core.Members.Voters.Length),
        .. core.Role == RaftRole.Leader ? exchanges.Figures(core, _syncs.Count) : [],
    ];

    public CommitStall Stall { get; } = new(core);

    protected override bool IsBrief => true;

    protected override bool MayBlock => false;

    protected override void On(List<CoreMessage> messages)
    {
        foreach (ref readonly CoreMessage message in CollectionsMarshal.AsSpan(messages))
        {
            if (message.Input is { } input)
                Step(input);
            else if (message.Heard is { } heard)
                Hear(message.Peer, heard);
            else if (message.IsConnected)
                OnConnected(message.Peer);
            else if (message.HandedOver is { } ended)
                _handOver.Begin(ended);
            else if (message.Wanted.Payload.IsEmpty)
                _syncs.Add(message.Wanted.Number, message.Wanted.Origin);
            else if (!deferred.TryDefer(message.Wanted, _own.Bytes))
                Add(message.Wanted);
        }

        _handOver.Continue();
        HandOn();
        TakeOutputs();

        // A commit may have settled the earlier terms, or made room, so more commands can be handed on.
        HandOn();
        _syncs.Repeat();
        TakeOutputs();
        changes.Follow(core);
        levels.Follow(core); // A replica that is alone has no ticks.
        if (_hasTicked)
            ForgetAbandoned(); // These commands wait for a leader, or for room on the way to it.
        _hasTicked = false;
    }

    private void Step(RaftInput input)
    {
        if (parts.Applier.Backlog.Refuses(input))
            return;
        if (input is RaftInput.Tick && _hasTicked)
            return; // Ticks have piled up while this thread stood still. No answer could come between them.
        if (input is RaftInput.PeerUnreachable lost)
            Lose(lost.Peer);
        try
        {
            core.Step(input is RaftInput.SnapshotReady ready ? ready with { Awaited = _notices.Awaited } : input);
        }
        catch (RaftInvariantException)
        {
            MembersEntry.RequireKnown(input);
            throw;
        }

        if (input is RaftInput.Tick)
            Tick();
        else if (input is RaftInput.SnapshotReady)
            parts.Applier.Post(ApplierMessage.SnapshotMayBeDue.Instance);
    }

    private void Lose(byte peer)
    {
        levels.Forget(peer); // It may come back with an older version.
        _notices.OnUnreachable(peer);
        parts.Sender.Offer(new SnapshotSenderMessage.Lost(peer), SnapshotSender.MostWaitingLosses);
        if (peer == core.Leader)
            BeginAgain(); // The core forgets its leader here. It may soon hear the same one again.
    }

    // After a lost part the leader ignores all later ones, even if the commands of that part are committed by now.
    private void OnConnected(byte peer)
    {
        if (peer == core.Leader && _part != 0)
            BeginAgain();
    }

    private void Tick()
    {
        _hasTicked = true;
        Stall.Tick(_own.HasHandedOn);
        parts.Links.Tick(core, _self, parts.Peers);
        exchanges.Ask(core, parts.Peers);
        levels.Tick();
        levels.Raise(core);
        while (changes.TakeNew() is { } change)
            _syncs.Add(change);
        changes.Tick(core, parts.Peers);
        parts.Applier.Post(ApplierMessage.Tick.Instance);
        parts.CheckTransfers();
        _notices.Tick();
        if (_own.HasHandedOn && ++_ticksSinceCommit > Standing.PatienceTicks)
            BeginAgain();
    }

    /// <summary>
    /// Starts again with the oldest uncommitted command, because messages to the leader may have been lost. The leader
    /// ignores commands that it has.
    /// </summary>
    private void BeginAgain()
    {
        _ticksSinceCommit = 0;
        if (core.Leader == _self)
            return;
        _own.Repeat();
        (_attempt, _part) = (_attempt + 1, 0);
        ForgetAbandoned();
    }

    private void Add(in Proposed wanted)
    {
        if (parts.Applier.Overtaken.Has(wanted.Number) || wanted.IsAbandoned)
        {
            Drop(wanted);
            return;
        }

        // A deferred write may have been overtaken. But a leader recognizes a repeated command by the rising numbers.
        Proposed command = wanted.Number > _lastAdded || PlantedBugs.IsOn(PlantedReplicaBugs.KeepsOvertakenNumber)
            ? wanted : wanted.Renumber(_self, _lastAdded + 1);
        _lastAdded = command.Number;
        _own.Add(command);
    }

    private void Drop(Proposed command) => parts.Applier.Post(new ApplierMessage.Dropped(1, command.Payload.Length));

    private void Hear(byte peer, PeerMessage message)
    {
        switch (message)
        {
            case PeerMessage.Commands commands:
                Take(peer, commands);
                break;
            case PeerMessage.Change own when own.Wanted.Id == peer && !core.Members.Has(peer, own.Wanted.Incarnation):
                changes.Admit(core, own);
                break;
            case PeerMessage.Change { Basis: PeerMessage.Change.AnyVersion } move when move.Wanted.Id == peer:
                changes.Ask(core, parts.Peers, move); // The member may not know the leader, which cannot reach it.
                break;
            case PeerMessage.Change change:
                changes.Take(core, change);
                break;
            case PeerMessage.Digest digest when core.Role == RaftRole.Leader:
                core.Step(new RaftInput.Propose(new[] { new Proposal(0, EntryKind.Digest, digest.Payload) }));
                break;
            case PeerMessage.Digest digest when peer == _self && core.Leader != 0:
                parts.Peers.Send(core.Leader, digest);
                break;
            case PeerMessage.SnapshotNotice notice:
                _notices.OnNotice(peer, notice);
                break;
            case PeerMessage.Ping ping:
                _notices.OnPing(peer, ping);
                levels.OnSaid(peer, ping.Level);
                changes.Lost.OnHeard(peer);
                if (exchanges.MayAnswer(core, peer, ping))
                    parts.Peers.Send(peer, new PeerMessage.Pong(ping.Term, ping.SentAt, core.Commit));
                if (exchanges.TryYieldTo(core, peer, ping))
                    core.Step(new RaftInput.TransferLeadership(peer));
                break;
            case PeerMessage.Pong pong when pong.Term == core.Term:
                exchanges.OnAnswer(core, peer, pong);
                break;
        }
    }

    private void Take(byte peer, PeerMessage.Commands forwarded)
    {
        if (core.Role != RaftRole.Leader || core.Term != forwarded.Term || Stall.IsLong)
            return; // The sender will find the leader, and start again there. After a stall it does so here.
        ReadOnlyMemory<Proposal> commands = _forwarded.Take(peer, forwarded);
        CommandEntry.SetTime(commands.Span, time.GetUtcNow().ToUnixTimeMilliseconds());
        if (!commands.IsEmpty)
            core.Step(new RaftInput.Propose(commands));
    }

    /// <summary>
    /// Hands the commands of this replica's clients to the leader, once all earlier terms are settled here.
    /// </summary>
    private void HandOn()
    {
        while (deferred.TryTake(_own.Bytes, out Proposed write))
        {
            write.TryAbandon();
            Add(write);
        }

        if (core.Leader == 0 || core.Term != _begunTerm)
            return;
        long most = core.Leader == _self ? long.MaxValue : MostBytesHandedOn;
        for (ReadOnlyMemory<Proposal> next; !(next = _own.Take(deferred.Window.MessageBytes, most)).IsEmpty;)
        {
            if (core.Leader == _self)
                core.Step(new RaftInput.Propose(next));
            else
                parts.Peers.Send(core.Leader, new PeerMessage.Commands(core.Term, run, _attempt, _part++, next));
        }
    }

    private void TakeOutputs()
    {
        _notices.TellUnknownLeader();
        while (core.TryTake(out RaftOutput? output))
            Route(output);
    }

    private void Route(RaftOutput output)
    {
        parts.Observer?.OnOutput(output);
        switch (output)
        {
            case RaftOutput.Append append:
                parts.Writer.Post(new WriterMessage(append, null));
                break;
            case RaftOutput.Send send:
                parts.Peers.Send(send.Peer, new PeerMessage.Core(send.Message));
                break;
            case RaftOutput.Apply apply:
                parts.Applier.Take(new CommittedRun(apply.Entries, Settle(apply.Entries.Span)));
                break;
            case RaftOutput.ReadReady ready:
                _syncs.OnReady(ready);
                break;
            case RaftOutput.ReadFailed failed:
                _syncs.OnFailed(failed);
                break;
            case RaftOutput.RoleChanged changed:
                exchanges.Forget();
                parts.Applier.Follow(new ApplierMessage.Led(changed.Role, changed.Term, changed.Leader));
                break;
            case RaftOutput.InstallSnapshot install:
                Install(install.Position);
                break;
            case RaftOutput.MembersChanged changed:
                parts.Peers.Connect(changed.Members);
                levels.Follow(core);
                break;
            case RaftOutput.SendSnapshot send when !Stall.EndangersSessions && _notices.IsSentByAnother(send):
                Post(new CoreMessage(new RaftInput.SnapshotSent(send.Peer))); // The core asks again after a heartbeat.
                break;
            case RaftOutput.SendSnapshot send when send.Term == core.Term: // The commit index must be of that term.
                parts.Sender.Post(new SnapshotSenderMessage.Begin(send.Peer, send.Term, send.LogStart, core.Commit));
                break;
        }
    }

    /// <summary>Drops all commands of this replica's clients: see <see cref="OvertakenCommands"/>.</summary>
    private void Install(LogPosition snapshot)
    {
        parts.Applier.Post(_own.DropAll());
        Begin(snapshot.Term);
        exchanges.OnInstalled(snapshot.Index);
        parts.Applier.GoOnFrom(snapshot);
    }

    /// <summary>
    /// Notes that an entry of a term is committed. Commands that an earlier leader got, and that are not committed yet,
    /// can then never be committed.
    /// </summary>
    private void Begin(long term)
    {
        if (term == _begunTerm)
            return;
        _begunTerm = term;
        levels.Raise(core); // A replica without a cluster gets only one tick.
        _own.TakeBackAll();
        (_attempt, _part) = (_attempt + 1, 0);
        ForgetAbandoned();
    }

    private void ForgetAbandoned()
    {
        deferred.RemoveAbandoned(Drop);
        if (_own.DropAbandoned() is { Commands: > 0 } abandoned)
            parts.Applier.Post(abandoned);
    }

    /// <summary>Notes committed entries. Returns their <see cref="CommittedRun.Own"/>.</summary>
    private Proposed[]? Settle(ReadOnlySpan<Entry> entries)
    {
        // The core gives at most 2,048 entries at a time, so the array has less than 85,000 bytes. The garbage
        // collector puts a larger one into the oldest generation, which keeps the commands long after their end.
        Proposed[]? own = null;
        for (int i = 0; i < entries.Length; i++)
        {
            ref readonly Entry entry = ref entries[i];
            Begin(entry.Term);
            EntryOrigin origin = default;
            if (entry.Kind == EntryKind.Command)
                EntryOrigin.TryRead(entry.Payload.Span, out origin);
            exchanges.OnCommitted(entry, origin, parts.Applier.Origin);
            if (origin.Replica != _self)
                continue;
            if (_own.OnCommitted(origin.Number) is { Payload.IsEmpty: false } command)
                (own ??= new Proposed[entries.Length])[i] = command;
            Stall.OnOwnCommit();
            _ticksSinceCommit = 0;
        }

        return own;
    }
}
