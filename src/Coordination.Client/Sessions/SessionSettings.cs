using Coordination.Internal;
using Coordination.Transports;

namespace Coordination.Sessions;

/// <summary>The settings of a client's sessions. Durations are in units of the client's timestamps.</summary>
internal sealed record SessionSettings
{
    // A replica may need minutes to find a majority. Its own process should not wait for seconds more.
    private static readonly TimeSpan LongestPauseForReplica = TimeSpan.FromMilliseconds(250);

    public required int TimeoutMs { get; init; }

    public required int TransportCount { get; init; }

    public required long TimestampsPerSecond { get; init; }

    public required long MinReconnectDelay { get; init; }

    public required long MaxReconnectDelay { get; init; }

    public required Random Random { get; init; }

    public long? ServerTickMs { get; init; }

    public SessionTicket? Resume { get; init; }

    public static SessionSettings For(
        CoordinationClientOptions options, IReadOnlyList<ITransport> transports, TimeProvider clock) =>
        new()
        {
            TimeoutMs = (int)options.SessionTimeout.TotalMilliseconds,
            TransportCount = transports.Count,
            TimestampsPerSecond = clock.TimestampFrequency,
            MinReconnectDelay = ToTimestamps(options.MinReconnectDelay, clock),
            MaxReconnectDelay = ToTimestamps(LongestPause(options, transports), clock),
            Random = options.Random ?? Random.Shared,
            ServerTickMs = (long?)options.ServerTick?.TotalMilliseconds,
            Resume = options.Resume,
        };

    public SessionTimes TimesFor(int timeoutMs, bool remembersAnswers) =>
        SessionTimes.For(timeoutMs, remembersAnswers, ServerTickMs, TimestampsPerSecond);

    private static TimeSpan LongestPause(CoordinationClientOptions options, IReadOnlyList<ITransport> transports) =>
        transports is [IExplainedTransport { IsReplica: true }]
            ? TimeSpan.FromTicks(Math.Clamp(
                LongestPauseForReplica.Ticks, options.MinReconnectDelay.Ticks, options.MaxReconnectDelay.Ticks))
            : options.MaxReconnectDelay;

    private static long ToTimestamps(TimeSpan time, TimeProvider clock) =>
        (long)((Int128)time.Ticks * clock.TimestampFrequency / TimeSpan.TicksPerSecond);
}
