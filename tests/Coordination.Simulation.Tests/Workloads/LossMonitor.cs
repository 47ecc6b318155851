using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Workloads;

/// <summary>
/// Sees to it that every session of a client is said to be lost when it can no longer be proven, to the moment, not
/// before it says so itself, and that the next one finds nothing of what it held, be it of the same id.
/// </summary>
internal sealed class LossMonitor(SimulatedProcess process)
{
    // Timers have whole milliseconds, one at least; and after a pause everything that is due comes at once, in any
    // order.
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(2);

    private readonly Dictionary<SessionId, ICoordinationSession> _lost = [];
    private int _heldCount;

    public async Task RunAsync()
    {
        ICoordinationSession? followed = null;
        await foreach (ConnectionChange change in process.Client.WatchConnectionAsync())
        {
            ICoordinationSession session = process.Client.Session;
            if (_lost.Values.FirstOrDefault(each => each.IsValid) is { } again)
                process.Simulation.Fail($"{process} takes session {again.Id} for proven, which was lost.");
            if (session == followed || session.Lost.IsCancellationRequested)
                continue;
            followed = session;
            _ = FollowAsync(session);
            _ = HoldAsync(session);
        }
    }

    /// <summary>Holds a znode by each session, and looks for that of the one before.</summary>
    private async Task HoldAsync(ICoordinationSession session)
    {
        string name = process.Name.Replace('/', '-'); // A process that was restarted has a slash in its name.
        ZPath before = $"/held-{name}-{_heldCount}";
        ZPath own = $"/held-{name}-{++_heldCount}";
        try
        {
            Stat? found = await process.Client.ExistsAsync(before);
            if (found?.EphemeralOwner == session.Id)
                process.Simulation.Fail($"{process} finds {before} again, which session {session.Id} had lost.");
            if (session.IsValid) // Else it would be the next session's.
                await process.Client.CreateAsync(own, mode: CreateMode.Ephemeral);
        }
        catch (Exception error) when (error is CoordinationException or ObjectDisposedException)
        {
            // The next session looks.
        }
    }

    private async Task FollowAsync(ICoordinationSession session)
    {
        using CancellationTokenRegistration registration = session.Lost.Register(() =>
        {
            _lost[session.Id] = session;
            if (session.IsValid)
                process.Simulation.Fail($"{process} hears that session {session.Id} is lost, which says it is proven.");
        });
        while (!session.Lost.IsCancellationRequested)
        {
            await WaitUntilAsync(session.ValidUntil);
            if (session.IsValid)
                continue; // It was proven anew meanwhile.
            long before = process.TimeProvider.GetTimestamp();
            await process.TimeProvider.DelayAsync(Moment);
            bool wasPaused = process.TimeProvider.GetElapsedTime(before) > 2 * Moment;
            if (!wasPaused && !session.Lost.IsCancellationRequested)
                process.Simulation.Fail($"{process} does not hear that session {session.Id} is lost.");
        }
    }

    private async Task WaitUntilAsync(long timestamp)
    {
        long now = process.TimeProvider.GetTimestamp();
        if (timestamp > now)
            await process.TimeProvider.DelayAsync(process.TimeProvider.GetElapsedTime(now, timestamp));
    }
}
