using Coordination.Ensemble.Connections;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Holds the requests of clients after the core has slept for so long that the others may have elected a leader. The
/// proof of the replica lasts longer than that, so it would answer reads from its old term. The requests go on when the
/// replica has a proof from after the sleep, and has applied an entry of that proof's term. Only the core's thread uses
/// this class.
/// </summary>
/// <param name="held">The requests that the ensemble holds.</param>
/// <param name="patience">Two election time-outs, in the units of timestamps.</param>
internal sealed class SleepGuard(HeldRequests held, long patience)
{
    private const long Unknown = long.MaxValue;

    // Eight ticks. A follower campaigns at its tenth tick after a heartbeat, and the last heartbeat may not have left.
    private readonly long _shortestSleep = patience * 8 / 20;

    private long _tickedAt; // 0 before the first tick.
    private long _wokeAt;
    private long _neededTerm;

    /// <summary>Whether the replica has not slept, or has learned the present term since.</summary>
    public bool KnowsTerm(long now) => _neededTerm != Unknown && !HasSlept(now);

    public void OnTick(long now)
    {
        if (HasSlept(now))
            (_wokeAt, _neededTerm) = (now, Unknown);
        _tickedAt = now;
    }

    public void OnProven(long provenAt, long term)
    {
        if (_neededTerm == Unknown && provenAt >= _wokeAt)
            _neededTerm = term;
    }

    /// <summary>Lets the ensemble take requests until the next sleep, unless it is still in an old term.</summary>
    public void Renew(long appliedTerm)
    {
        if (appliedTerm >= _neededTerm)
            held.BeginAt = _tickedAt + _shortestSleep;
        held.Settle(patience);
    }

    private bool HasSlept(long now) => _tickedAt != 0 && now - _tickedAt > _shortestSleep;
}
