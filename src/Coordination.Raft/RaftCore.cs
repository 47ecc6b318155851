using System.Diagnostics.CodeAnalysis;
using Coordination.Raft.Internal;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Raft.Reads;
using Coordination.Raft.Replication;
using Coordination.Raft.Roles;

namespace Coordination.Raft;

/// <summary>
/// The Raft algorithm of one replica, as a function from inputs to outputs. It uses no clock, no disk, no network and
/// no thread. The same seed and the same inputs give the same outputs.
/// <para>
/// One thread owns the core and repeats this:
/// <code>
/// core.Step(input);                                   // Or several steps: their outputs are combined.
/// while (core.TryTake(out RaftOutput? output))
///     Route(output);
/// </code>
/// Take the outputs once before the first input, because a single member starts its election without any input.
/// </para>
/// <para>
/// Each receiver must get its outputs in order. The disk gets every <see cref="RaftOutput.Append"/>, and may write and
/// flush several together. When one is durable, and not before, the messages in its <c>ThenSend</c> are sent and
/// <see cref="RaftInput.Persisted"/> is passed to the core. The writing thread may send these messages itself. The
/// network gets every <see cref="RaftOutput.Send"/> at once, while the disk works. The state machine gets every
/// <see cref="RaftOutput.Apply"/> and <see cref="RaftOutput.InstallSnapshot"/>.
/// </para>
/// <para>
/// An entry may be applied before it is durable here, because a quorum without this member has it. After a crash a
/// snapshot can then be ahead of the log. The core can start from it, and the log continues after it. A replica starts
/// from an older snapshot instead.
/// </para>
/// </summary>
internal sealed class RaftCore
{
    private readonly CoreState _state;
    private bool _isSettled;

    /// <param name="config">Limits and times.</param>
    /// <param name="restored">The content of the disk.</param>
    /// <param name="seed">A random number that differs between starts and between replicas.</param>
    public RaftCore(RaftConfig config, RestoredState restored, ulong seed)
    {
        _state = new CoreState(config, restored, seed);
        if (_state.IsOnlyVoter)
            Elections.Ask(_state);
        _state.TellRole();
    }

    private RaftCore(RaftCore other)
    {
        _state = other._state.Clone();
        _isSettled = other._isSettled;
    }

    public RaftRole Role => _state.Role;

    public long Term => _state.Term;

    /// <summary>The member that leads; 0 if none is known.</summary>
    public byte Leader => _state.Leader;

    /// <summary>The member that this leader is handing over to; 0 if there is none.</summary>
    public byte Successor => _state.Leading?.Successor ?? 0;

    /// <summary>The configuration in force.</summary>
    public Membership Members => _state.Members.Current;

    /// <summary>Whether the configuration in force has this replica as a voter, and not only its number.</summary>
    public bool IsVoter => Members.IsVoter(_state.Self) && Members.Has(_state.Self, _state.Config.Incarnation);

    /// <summary>The newest configuration that is known to be committed.</summary>
    public Membership SettledMembers => _state.Members.Settled;

    public LogPosition Last => _state.Log.Last;

    /// <summary>The index of <see cref="Last"/>. Another thread may read it, but may get a wrong number.</summary>
    public long LastIndex => _state.Log.LastIndex;

    /// <summary>The memory has the entries after this index.</summary>
    public long LogStart => _state.Log.Start.Index;

    /// <summary>The last entry that is known to be committed.</summary>
    public long Commit => _state.Log.Commit;

    /// <summary>
    /// The position of <see cref="Commit"/>. If an entry of a term is committed, the first entry of that term is too.
    /// </summary>
    public LogPosition Committed => _state.Log.Committed;

    /// <summary>The last entry that is durable here.</summary>
    public long Stable => _state.Writes.StableIndex;

    /// <summary>The latest round of heartbeats. A leader begins one for each request of a read index.</summary>
    public long Round => _state.Reads.Round;

