using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal static partial class StartWatch
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.StartTakesLong,
            LogLevel.Information,
            "The replica in {Directory} has been starting for {Seconds} s. It has much data to read, or it waits for "
            + "its disk or for DNS, or its tick was lowered.")]
        public static partial void TakesLong(ILogger logger, string directory, long seconds);
    }
}
