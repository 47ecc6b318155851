using Coordination.Recipes.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Caching;

public sealed partial class ZnodeCache
{
    private static partial class Log
    {
        [LoggerMessage(EventIds.CacheNotFollowing, LogLevel.Warning,
            "The cache of '{Path}' cannot read changes. It keeps its last snapshot, and tries again in {RetryMs} ms. "
            + "{Reason}")]
        public static partial void NotFollowing(ILogger logger, ZPath path, double retryMs, string reason);

        [LoggerMessage(EventIds.CacheOutpaced, LogLevel.Warning,
            "The cache of '{Path}' shows no new snapshot, because znodes change faster than they are read. Filter them "
            + "out, or set CacheOptions.MixAfter.")]
        public static partial void Outpaced(ILogger logger, ZPath path);

        [LoggerMessage(EventIds.CacheEnded, LogLevel.Error,
            "The cache of '{Path}' reads no more changes. It keeps its last snapshot.")]
        public static partial void Ended(ILogger logger, Exception failure, ZPath path);
    }
}
