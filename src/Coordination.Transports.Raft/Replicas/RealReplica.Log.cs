using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal static partial class RealReplica
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.NewDirectory, LogLevel.Information, "Replica {Self} starts for the first time in {Directory}.")]
        public static partial void NewDirectory(ILogger logger, byte self, string directory);

        [LoggerMessage(
            EventIds.TicksNeedPool,
            LogLevel.Warning,
            "Replica {Self} has the clock {Clock}, so its heartbeats wait for the thread pool, and a full pool causes "
            + "elections. To avoid that, set its TimeProvider to CoordinationTime.Default.")]
        public static partial void TicksNeedPool(ILogger logger, byte self, string clock);
    }
}
