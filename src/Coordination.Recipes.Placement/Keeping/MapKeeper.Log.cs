using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Placement;

internal sealed partial class MapKeeper
{
    private static partial class Log
    {
        [LoggerMessage(EventIds.StandingChanged, LogLevel.Information, "Device {Device}: {Verdict}.")]
        public static partial void StandingChanged(ILogger logger, int device, VerdictKind verdict);

        [LoggerMessage(EventIds.TooManyAbsent, LogLevel.Warning,
            "{Held} devices of the placement {Path} are gone but stay in, as at most the part {MostAbsent} of all may "
            + "be out for absence.")]
        public static partial void TooManyAbsent(ILogger logger, string path, int held, double mostAbsent);

        [LoggerMessage(EventIds.VerdictRefused, LogLevel.Warning,
            "Device {Device}: {Verdict} is not possible in the map {Path}: {Problem}")]
        public static partial void VerdictRefused(
            ILogger logger, int device, VerdictKind verdict, string path, string problem);

        [LoggerMessage(EventIds.WriteRefused, LogLevel.Error,
            "The map {Path} could not be brought in step with the devices; it is tried again. {Reason}")]
        public static partial void WriteRefused(ILogger logger, string path, string reason);

        [LoggerMessage(EventIds.DevicesNotChecked, LogLevel.Error,
            "The znodes of absent devices could not be read, so the map {Path} stays as it is; the read is tried "
            + "again. {Reason}")]
        public static partial void DevicesNotChecked(ILogger logger, string path, string reason);

        [LoggerMessage(EventIds.KeepingEnded, LogLevel.Error,
            "This process no longer keeps the map of the placement {Path}. {Reason}")]
        public static partial void KeepingEnded(ILogger logger, Exception? error, string path, string reason);
    }
}
