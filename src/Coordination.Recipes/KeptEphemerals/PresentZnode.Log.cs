using Coordination.Recipes.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.KeptEphemerals;

internal sealed partial class PresentZnode
{
    private static partial class Log
    {
        [LoggerMessage(EventIds.PresenceRefused, LogLevel.Error,
            "{Path} could not be read or created again. The next attempt follows in {DelayMs} ms. {Reason}")]
        public static partial void Refused(ILogger logger, ZPath path, double delayMs, string reason);

        [LoggerMessage(EventIds.PresenceChangeFailed, LogLevel.Warning,
            "An update of {Path} was dropped: its function threw after the caller had stopped waiting.")]
        public static partial void ChangeFailed(ILogger logger, Exception error, ZPath path);
    }
}
