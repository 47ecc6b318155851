using Coordination.Ensemble;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Quorum;
using Coordination.Transports.Raft.Peers;
using Coordination.Tree.Commands;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Proves that this replica may serve its clients' sessions. A leader is proven at the time at which a quorum was still
/// in its term. A follower is proven at the time at which its proven leader was still in the term. From that time on
/// they serve for two election time-outs. They measure this by the clock, not by ticks, so a process that was paused
/// serves nobody. If the others have not heard a replica for more than twice that long, it can keep no session alive
/// (RAFT.md §6.2).
/// </summary>
/// <remarks>
/// The entries that were committed at that time may have moved sessions to other replicas. So a proof counts only when
/// the ensemble has been told of these moves. Applying the entries may take longer, but only up to a limit, because
/// clients would read ever older data. A replica that returns must first apply all that it has missed. Only the
/// core's thread uses this class.
/// </remarks>
/// <param name="ensemble">The ensemble that serves the clients.</param>
/// <param name="self">The number of this replica.</param>
/// <param name="level">The feature level of this replica.</param>
/// <param name="time">The clock.</param>
/// <param name="patience">Two election time-outs.</param>
internal sealed class Exchanges(
    CoordinationEnsemble ensemble, byte self, byte level, TimeProvider time, TimeSpan patience)
{
    // Each other replica sends one answer per tick. An answer is useless after the patience, which is 20 ticks.
    private const int MostAwaited = 1_000;

    // The longest lag in applying entries, as a multiple of the patience.
    private const int LongestLag = 10;

    // Followers do not answer each other. Their pings only keep the links connected, so that a new leader need not wait
    // for a handshake, or for the time-out of an old address.
    private const int TicksBetweenFollowers = 20;

    private readonly long[] _answered = new long[byte.MaxValue + 1];
    private readonly long _patience = (long)(patience.TotalSeconds * time.TimestampFrequency);

    // The proofs that count as soon as this replica has seen the log up to their commit index, in the order of time.
    private readonly Queue<(long ProvenAt, long Commit)> _awaited = new();

    /// <summary>Returns the position of the last applied entry.</summary>
    public required Func<LogPosition> Applied { get; init; }

    // The last index seen at each tick, back to the longest lag.
    private readonly Queue<(long At, long Seen)> _history = new();

    private readonly SleepGuard _sleeps = new(ensemble.Held, (long)(patience.TotalSeconds * time.TimestampFrequency));
    private int _ticks = TicksBetweenFollowers - 1; // So the links are connected before the replica serves.
    private long _seen;
    private long _leastApplied;

    // The index that was to be committed next one or two patiences ago, or else the last one. A synced follower has
    // stored it. The commit index itself would stand still while the disks of a majority hang.
    private long _due;
    private (long At, long Index) _nextDue;
    private long? _missed; // The commit index of the first proof since the replica has stopped serving.
    private long _nextYield;
    private long _servesUntil; // 0 before the first proof.
    private bool _isEnsembleBusy; // Until the next tick.

    private long Now => Math.Max(1, time.GetTimestamp());

    // The next call of a client would suspend the ensemble, but none has come.
    private bool IsLongUnproven => _servesUntil != 0 && Now - _servesUntil > _patience / 2 && !ensemble.IsSuspended;

    /// <summary>
    /// Asks for new proofs. A leader asks all other members, and a follower asks its leader. A member that does not
    /// vote and has no leader asks all members, because their answer shows whether it was removed. A voter learns this
    /// when it stands for election.
    /// </summary>
    public void Ask(RaftCore core, IPeers peers)
    {
        long now = Now; // Read once, so that the newest entry of the history always stays.
        _sleeps.OnTick(now);
        _history.Enqueue((now, _seen));
        while (now - _history.Peek().At > LongestLag * _patience)
            _leastApplied = Math.Max(_leastApplied, _history.Dequeue().Seen);
        if (now - _nextDue.At >= _patience)
            (_due, _nextDue) = (_nextDue.Index, (now, Math.Min(core.LastIndex, core.Commit + 1)));
        _isEnsembleBusy = false;
        Settle();
        if (IsLongUnproven && !PlantedBugs.IsOn(PlantedBugs.ServesUnproven))
            TrySuspend(); // Its pings would otherwise keep sessions that it does not know, or cannot end.
        if (core.Leader == 0 && core.IsVoter)
            return;
        PeerMessage.Ping ping = MakePing(core, now);
        bool follows = core.Leader != 0 && core.Leader != self;
        if (!follows)
            Prove(core, core.Commit); // This replica may be a quorum by itself.
        _ticks = (_ticks + 1) % TicksBetweenFollowers;
        bool votes = core.Members.IsVoter(self);
        foreach (Member member in core.Members.Members)
        {
            bool isKeptUp = _ticks == 0 && (votes || core.Members.IsVoter(member.Id));
            bool isAsked = !follows || member.Id == core.Leader || isKeptUp;
            if (isAsked && member.Id != self)
                peers.Send(member.Id, ping);
        }
    }

    public PeerMessage.Ping MakePing(RaftCore core, long? now = null) =>
        new(core.Term, now ?? Now, level, Serves: !ensemble.IsSuspended);

    /// <summary>Whether this replica may confirm the term of another one.</summary>
    public bool MayAnswer(RaftCore core, byte peer, PeerMessage.Ping ping) =>
        ping.Term == core.Term && (core.Leader == peer
            || (core.Leader == self && Now - ProvenAt(core) <= _patience && _sleeps.KnowsTerm(Now)));

    /// <summary>
    /// Decides whether a leader hands over to the sender of a ping. A leader that lags too much to serve clients ends
    /// no sessions of dead replicas either. Writes wait during an attempt, so attempts are seldom.
    /// </summary>
    public bool TryYieldTo(RaftCore core, byte peer, PeerMessage.Ping ping)
    {
        if (core.Leader != self || Applied().Index >= _leastApplied || !ping.Serves || !core.Members.IsVoter(peer)
            || Now < _nextYield)
            return false;
        _nextYield = Now + (LongestLag * _patience);
        return true;
    }

    public void OnAnswer(RaftCore core, byte peer, PeerMessage.Pong pong)
    {
        if (pong.SentAt > Now)
            return; // The ping was sent before this machine rebooted and reset its clock.
        _answered[peer] = Math.Max(_answered[peer], pong.SentAt);
        Prove(core, core.Leader == self ? core.Commit : pong.Commit);
    }

    /// <summary>
    /// The values of a leader for <c>mntr</c>: the number of connected members, the voters among them that store new
    /// entries in time, the members without a vote, and the pending syncs.
    /// </summary>
    /// <param name="core">The core of the leader.</param>
    /// <param name="pendingSyncs">The number of syncs that wait for an answer.</param>
    public KeyValuePair<string, long>[] Figures(RaftCore core, int pendingSyncs)
    {
        int learners = 0;
        int synced = 0;
        int observers = 0;
        foreach (Member member in core.Members.Members)
        {
            long answered = Volatile.Read(ref _answered[member.Id]);
            if (member.Id == self || answered == 0 || Now - answered > _patience)
                continue;
            learners++;
            observers += core.Members.IsVoter(member.Id) ? 0 : 1;
            if (core.Members.IsVoter(member.Id) && core.IsFollowedBy(member.Id, Volatile.Read(ref _due)))
                synced++;
        }

        return
        [
            new("learners", learners), new("synced_followers", synced), new("synced_observers", observers),
            new("pending_syncs", pendingSyncs),
        ];
    }

    /// <summary>Forgets all answers after a change of the leader or the term. Earlier proofs still count.</summary>
    public void Forget() => Array.Clear(_answered);

    /// <summary>Sets the last index that this replica has seen when it starts.</summary>
    public void Begin(long commit) => _seen = commit;

    /// <summary>
    /// Notes that a snapshot replaces the log. It may have moved sessions, so no proof counts before it is applied.
    /// </summary>
    public void OnInstalled(long index) => (_seen, _leastApplied, _missed) = (index, index, null);

    /// <summary>Notes that an entry is committed. It may move a session to another replica.</summary>
    public void OnCommitted(in Entry entry, in EntryOrigin origin, ClusterOrigin cluster)
    {
        if (origin.Replica != self && origin.Replica != 0
            && CommandCodec.TryReadAttach(entry.Payload[EntryOrigin.Length..], out AttachSessionRequest attach))
            ensemble.AnnounceMove(attach, cluster.ZxidAt(entry.Index));
        _seen = entry.Index;
    }

    private void Prove(RaftCore core, long commit)
    {
        if (ProvenAt(core) is > 0 and var proven)
        {
            _missed = ensemble.IsSuspended ? _missed ?? commit : null;
            _awaited.Enqueue((proven, commit));
            _sleeps.OnProven(proven, core.Term);
        }

        if (_awaited.Count > MostAwaited)
            _awaited.Dequeue();
        Settle();
    }

    private void Settle()
    {
        LogPosition applied = Applied();
        _sleeps.Renew(applied.Term);
        if (applied.Index < _leastApplied || applied.Index < _missed)
            return;
        while (_awaited.TryPeek(out (long ProvenAt, long Commit) next) && next.Commit <= _seen
            && TryServeUntil(next.ProvenAt + _patience))
            _awaited.Dequeue();
    }

    /// <summary>
    /// After a long time without a proof, the leader may have ended this replica's sessions. So their clients must
    /// connect again, even if they were idle and no call has found the replica unproven.
    /// </summary>
    /// <returns>False if the ensemble is too busy for that, or lacks entries. The proof must then wait.</returns>
    private bool TryServeUntil(long timestamp)
    {
        if (IsLongUnproven)
        {
            _missed = _seen;
            if (!TrySuspend() || Applied().Index < _missed)
                return false;
        }

        // A new member has not answered yet, so the proof of the new quorum may be older than the last one.
        _servesUntil = Math.Max(_servesUntil, timestamp);
        ensemble.ServeUntil(_servesUntil);
        return true;
    }

    /// <summary>
    /// One command can keep the ensemble for seconds, and a core that waited for it would send no heartbeats. So this
    /// waits for half a tick, once per tick.
    /// </summary>
    private bool TrySuspend()
    {
        if (_isEnsembleBusy)
            return false;
        ActorThread.HandOn();
        _isEnsembleBusy = !ensemble.TrySuspend(patience / 40);
        return !_isEnsembleBusy;
    }

    /// <summary>
    /// The time of the newest proof; 0 if there is none. A leader has none until an entry of its own term is committed,
    /// because it does not know the commit index before.
    /// </summary>
    private long ProvenAt(RaftCore core)
    {
        if (core.Leader != self)
            return _answered[core.Leader];
        return core.Committed.Term != core.Term ? 0 : Majority.Of(
            core.Members,
            (Answered: _answered, Self: self, Now),
            static (known, voter) => voter == known.Self ? known.Now : known.Answered[voter]);
    }
}
