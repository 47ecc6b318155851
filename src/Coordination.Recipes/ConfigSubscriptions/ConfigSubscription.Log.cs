using Coordination.Recipes.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.ConfigSubscriptions;

public sealed partial class ConfigSubscription<T>
{
    private static partial class Log
    {
        [LoggerMessage(
            EventId = EventIds.ConfigBroken,
            Message = "The newest configuration at '{Path}' cannot be used, so the previous settings stay. {Reason}")]
        public static partial void Broken(
            ILogger logger, LogLevel level, Exception? failure, ZPath path, string reason);

        [LoggerMessage(
            EventId = EventIds.ConfigFromFile,
            Message = "The configuration at '{Path}' could not be read, so the start uses the file '{File}'. {Reason}")]
        public static partial void StartedFromFile(
            ILogger logger, LogLevel level, ZPath path, string? file, string reason);

        [LoggerMessage(EventIds.ConfigFileNotWritten, LogLevel.Warning,
            "The last good configuration could not be written to '{File}'. {Reason}")]
        public static partial void FileNotWritten(ILogger logger, string? file, string reason);

        [LoggerMessage(EventIds.ConfigFileUnusable, LogLevel.Warning,
            "The last good configuration in '{File}' cannot be used. {Reason}")]
        public static partial void FileUnusable(ILogger logger, string? file, string reason);

        [LoggerMessage(EventIds.ConfigEnded, LogLevel.Error,
            "The subscription to '{Path}' has ended by an unexpected error. The previous settings stay.")]
        public static partial void Ended(ILogger logger, Exception failure, ZPath path);
    }
}
