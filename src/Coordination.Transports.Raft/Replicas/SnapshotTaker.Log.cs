using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class SnapshotTaker
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.NoRoomForSnapshot,
            LogLevel.Warning,
            "A snapshot could not be written. The next attempt comes when the log has grown as much again, or when a "
            + "member needs one. {Reason}")]
        public static partial void Missed(ILogger logger, string reason);

        [LoggerMessage(
            EventIds.BaseDamaged,
            LogLevel.Warning,
            "A copy of a snapshot's base cannot be used, and is written again. Nothing is lost. {Fault}")]
        public static partial void BaseDamaged(ILogger logger, string fault);
    }
}
