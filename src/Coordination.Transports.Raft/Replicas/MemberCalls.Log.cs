using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class MemberCalls
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.ChangeWaits,
            LogLevel.Warning,
            "The change of member {Member} has taken {Seconds} s so far. {Reason}")]
        public static partial void ChangeWaits(ILogger logger, byte member, double seconds, string reason);
    }
}
