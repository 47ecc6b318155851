using Coordination.Ensemble;
using Coordination.Internal;
using Coordination.Tree.Sessions;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Ends the sessions of dead replicas, on the leader. Only the replica that serves a session knows when it last heard
/// the client. A replica that is silent for the whole patience has disconnected its clients, or is dead
/// (<see cref="Exchanges"/>). So the leader ends a session when its time-out has passed after that, unless the session
/// has moved to another replica.
/// </summary>
/// <remarks>
/// Silence counts only while this replica leads and runs, and sessions can move. It adds up over pauses and terms, or
/// recurring elections would keep the locks of a dead replica for ever. That is safe, because a disconnected client
/// needs a new attachment, and each attachment ends the silence. Terms add up only after one of them has counted twice
/// the patience.
/// </remarks>
/// <param name="time">The clock.</param>
/// <param name="patience">The length of the silence after which a replica has disconnected its clients.</param>
/// <param name="logger">Is told of the sessions that end.</param>
internal sealed partial class SilentReplicas(TimeProvider time, TimeSpan patience, ILogger logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly long[] _heard = new long[byte.MaxValue + 1];
    private readonly Silence[] _silences = new Silence[byte.MaxValue + 1];
    private readonly HashSet<(SessionId, int Attach)> _proposed = [];

    // A longer gap between two ticks is a pause of this process. Ticks may be longer than the interval; the patience is
    // 50 ticks.
    private readonly TimeSpan _pause = patience / 10 > Interval ? patience / 10 : Interval;
    private readonly StrandedSessions _stranded = new(logger);
    private long _countingSince;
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

    /// <inheritdoc cref="StrandedSessions.OnFollowing" />
    public void OnFollowing() => _stranded.OnFollowing();

    /// <summary>Notes that this replica leads.</summary>
    public void OnLeading()
    {
        // Only a silence without any proof makes a replica disconnect its clients. But in its last 20 ticks, the next
        // leader may have given one. So the patience alone is not enough.
        foreach (ref Silence silence in _silences.AsSpan())
        {
            if (silence.Length < 2 * patience)
                silence = default;
        }

        _countingSince = time.GetTimestamp();
        _proposed.Clear();
    }

    /// <summary>Notes that a snapshot has replaced the tree. It may contain new attachments.</summary>
    public void OnInstalled() => Array.Clear(_silences);

    /// <summary>
    /// Ends the sessions of silent replicas. Call it with every tick. It checks at most once a second, because it
    /// visits all sessions.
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
        if (time.GetElapsedTime(_asked, now) > _pause || ensemble.BarsMoves)
            _countingSince = now;
        _asked = now;
        if (time.GetElapsedTime(_looked, now) < Interval)
            return;
        _looked = now;
        TimeSpan least = PlantedBugs.IsOn(PlantedBugs.ForgetsPatience) ? TimeSpan.Zero : patience;
        List<SessionRecord> ending =
            ensemble.ExpireSessionsOf(replica => stillLeads() ? Count(replica, now) - least : TimeSpan.Zero, _proposed);
        foreach (SessionRecord session in ending)
            Log.Expires(logger, session.Id.Value, session.Replica);
    }

    // Until a fixed moment, because the process may be paused while it visits the sessions.
    private TimeSpan Count(byte replica, long now)
    {
        long heard = Volatile.Read(ref _heard[replica]);
        Silence last = _silences[replica].Since == heard ? _silences[replica] : new(heard, heard, TimeSpan.Zero);
        TimeSpan length = last.Length + time.GetElapsedTime(Math.Max(_countingSince, last.Until), now);
        _silences[replica] = new Silence(heard, now, length);
        return length;
    }

    /// <summary>How much of the time between two timestamps has counted.</summary>
    private readonly record struct Silence(long Since, long Until, TimeSpan Length);
}
