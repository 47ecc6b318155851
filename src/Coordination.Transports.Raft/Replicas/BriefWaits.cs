namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Limits how long the core waits for the ensemble. One command can keep the ensemble for seconds, such as the end of
/// a session with a million znodes. A core that waited for it would send no heartbeats. So it gives up soon, and does
/// not try again before its next tick. Only the installation of a snapshot waits without a limit.
/// </summary>
/// <param name="longest">The longest wait.</param>
internal sealed class BriefWaits(TimeSpan longest)
{
    private bool _hasGivenUp;

    public void OnTick() => _hasGivenUp = false;

    /// <summary>Makes a change of the ensemble. Returns false if the ensemble is busy.</summary>
    /// <param name="change">Gets the longest wait, and returns whether the change was made.</param>
    public bool Try(Func<TimeSpan, bool> change)
    {
        if (_hasGivenUp)
            return false;
        ActorThread.HandOn();
        _hasGivenUp = !change(longest);
        return !_hasGivenUp;
    }
}
