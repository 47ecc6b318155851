namespace Coordination.Testing;

/// <summary>
/// Yields smaller schedules that may fail too, much smaller ones first: without half of the faults, without a quarter,
/// … without one; then with one fault changed to smaller numbers. Every result has fewer faults, or as many with less
/// time or lower process numbers. So shrinking always ends.
/// </summary>
internal static class FaultScheduleShrinker
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Millisecond = TimeSpan.FromMilliseconds(1);

    public static IEnumerable<FaultSchedule> Shrink(FaultSchedule schedule) =>
        WithFewer(schedule).Concat(WithSmaller(schedule));

    /// <summary>The schedule without some of its faults.</summary>
    public static IEnumerable<FaultSchedule> WithFewer(FaultSchedule schedule) =>
        WithFewer(schedule.Faults).Select(faults => new FaultSchedule(faults));

    /// <summary>A list without all of its items, without a half, a quarter, and so on.</summary>
    public static IEnumerable<IEnumerable<T>> WithFewer<T>(IReadOnlyList<T> items)
    {
        for (int size = items.Count; size > 0; size /= 2)
        {
            for (int from = 0; from + size <= items.Count; from += size)
                yield return items.Take(from).Concat(items.Skip(from + size));
        }
    }

    /// <summary>The schedule with smaller numbers in one of its faults.</summary>
    public static IEnumerable<FaultSchedule> WithSmaller(FaultSchedule schedule) =>
        from index in Enumerable.Range(0, schedule.Faults.Count)
        from smaller in Smaller(schedule.Faults[index])
        select new FaultSchedule(schedule.Faults.Select((fault, at) => at == index ? smaller : fault));

    private static IEnumerable<ScheduledFault> Smaller(ScheduledFault fault) =>
        Smaller(fault.Time).Select(time => fault with { Time = time })
            .Concat(Smaller(fault.At).Select(at => fault with { At = at }))
            .Concat(Enumerable.Range(0, fault.Process).Select(process => fault with { Process = process }));

    // Round numbers read best.
    private static IEnumerable<TimeSpan> Smaller(TimeSpan time)
    {
        var tried = new HashSet<TimeSpan> { time };
        TimeSpan[] candidates =
        [
            TimeSpan.Zero, Floor(time / 2, Second), Floor(time, Second), time - Second, Floor(time / 2, Millisecond),
            Floor(time, Millisecond),
        ];
        return candidates.Where(candidate => candidate >= TimeSpan.Zero && tried.Add(candidate));
    }

    private static TimeSpan Floor(TimeSpan time, TimeSpan unit) => new(time.Ticks / unit.Ticks * unit.Ticks);
}
