using Coordination.Requests;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// Tries to end a session until a server confirms it. An attempt fails if its server is down or has no leader, or if
/// the client takes its session back before it is closed.
/// </summary>
/// <param name="findServer">Returns the server for the next attempt.</param>
/// <param name="ticket">The session.</param>
/// <param name="clock">Times the attempts.</param>
internal sealed class SessionEnding(Func<ServerEnd> findServer, SessionTicket ticket, TimeProvider clock)
{
    private static readonly TimeSpan ShortestPause = TimeSpan.FromSeconds(1);

    private readonly List<(ServerEnd Server, EndingAttempt Attempt)> _attempts = [];
    private TimeSpan _pause = ShortestPause;
    private TimeSpan _waited;

    /// <summary>The identities of the client. Apache ZooKeeper may require them even to close a session.</summary>
    public IEnumerable<AuthRequest> Credentials { get; init; } = [];

    /// <summary>Whether to try again after so much time.</summary>
    public Predicate<TimeSpan> GoesOn { get; init; } = static _ => true;

    public void Start()
    {
        ServerEnd server = findServer();
        var attempt = new EndingAttempt(server.Transport, ticket, Credentials);
        _attempts.Add((server, attempt));
        WorkScheduler.For(server.TimeProvider).Post(attempt.Start);
        new DelayedWork(clock, Look).Start(_pause);
    }

    private void Look()
    {
        _waited += _pause;
        if (_attempts.Exists(static one => one.Attempt.IsDone) || !GoesOn(_waited))
        {
            StopAll();
            return;
        }

        // Each attempt takes the session from the one before. So on a slow server the next one needs more time.
        _pause = _attempts[^1] is { Server.IsGone: false, Attempt.IsOver: false } ? 2 * _pause : ShortestPause;
        Start();
    }

    private void StopAll()
    {
        foreach ((ServerEnd server, EndingAttempt attempt) in _attempts.Where(static one => !one.Attempt.IsOver))
            WorkScheduler.For(server.TimeProvider).Post(attempt.Stop);
    }
}
