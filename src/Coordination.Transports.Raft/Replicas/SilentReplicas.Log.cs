using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class SilentReplicas
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.SessionOfSilentReplica,
            LogLevel.Information,
            "Session 0x{SessionId:x} is proposed to expire, as its replica {Peer} has served no client for longer than "
            + "its time-out.")]
        public static partial void Expires(ILogger logger, long sessionId, byte peer);
    }
}
