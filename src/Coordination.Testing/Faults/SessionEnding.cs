using Coordination.Requests;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// Tries every second to end a session, until a server confirms it. An attempt fails if its server is down or has no
/// leader, or if the client takes its session back before it is closed.
/// </summary>
/// <param name="findServer">Returns the server for the next attempt.</param>
/// <param name="ticket">The session.</param>
/// <param name="clock">Times the attempts.</param>
internal sealed class SessionEnding(Func<ServerEnd> findServer, SessionTicket ticket, TimeProvider clock)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly List<(ServerEnd Server, SessionEnder Ender)> _attempts = [];

    /// <summary>The identities of the client. Apache ZooKeeper may require them even to close a session.</summary>
    public IEnumerable<AuthRequest> Credentials { get; init; } = [];

    /// <summary>Whether to try again after so many attempts.</summary>
    public Predicate<int> GoesOn { get; init; } = static _ => true;

    public void Start()
    {
        ServerEnd server = findServer();
        var ender = new SessionEnder(server.Transport, ticket, Credentials);
        _attempts.Add((server, ender));
        WorkScheduler.For(server.TimeProvider).Post(ender.Start);
        new DelayedWork(clock, Look).Start(Pause);
    }

    // Earlier attempts stay open until the end, as their server may only be slow.
    private void Look()
    {
        if (!_attempts.Exists(static attempt => attempt.Ender.IsDone) && GoesOn(_attempts.Count))
        {
            Start();
            return;
        }

        foreach ((ServerEnd server, SessionEnder ender) in _attempts.Where(static attempt => !attempt.Ender.IsOver))
            WorkScheduler.For(server.TimeProvider).Post(ender.Stop);
    }
}