    /// <summary>
    /// Whether this member leads, and a majority of the voters among the given members has answered recently and has
    /// nearly all entries. Such members could continue without the others.
    /// </summary>
    /// <param name="members">The members.</param>
    /// <param name="round">A voter counts only if it has answered this <see cref="Round"/> or a later one.</param>
    public bool CouldContinueWith(ReadOnlySpan<Member> members, long round)
    {
        if (_state.Leading is not { } leading)
            return false;
        int missing = 0;
        int voters = 0;
        foreach (Member member in members)
        {
            if (!member.Roles.HasFlag(MemberRoles.Voter))
                continue;
            voters++;
            bool isReady = member.Id == _state.Self
                || (leading.Find(member.Id) is { IsActive: true, State: ProgressState.Replicate } peer
                    && peer.Round >= round && Changes.HasNearlyAll(_state, leading, member.Id));
            missing += isReady ? 0 : 1;
        }

        return missing < (voters + 1) / 2;
    }

    /// <summary>
    /// Whether this member leads, and another one has stored an entry and gets new ones without being probed or sent a
    /// snapshot. Any thread may call this.
    /// </summary>
    public bool IsFollowedBy(byte member, long index) =>
        _state.Leading?.Find(member) is { State: ProgressState.Replicate } peer && peer.Match >= index;

    /// <summary>The complete state, for tests.</summary>
    internal CoreState State => _state;

    /// <exception cref="RaftInvariantException">The replica must stop. Do not use the core afterwards.</exception>
    public void Step(RaftInput input)
    {
        _isSettled = false;
        switch (input)
        {
            case RaftInput.Receive receive:
                Receive(receive.Peer, receive.Message);
                break;
            case RaftInput.Persisted persisted:
                Persisted(persisted.Sequence);
                break;
            case RaftInput.Propose propose:
                Leading.Propose(_state, propose.Proposals);
                break;
            case RaftInput.ReadIndex read:
                _state.Reads.Add(new PendingRead(read.Token, Peer: 0));
                break;
            case RaftInput.Tick:
                Tick();
                break;
            default:
                StepRarely(input);
                break;
        }

        _state.TellRole();
    }

    /// <summary>The next output; false if there is none until the next input.</summary>
    public bool TryTake([NotNullWhen(true)] out RaftOutput? output)
    {
        if (_state.TryTake(out output))
            return true;
        if (_isSettled)
            return false;
        Settle();
        _isSettled = true;
        return _state.TryTake(out output);
    }

    /// <summary>Creates an independent copy of this core. Entries and messages are shared.</summary>
    public RaftCore Clone() => new(this);

    /// <summary>
    /// A hash of the state. Two cores with the same hash answer the same inputs with the same outputs, once all pending
    /// outputs were taken.
    /// </summary>
    /// <param name="hasTime">False if the cores will never get a tick.</param>
    public UInt128 Fingerprint(bool hasTime = true)
    {
        var hash = default(StateHash);
        _state.AddTo(ref hash);
        if (hasTime)
            _state.AddTimeTo(ref hash);
        return hash.Value;
    }

    private void StepRarely(RaftInput input)
    {
        switch (input)
        {
            case RaftInput.SnapshotReady ready:
                long kept = _state.Log.FindKept(
                    ready.Index, _state.Config.EntriesKeptBehindSnapshot, _state.Config.MostBytesKeptBehindSnapshot);
                Replicator.Compact(_state, kept, ready);
                break;
            case RaftInput.SnapshotSent sent when _state.Leading?.Find(sent.Peer) is { } peer:
                Replicator.SnapshotSent(_state, peer);
                break;
            case RaftInput.PeerUnreachable { Peer: not 0 } lost:
                Lose(lost.Peer);
                break;
            case RaftInput.ChangeMembers change:
                Changes.Begin(_state, change);
                break;
            case RaftInput.TransferLeadership transfer:
                Transfers.Begin(_state, transfer.Target);
                break;
            case RaftInput.Campaign:
                Elections.Ask(_state);
                break;
        }
    }

    private void Lose(byte member)
    {
        if (_state.Leading is not { } leading)
        {
            EarlyElections.OnUnreachable(_state, member);
        }
        else if (leading.Find(member) is { } peer)
        {
            Replicator.Lose(peer);
            if (member == leading.Successor)
                Transfers.GiveUp(_state, leading);
        }
    }

