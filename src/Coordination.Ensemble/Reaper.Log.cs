using Microsoft.Extensions.Logging;

namespace Coordination.Ensemble;

internal sealed partial class Reaper
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.Reaped,
            LogLevel.Debug,
            "Ensemble {Ensemble} proposed to delete {Znodes} empty containers and expired znodes.")]
        public static partial void Reaped(ILogger logger, string ensemble, int znodes);
    }
}
