using Coordination.Ensemble;
using Coordination.Internal;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Ends the sessions of dead replicas, on the leader. Only the replica that serves a session knows when it last heard
/// the client. A replica that is silent for the whole patience has disconnected its clients, or is dead
/// (<see cref="Exchanges"/>). So the leader ends a session when its time-out has passed after that, unless the session
/// has moved to another replica.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="patience">The length of the silence after which a replica has disconnected its clients.</param>
/// <param name="logger">See <see cref="StrandedSessions"/>.</param>
internal sealed class SilentReplicas(TimeProvider time, TimeSpan patience, ILogger logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly long[] _heard = new long[byte.MaxValue + 1];

    // A longer gap between two ticks is a pause of this process. Ticks may be longer than the interval; the patience is
    // 50 ticks.
    private readonly TimeSpan _pause = patience / 10 > Interval ? patience / 10 : Interval;
    private readonly StrandedSessions _stranded = new(logger);
    private long _leadingSince;
    private long _looked;
    private long _asked;

    /// <summary>
    /// Notes that a replica serves clients: it has reported so, or has just got a session. A replica that serves
    /// nobody, because it must catch up, does not count. It may be alive, but it hears no client. Any thread may call
    /// this.
    /// </summary>
    public void OnHeard(byte replica)
    {
        Volatile.Write(ref _heard[replica], time.GetTimestamp());
        _stranded.OnServing(replica);
    }

    /// <inheritdoc cref="StrandedSessions.OnIdle" />
    public void OnIdle(byte replica) => _stranded.OnIdle(replica);

    /// <inheritdoc cref="StrandedSessions.OnUnreachable" />
    public void OnUnreachable(byte replica) => _stranded.OnUnreachable(replica);

    /// <summary>Notes that this replica leads. The silence of the others is counted from here on.</summary>
    public void OnLeading()
    {
        _leadingSince = time.GetTimestamp();
        _stranded.OnLeading();
    }

    /// <summary>
    /// Ends the sessions of silent replicas. Call it with every tick. It checks at most once a second, because it
    /// visits all sessions. After a pause of this process, the silence is counted again from the start.
    /// </summary>
    /// <param name="ensemble">The ensemble that has the sessions.</param>
    /// <param name="stillLeads">
    /// Whether this replica has led all the time. A follower does not hear the other followers, and may be proven all
    /// the same. So this is asked after the ensemble has checked its proof.
    /// </param>
    public void ExpireSessions(CoordinationEnsemble ensemble, Func<bool> stillLeads)
    {
        _stranded.MoveTo(ensemble);
        long now = time.GetTimestamp();
        if (time.GetElapsedTime(_asked, now) > _pause)
            _leadingSince = now;
        _asked = now;
        if (time.GetElapsedTime(_looked, now) < Interval)
            return;
        _looked = now;
        TimeSpan least = PlantedBugs.IsOn(PlantedBugs.ForgetsPatience) ? TimeSpan.Zero : patience;
        ensemble.ExpireSessionsOf(replica => stillLeads() ? SilenceOf(replica, now) - least : TimeSpan.Zero);
    }

    // Until a fixed moment, because the process may be paused while it visits the sessions.
    private TimeSpan SilenceOf(byte replica, long now) =>
        time.GetElapsedTime(Math.Max(_leadingSince, Volatile.Read(ref _heard[replica])), now);
}
