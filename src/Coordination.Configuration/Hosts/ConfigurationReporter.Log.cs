using Coordination.Configuration.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Coordination.Configuration.Hosts;

internal sealed partial class ConfigurationReporter
{
    private static partial class Log
    {
        [LoggerMessage(EventIds.Broken, LogLevel.Warning,
            "The newest configuration at '{Path}' cannot be used, so the previous settings stay. {Reason}")]
        public static partial void Broken(ILogger logger, ZPath path, string reason);

        [LoggerMessage(EventIds.FromFile, LogLevel.Warning,
            "The host could not read a valid configuration at '{Path}'. It started with the last good one, from "
            + "'{File}'.")]
        public static partial void FromFile(ILogger logger, ZPath path, string? file);

        [LoggerMessage(EventIds.InForce, LogLevel.Information,
            "The host uses a new version of the configuration at '{Path}'. Documents: {Documents}.")]
        public static partial void InForce(ILogger logger, ZPath path, int documents);
    }
}
