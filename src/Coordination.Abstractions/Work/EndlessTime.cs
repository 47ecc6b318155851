namespace Coordination.Work;

/// <summary>Times that users write to mean "never".</summary>
internal static class EndlessTime
{
    /// <summary>100 years. Nothing waits that long, and it still fits into 64 bits as nanoseconds.</summary>
    public static readonly TimeSpan Never = TimeSpan.FromDays(36_500);

    /// <summary>
    /// Returns a time that can be added to a clock: <see cref="Never"/> for an infinite or a longer one. Such sums
    /// keep their order, unlike sums that stop at <see cref="TimeSpan.MaxValue"/>.
    /// </summary>
    public static TimeSpan Finite(this TimeSpan time) =>
        time == Timeout.InfiniteTimeSpan || time > Never ? Never : time;
}
