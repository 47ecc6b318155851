using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Replaces connections over which no question has been answered for long. A proxy acknowledges bytes itself, so TCP
/// reports nothing if they never arrive behind it. Only the core's thread uses this class.
/// </summary>
internal sealed class SilentLinks
{
    /// <summary>30 s by default. On a slow link, a question may wait that long behind a part of a snapshot.</summary>
    private const int MostTicks = 600;

    private readonly int[] _ticks = new int[byte.MaxValue + 1];

    public void OnAnswer(byte peer) => _ticks[peer] = 0;

    /// <summary>A leader expects answers of all, a follower of its leader, and any other replica of anybody.</summary>
    public void Tick(RaftCore core, byte self, IPeers peers)
    {
        foreach (Member member in core.Members.Members)
        {
            bool isAsked = member.Id != self && (core.Leader == self || core.Leader == 0 || core.Leader == member.Id);
            _ticks[member.Id] = isAsked ? _ticks[member.Id] + 1 : 0;
            if (_ticks[member.Id] < MostTicks)
                continue;
            _ticks[member.Id] = 0;
            peers.Renew(member.Id);
        }
    }
}
