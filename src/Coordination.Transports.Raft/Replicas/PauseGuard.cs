using Coordination.Ensemble;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Holds the requests of clients after the core has stood still for so long that the others may have elected a leader.
/// The proof of the replica lasts longer than that, so it would answer reads from its old term. The requests go on when
/// the replica has a proof from after the pause, and has applied what was committed then. Only the core's thread uses
/// this class.
/// </summary>
/// <param name="ensemble">The ensemble that serves the clients.</param>
/// <param name="shortestPause">The shortest time without a tick in which an election is possible.</param>
internal sealed class PauseGuard(CoordinationEnsemble ensemble, long shortestPause)
{
    private const long Unknown = long.MaxValue;

    private long _tickedAt; // 0 before the first tick.
    private long _wokeAt;
    private long _neededIndex;
    private bool _hasPaused;

    public void OnTick(long now)
    {
        if (_tickedAt != 0 && now - _tickedAt > shortestPause)
            (_wokeAt, _neededIndex, _hasPaused) = (now, Unknown, true);
        _tickedAt = now;
    }

    /// <summary>Notes a proof, and the commit index that came with it.</summary>
    public void OnProven(long provenAt, long commit)
    {
        if (_neededIndex == Unknown && provenAt >= _wokeAt)
            _neededIndex = commit;
    }

    /// <summary>Lets the ensemble take requests until the next pause, unless it still has to catch up.</summary>
    public void Renew(long applied)
    {
        if (applied < _neededIndex)
            return;
        ensemble.TakeRequestsUntil(_tickedAt + shortestPause);
        if (!_hasPaused)
            return;
        _hasPaused = false;
        ActorThread.HandOn(); // The ensemble may be busy.
        ensemble.ReleaseHeld(); // On a starved machine, the next tick may end another pause.
    }
}
