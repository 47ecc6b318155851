using Microsoft.Extensions.Logging;

namespace Coordination.Hosting;

internal sealed partial class LeaderCampaign
{
    private static partial class Log
    {
        [LoggerMessage(EventIds.CampaignEnded, LogLevel.Error,
            "The election at {Path} failed on this host. {Reason}")]
        public static partial void CampaignEnded(ILogger logger, Exception? failure, ZPath path, string reason);

        [LoggerMessage(EventIds.CallbackFailed, LogLevel.Error,
            "A callback on the token of the work at {Path} failed when the host stopped.")]
        public static partial void CallbackFailed(ILogger logger, Exception failure, ZPath path);

        [LoggerMessage(EventIds.WorkGoesOn, LogLevel.Warning,
            "The work at {Path} has not ended within the host's ShutdownTimeout. Another host may lead beside it.")]
        public static partial void WorkGoesOn(ILogger logger, ZPath path);
    }
}
