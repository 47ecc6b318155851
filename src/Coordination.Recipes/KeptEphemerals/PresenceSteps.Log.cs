using Coordination.Recipes.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.KeptEphemerals;

internal sealed partial class PresenceSteps
{
    private static partial class Log
    {
        [LoggerMessage(EventIds.PresenceUnchanged, LogLevel.Warning,
            "The update of {Path} was refused; its previous data stays. {Reason}")]
        public static partial void Unchanged(ILogger logger, ZPath path, string reason);

        [LoggerMessage(EventIds.PresenceReplaced, LogLevel.Warning,
            "{Path} was taken over by a later registration of the same name. This one gives up.")]
        public static partial void Replaced(ILogger logger, ZPath path);

        [LoggerMessage(EventIds.PresenceYields, LogLevel.Warning,
            "{Path} belongs to another session, 0x{SessionId:x}. This process waits until that session has ended.")]
        public static partial void Yields(ILogger logger, ZPath path, long sessionId);
    }
}
