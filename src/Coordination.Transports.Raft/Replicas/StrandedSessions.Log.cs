using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class StrandedSessions
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.SessionsStranded,
            LogLevel.Information,
            "Replica {Peer} has restarted again, and no client has resumed {Count} of its sessions. They move to the "
            + "leader, where they expire.")]
        public static partial void Moved(ILogger logger, byte peer, int count);
    }
}
