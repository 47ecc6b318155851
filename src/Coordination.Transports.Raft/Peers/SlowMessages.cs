using Coordination.Ensemble.Internal;
using Coordination.Raft;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Warns if one message of a peer needs an election time-out to arrive. Otherwise an operator would see elections
/// between healthy members, and no cause.
/// </summary>
internal sealed class SlowMessages(byte self, byte peer, TimeSpan tick, TimeProvider time, ILogger logger)
{
    private readonly RareLine _line = new(time, RareLine.Usual);
    private long _begunAt;

    public void OnBegun() => _begunAt = time.GetTimestamp();

    public void OnEnded(int bytes)
    {
        TimeSpan taken = time.GetElapsedTime(_begunAt);
        if (taken >= RaftConfig.DefaultElectionTicks * tick && _line.IsDue(out _))
            PeerLog.SlowMessage(logger, self, (long)taken.TotalMilliseconds, bytes, peer);
    }
}
