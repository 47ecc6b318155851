using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal static partial class TickChange
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.TickLowered,
            LogLevel.Warning,
            "Replica {Replica} waits {Seconds} s, because its tick was {LastMs} ms. The replica now has a shorter "
            + "tick, or no Peers. A member with the old tick may still confirm locks. If no such member runs, you can "
            + "delete {File} and start again.")]
        public static partial void Waits(ILogger logger, byte replica, double seconds, int lastMs, string file);
    }
}
