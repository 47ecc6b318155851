using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Peers;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The requested changes of members. With every tick, the replica sends them to the leader until the members show them.
/// So messages may be lost and leaders may fail meanwhile, and several changes follow one another. On the leader, this
/// class passes the changes to the core.
/// </summary>
/// <param name="roster">The members of the cluster.</param>
/// <param name="address">The address of this replica; empty without a cluster.</param>
/// <param name="patience">
/// The number of ticks after which neither a removed replica nor an earlier leader serves any client. Only then can a
/// new replica get a number, because it takes over the sessions of the replica that had the number before.
/// </param>
/// <param name="scheduler">The scheduler that completes the callers' waits.</param>
/// <param name="onRemoved">Called when this replica was removed from the cluster.</param>
/// <param name="logger">A logger that never blocks.</param>
internal sealed partial class MemberChanges(
    Roster roster, string address, int patience, IWorkScheduler scheduler, Action onRemoved, ILogger logger)
{
    private readonly Lock _gate = new();
    private readonly List<MemberChange> _wanted = [];

    // The round of heartbeats at which the leader first saw a change. A call asks for a read index before, which
    // begins a round. So a member that failed before the call has not answered it. AutoJoin begins no round.
    private readonly Dictionary<PeerMessage.Change, long> _rounds = [];
    private int _ticksOfRounds;
    private Exception? _end;
    private Membership _members = roster.Settled;
    private long _term;
    private volatile int _calmTicks; // Only the leader's count decides. That of a follower explains a wait.
    private volatile bool _hasLeader;

    /// <summary>The members that an empty directory may replace. Only the core's thread uses this.</summary>
    public LostMembers Lost { get; } = new(roster.Self.ReplicaId);

    /// <summary>The numbers of the replicas in the options.</summary>
    public required byte[] Named { get; init; }

    /// <summary>Requests a change, and returns when it is done. Any thread may call this.</summary>
    public async ValueTask WantAsync(Member wanted, CancellationToken cancellationToken)
    {
        var change = new MemberChange(wanted, roster, scheduler);
        change.Done.CancelWith(cancellationToken);
        lock (_gate)
        {
            if (_end is { } end)
                change.Done.TrySetException(end);
            else
                _wanted.Add(change);
        }

        await change.Done.Task.ConfigureAwait(false);
    }

    /// <summary>
    /// Returns why a member that has asked to join is not added or does not vote yet, as a sentence; null if this
    /// replica does not know. Any thread may call this.
    /// </summary>
    public string? FindDelay(Member wanted)
    {
        if (!_hasLeader)
            return null;
        if (roster.Settled.TryFind(wanted.Id, out Member present))
        {
            return present.Roles == MemberRoles.Joining && wanted.Roles == MemberRoles.Joining
                ? "The member is added, and votes when it has caught up. If it gets no data, check that it still runs."
                : null;
        }

        return _calmTicks < patience && roster.ApplicantOf(wanted.Id) != default
            ? $"The leader adds nobody for {patience} ticks after a removal or an election."
            : null;
    }

    /// <summary>Ends all requests, because this replica ends and cannot see their outcome.</summary>
    public void End(Exception reason, bool isRemoved)
    {
        lock (_gate)
        {
            _end = reason;
            foreach (MemberChange change in _wanted)
            {
                bool isOwn = change.Wanted.Id == roster.Self.ReplicaId && change.Wanted.Roles == MemberRoles.Leaving;
                if (!isRemoved || !isOwn || !change.Done.TrySetResult(true))
                    change.Done.TrySetException(reason);
            }

            _wanted.Clear();
        }
    }

    /// <summary>
    /// Returns the next change for which <see cref="MemberChange.KnownFrom"/> was not requested yet; null if there is
    /// none.
    /// </summary>
    public MemberChange? TakeNew()
    {
        lock (_gate)
        {
            MemberChange? next = _wanted.Find(static change => !change.IsAsked);
            next?.IsAsked = true;
            return next;
        }
    }

    /// <summary>Processes a tick. This method and those below run on the core's thread.</summary>
    public void Tick(RaftCore core, IPeers peers)
    {
        CountCalm(core);
        Lost.Tick(core);
        _ticksOfRounds = (_ticksOfRounds + 1) % patience;
        if (_ticksOfRounds == 0)
            _rounds.Clear(); // A change may be cancelled, and requested again.
        Follow(core); // The core may know newer members.
        Membership settled = roster.Settled;
        if (roster.IsRemovedBy(settled))
        {
            onRemoved();
            return;
        }

        lock (_gate)
        {
            _wanted.RemoveAll(change => change.TryEnd(settled, core.Commit));
            foreach (MemberChange change in _wanted.Where(change => change.KnownFrom <= core.Commit))
                Ask(core, peers, new PeerMessage.Change(settled.Version, change.Wanted));
        }

        // This replica was started at another address than the one that the members have. If it hears no leader, they
        // may have a wrong one that it does not know of.
        if (address.Length > 0 && roster.Has(roster.Self) && settled.TryFind(roster.Self.ReplicaId, out Member self)
            && (self.Address != address || core.Leader == 0))
            Announce(core, peers, self with { Address = address, Roles = MemberRoles.Joining });
    }

    /// <summary>Shows the newest members to the requested changes. Between two ticks they may change twice.</summary>
    public void Follow(RaftCore core)
    {
        Membership before = roster.Settled;
        roster.Follow();
        if (roster.Settled == before)
            return;
        lock (_gate)
        {
            foreach (MemberChange change in _wanted.Where(change => change.KnownFrom <= core.Commit))
                change.See(roster.Settled);
        }
    }

    /// <summary>Passes a change to the core, if this replica leads and the change is possible at present.</summary>
    public void Take(RaftCore core, PeerMessage.Change change)
    {
        Member wanted = change.Wanted;
        if (change.Basis == PeerMessage.Change.AnyVersion)
        {
            if (!core.Members.TryFind(wanted.Id, out Member moved) || moved.Incarnation != wanted.Incarnation)
                return;
            wanted = wanted with { Roles = moved.Roles == MemberRoles.Voter ? MemberRoles.Joining : moved.Roles };
        }

        bool isKnown = wanted.Roles is MemberRoles.Joining or MemberRoles.Learner or MemberRoles.Leaving;
        if (core.Role != RaftRole.Leader || core.Members != core.SettledMembers || !isKnown
            || (change.Basis != PeerMessage.Change.AnyVersion && change.Basis != core.Members.Version))
            return;
        bool isNew = !core.Members.TryFind(wanted.Id, out _);
        if (wanted.Incarnation == default || (isNew && (_calmTicks < patience || HasLostMemberOrLead(core))))
            return;

        // Without a majority of the new members nothing more could be committed, not even the reversal of the change.
        _rounds.TryAdd(change, core.Round);
        if (core.Members.With(wanted) is { } members && core.CouldContinueWith(members, _rounds[change]))
            core.Step(new RaftInput.ChangeMembers(0, members));
    }

    /// <summary>
    /// Takes the next step for a replica that asks to be added: see <see cref="JoinRequests"/>. A lost member with its
    /// number is removed first. The replica then sees the new members, and asks again.
    /// </summary>
    public void Admit(RaftCore core, PeerMessage.Change request)
    {
        Membership before = core.Members;
        if (request.Basis == PeerMessage.Change.AnyVersion || request.Wanted.Roles == MemberRoles.Leaving)
            return;
        if (!before.TryFind(request.Wanted.Id, out Member old))
        {
            Take(core, request);
        }
        else if (Lost.Has(old))
        {
            Take(core, request with { Wanted = old with { Roles = MemberRoles.Leaving } });
            if (core.Members != before)
                Log.Replaces(logger, roster.Self.ReplicaId, old.Id, old.Address, request.Wanted.Address);
        }
    }

    /// <summary>Passes a change to the leader, if one is known.</summary>
    public void Ask(RaftCore core, IPeers peers, PeerMessage.Change change)
    {
        if (core.Role == RaftRole.Leader)
            Take(core, change);
        else if (core.Leader != 0)
            peers.Send(core.Leader, change);
    }

    // The leader may be unable to reach this replica before the change. Then any replica may be the leader, also one
    // that was added while this one was away.
    private void Announce(RaftCore core, IPeers peers, Member self)
    {
        var move = new PeerMessage.Change(PeerMessage.Change.AnyVersion, self);
        if (core.Leader != 0)
        {
            Ask(core, peers, move);
            return;
        }

        foreach (byte id in core.Members.Members.ToArray().Select(member => member.Id).Union(Named))
        {
            if (id != roster.Self.ReplicaId)
                peers.Send(id, move);
        }
    }

    private void CountCalm(RaftCore core)
    {
        _calmTicks = Math.Min(_calmTicks + 1, patience); // A leader may lead for more ticks than the number can hold.
        if (HasLostMemberOrLead(core))
            _calmTicks = 0;
        (_members, _term) = (core.Members, core.Term);
        _hasLeader = core.Leader != 0;
    }

    /// <summary>Whether a member has left since the last tick, or the same leader has not led all the time.</summary>
    private bool HasLostMemberOrLead(RaftCore core)
    {
        bool hasLost = false;
        foreach (Member member in _members.Members)
            hasLost |= !core.Members.Has(member.Id, member.Incarnation);
        return hasLost || core.Term != _term || core.Leader == 0;
    }
}
