using Coordination.Tree.Quotas;
using Microsoft.Extensions.Logging;

namespace Coordination.Ensemble;

internal sealed partial class PeriodicCleanup
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.SessionSilent,
            LogLevel.Information,
            "Session 0x{SessionId:x} was not heard from for {TimeoutMs} ms and is proposed to expire.")]
        public static partial void SessionSilent(ILogger logger, long sessionId, int timeoutMs);

        [LoggerMessage(
            EventId = EventIds.EnsembleFailed,
            Message = "Ensemble {Ensemble} has failed and serves no clients. Dispose it and start another.")]
        public static partial void Failed(ILogger logger, LogLevel level, Exception error, string ensemble);

        [LoggerMessage(
            EventIds.Paused,
            LogLevel.Information,
            "Ensemble {Ensemble} was paused. No session expires because of that time.")]
        public static partial void Paused(ILogger logger, string ensemble);

        [LoggerMessage(
            EventIds.QuotaReached,
            LogLevel.Warning,
            "The quota of {Path} is reached: {Used} {Resource} of {Limit}; refused: {Refused}.")]
        public static partial void QuotaReached(
            ILogger logger, ZPath path, QuotaResource resource, long used, long limit, bool refused);

        [LoggerMessage(
            EventIds.TooMany,
            LogLevel.Warning,
            "Too many {What} - max is {Max}. Clients refused: {Refused}.")]
        public static partial void TooMany(ILogger logger, string what, long max, long refused);

        [LoggerMessage(
            EventIds.Overloaded,
            LogLevel.Warning,
            "Ensemble {Ensemble} gets more writes than its log can take. Clients disconnected: {Disconnected}.")]
        public static partial void Overloaded(ILogger logger, string ensemble, long disconnected);

        [LoggerMessage(
            EventIds.FullHeap,
            LogLevel.Warning,
            "Ensemble {Ensemble} had no memory for a request: the heap is full. Clients disconnected: {Disconnected}.")]
        public static partial void FullHeap(ILogger logger, string ensemble, long disconnected);

        [LoggerMessage(
            EventIds.Suspended,
            LogLevel.Warning,
            "Ensemble {Ensemble} has disconnected all its clients, as this replica had no majority, was behind, or was "
            + "paused. Times since the last such line: {Times}.")]
        public static partial void Suspended(ILogger logger, string ensemble, long times);
    }
}
