using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class JoinRequests
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.AsksToJoin,
            LogLevel.Information,
            "Replica {Self} has an empty directory, and asks the cluster to add it {Place}.")]
        public static partial void Asks(ILogger logger, byte self, string place);

        [LoggerMessage(EventIds.StillAsksToJoin, LogLevel.Warning, "Replica {Self} still waits to be added. {Reason}")]
        public static partial void StillAsks(ILogger logger, byte self, string reason);
    }
}