    private void Persisted(long sequence)
    {
        _state.Writes.Persisted(sequence);
        if (_state.Leading is { } leading)
        {
            (leading.IndexOfDisk, leading.TicksOfDisk) = (_state.Log.LastIndex, 0);
            HeldProposals.Release(_state, leading);
        }

        Elections.Persisted(_state);
    }

    private void Tick()
    {
        if (_state.Leading is { } leading)
            Leading.Tick(_state, leading);
        else
            Elections.Tick(_state);
        Reading.Tick(_state);
    }

    private void Receive(byte from, RaftMessage message)
    {
        (RaftRole role, long term) = (_state.Role, _state.Term);
        ReceiveOfAnyTerm(from, message);
        if (role == RaftRole.Follower || _state.Term == term)
            return;
        EarlyElections.OnOvertaken(_state);
        if (role == RaftRole.Leader && message is not VoteRequest { IsTransfer: true }) // No voter ignores that one.
            EarlyElections.OnDeposed(_state);
    }

    private void ReceiveOfAnyTerm(byte from, RaftMessage message)
    {
        // Votes have their own rules for terms, because a pre-vote must not change any state.
        if (message is VoteRequest request)
        {
            Elections.On(_state, from, request);
            return;
        }

        if (message is VoteAnswer vote)
        {
            Elections.On(_state, from, vote);
            return;
        }

        if (message.Term > _state.Term)
            Following.Follow(_state, message.Term, leader: 0);
        if (message.Term == _state.Term)
            ReceiveOfTerm(from, message);
        else if (message is AppendRequest or Heartbeat or SnapshotReceived)
            _state.Promise(from, new HeartbeatAnswer(_state.Term, Round: 0)); // Tells an old leader to step down.
        if (message.Term < _state.Term && message is SnapshotReceived late)
            Following.OnLate(_state, late);
    }

    private void ReceiveOfTerm(byte from, RaftMessage message)
    {
        switch (message)
        {
            case AppendRequest append:
                Following.On(_state, from, append);
                break;
            case Heartbeat heartbeat:
                Following.On(_state, from, heartbeat);
                break;
            case CommitNotice notice:
                Following.On(_state, from, notice);
                break;
            case SnapshotReceived snapshot:
                Following.On(_state, from, snapshot);
                break;
            case TakeOver takeOver:
                Following.On(_state, takeOver);
                break;
            case ReadRequest read:
                Reading.On(_state, from, read);
                break;
            case ReadAnswer read:
                Reading.On(_state, read);
                break;
            default:
                if (_state.Leading?.Find(from) is { } peer)
                    ReceiveAnswer(peer, message);
                break;
        }
    }

    private void ReceiveAnswer(PeerProgress peer, RaftMessage message)
    {
        switch (message)
        {
            case AppendAnswer answer:
                Replicator.On(_state, peer, answer);
                break;
            case AppendRejection rejection:
                Replicator.On(_state, peer, rejection);
                break;
            case HeartbeatAnswer answer:
                Replicator.On(_state, peer, answer);
                break;
        }
    }

    /// <summary>Processes the effects of all inputs since the last output, once for all of them.</summary>
    private void Settle()
    {
        if (_state.Leading is { } leading)
        {
            Leading.Commit(_state, leading);
            Changes.Continue(_state, leading);
            Transfers.Ask(_state, leading);
        }

        Reading.Continue(_state);
        _state.Write();
        if (_state.Leading is { } sending)
        {
            Replicator.Send(_state, sending);
            Changes.StepDownIfRemoved(_state, sending);
            _state.TellRole();
        }

        while (_state.Log.Applied < _state.Log.Commit)
        {
            ReadOnlyMemory<Entry> next = _state.Log.TakeCommitted();
            _state.Tell(new RaftOutput.Apply(next));
            if (_state.Config.IsAlone)
                _state.Log.CompactSeldom(next.Span);
        }

        _state.CheckOrder();
    }
}
