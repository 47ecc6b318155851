using Coordination.Raft;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Lets the transfer of a snapshot outlast a change of leader. Only the core's thread uses it.</summary>
/// <remarks>
/// Each member has other snapshots, so only the former leader can finish its transfer. The receiver tells all voters
/// which snapshot it gets. They keep the entries after it, as each of them may lead next. A new leader that has these
/// entries sends no snapshot while the transfer goes on. Safety does not depend on the notices: without them, the new
/// leader sends its own snapshot, which replaces the other one.
/// </remarks>
/// <param name="core">The core.</param>
/// <param name="parts">The parts of this replica.</param>
/// <param name="exchanges">Makes pings.</param>
/// <param name="self">The number of this replica.</param>
/// <param name="time">The clock.</param>
internal sealed class SnapshotNotices(
    RaftCore core, ReplicaParts parts, Exchanges exchanges, byte self, TimeProvider time)
{
    private const int TicksBetweenNotices = 4;

    // The receiver fetches the entries after its last notice. This is two minutes by default.
    private const int TicksOfKeeping = 2_400;

    private readonly Dictionary<byte, (PeerMessage.SnapshotNotice Notice, long Tick)> _heard = [];
    private readonly Dictionary<byte, long> _lostAt = []; // In ticks, until the peer's next ping.
    private IncomingSnapshot? _told; // The progress at the last notice.
    private PeerMessage.SnapshotNotice? _notice; // The last one; null if no snapshot was coming then.
    private byte _toldLeader;
    private long _ticks;

    /// <summary>See <see cref="RaftInput.SnapshotReady"/>.</summary>
    public long[] Awaited =>
    [
        .. _heard.Values.Where(heard => _ticks - heard.Tick <= TicksOfKeeping && heard.Notice.Index >= core.LogStart)
            .Select(static heard => heard.Notice.Index),
    ];

    /// <summary>Tells the voters of the snapshot that this replica receives, if any.</summary>
    public void Tick()
    {
        if (++_ticks % TicksBetweenNotices != 0)
            return;
        (_notice, _toldLeader) = (null, 0);
        if (parts.Receiver.Incoming is not { } incoming || incoming.Index <= core.Commit)
            return;
        bool hasStopped = incoming.HasStalled(time)
            || (IsGone(incoming.Sender) && incoming == _told && !incoming.IsComplete);
        _told = incoming;
        _notice = new PeerMessage.SnapshotNotice(incoming.Index, hasStopped ? (byte)0 : incoming.Sender);
        foreach (byte voter in core.Members.Voters)
        {
            if (voter != self)
                parts.Peers.Send(voter, _notice);
        }

        TellUnknownLeader();
    }

    /// <summary>
    /// Sends the last notice to a leader that became a voter while this replica was away. Call it before the core's
    /// answers leave: the first one makes a leader without a notice send its own snapshot.
    /// </summary>
    public void TellUnknownLeader()
    {
        if (_notice is null || core.Leader == _toldLeader)
            return;
        _toldLeader = core.Leader;
        if (core.Leader != 0 && core.Leader != self && !core.Members.Voters.Contains(core.Leader))
            parts.Peers.Send(core.Leader, _notice);
    }

    public void OnNotice(byte peer, PeerMessage.SnapshotNotice notice)
    {
        _heard[peer] = (notice, _ticks);
        if (notice.Sender != self || !parts.Sender.IsSending)
            return;
        parts.Sender.Offer(new SnapshotSenderMessage.Awaited(peer, notice.Index), SnapshotSender.MostWaitingLosses);
        if (core.Leader == self || core.Leader == 0)
            return;

        // Only the core of a leader asks for an interrupted transfer again. And followers seldom ping each other, so
        // the receiver would assume that this replica is gone.
        parts.Peers.Send(peer, exchanges.MakePing(core));
        parts.Sender.Offer(new SnapshotSenderMessage.Resume(peer, notice.Index), SnapshotSender.MostWaitingLosses);
    }

    public void OnPing(byte peer, PeerMessage.Ping ping)
    {
        _lostAt.Remove(peer);

        // A member without clients may say that it serves while it still receives.
        if (ping.Serves && FindRecent(peer) is null)
            _heard.Remove(peer);
    }

    public void OnUnreachable(byte peer) => _lostAt.TryAdd(peer, _ticks);

    /// <summary>Whether another replica is sending a snapshot that this leader's log continues.</summary>
    public bool IsSentByAnother(RaftOutput.SendSnapshot send) =>
        FindRecent(send.Peer) is { Sender: not 0 } notice && notice.Sender != self && notice.Index >= send.LogStart;

    private PeerMessage.SnapshotNotice? FindRecent(byte peer) =>
        _heard.TryGetValue(peer, out (PeerMessage.SnapshotNotice Notice, long Tick) heard)
        && _ticks - heard.Tick <= Standing.PatienceTicks ? heard.Notice : null;

    // After a broken connection, the sender gets one notice to answer.
    private bool IsGone(byte sender) =>
        _lostAt.TryGetValue(sender, out long lostAt) && _ticks - lostAt > TicksBetweenNotices;
}
