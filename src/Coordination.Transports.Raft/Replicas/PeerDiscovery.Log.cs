using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class PeerDiscovery
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.DiscoveryFailed,
            LogLevel.Warning,
            "Replica {Self} waits for FindPeers to name the other replicas, and uses the addresses that it knows. "
            + "{Fault}")]
        public static partial void Failed(ILogger logger, Exception? error, byte self, string fault);
    }
}
