namespace Coordination.Transports.Raft.Replicas;

/// <summary>The progress of the transfer that a replica receives.</summary>
/// <param name="Index">The last entry in the snapshot.</param>
/// <param name="Sender">The replica that sends it.</param>
/// <param name="LastPartAt">When the last part was written, as a timestamp.</param>
/// <param name="Interval">The time between the last two parts; zero after the first one.</param>
/// <param name="IsComplete">Whether all parts have come, and the snapshot is being checked.</param>
internal sealed record IncomingSnapshot(long Index, byte Sender, long LastPartAt, TimeSpan Interval, bool IsComplete)
{
    // If the sender has vanished, the receiver loses this time.
    private const double LeastPatienceSeconds = 2;
    private const double MostPatienceSeconds = 30;
    private const int PatienceIntervals = 3;

    /// <summary>Whether the next part is so late that a new leader should not wait for it.</summary>
    public bool HasStalled(TimeProvider time) => !IsComplete && time.GetElapsedTime(LastPartAt).TotalSeconds
        > Math.Clamp(PatienceIntervals * Interval.TotalSeconds, LeastPatienceSeconds, MostPatienceSeconds);
}
