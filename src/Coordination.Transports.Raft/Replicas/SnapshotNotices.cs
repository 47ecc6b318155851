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
/// <param name="self">The number of this replica.</param>
/// <param name="time">The clock.</param>
internal sealed class SnapshotNotices(RaftCore core, ReplicaParts parts, byte self, TimeProvider time)
{
    private const int TicksBetweenNotices = 4;

    // The receiver fetches the entries after its last notice. This is two minutes by default.
    private const int TicksOfKeeping = 2_400;

    private readonly Dictionary<byte, (PeerMessage.SnapshotNotice Notice, long Tick)> _heard = [];
    private readonly bool[] _isLost = new bool[byte.MaxValue + 1];
    private long _ticks;

    /// <summary>See <see cref="RaftInput.SnapshotReady"/>.</summary>
    public long? Awaited => _heard.Values
        .Where(heard => _ticks - heard.Tick <= TicksOfKeeping && heard.Notice.Index >= core.LogStart)
        .Min(static heard => (long?)heard.Notice.Index);

    /// <summary>Tells the voters of the snapshot that this replica receives, if any.</summary>
    public void Tick()
    {
        if (++_ticks % TicksBetweenNotices != 0 || parts.Receiver.Incoming is not { } incoming
            || incoming.Index <= core.Commit)
            return;
        bool hasStopped = incoming.HasStalled(time) || (_isLost[incoming.Sender] && !incoming.IsComplete);
        var notice = new PeerMessage.SnapshotNotice(incoming.Index, hasStopped ? (byte)0 : incoming.Sender);
        foreach (byte voter in core.Members.Voters)
        {
            if (voter != self)
                parts.Peers.Send(voter, notice);
        }
    }

    public void OnNotice(byte peer, PeerMessage.SnapshotNotice notice)
    {
        _heard[peer] = (notice, _ticks);

        // Only the core of a leader asks for an interrupted transfer again.
        if (notice.Sender == self && core.Leader != self && core.Leader != 0)
        {
            parts.Sender.Offer(
                new SnapshotSenderMessage(peer, 0, null, notice.Index), SnapshotSender.MostWaitingLosses);
        }
    }

    public void OnPing(byte peer, PeerMessage.Ping ping)
    {
        _isLost[peer] = false;
        if (ping.Serves)
            _heard.Remove(peer); // It has caught up.
    }

    public void OnUnreachable(byte peer) => _isLost[peer] = true;

    /// <summary>Whether another replica is sending a snapshot that this leader's log continues.</summary>
    public bool IsSentByAnother(RaftOutput.SendSnapshot send) =>
        _heard.TryGetValue(send.Peer, out (PeerMessage.SnapshotNotice Notice, long Tick) heard)
        && _ticks - heard.Tick <= Standing.PatienceTicks
        && heard.Notice.Sender != 0 && heard.Notice.Sender != self && heard.Notice.Index >= send.LogStart;
}
