using Coordination.Internal;

namespace Coordination.Recipes.Placement;

/// <summary>
/// Tells since when each verdict is wanted, and which are due. A verdict whose evidence has changed begins anew. So a
/// device that came back and went again has its whole grace again.
/// </summary>
internal sealed class VerdictClock(PlacementOptions options, Func<TimeSpan> readClock)
{
    /// <summary>The longest wait. With many devices a member's turn can be years away, and no timer waits so long. One
    /// look a day costs nothing.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromDays(1);

    private readonly TimeSpan _start = readClock();
    private Dictionary<Verdict, TimeSpan> _since = [];

    /// <param name="wanted">All verdicts that are wanted at present.</param>
    /// <param name="rank">The number of members that act before this one.</param>
    /// <param name="own">The devices of this process. It takes care of them even if other members should.</param>
    /// <param name="next">The time until the next verdict becomes due; null if none will by itself.</param>
    /// <returns>The verdicts that are due, the longest wanted first.</returns>
    public List<Verdict> Due(
        IEnumerable<Verdict> wanted, int rank, IReadOnlySet<int> own, out TimeSpan? next)
    {
        TimeSpan now = readClock();
        var since = new Dictionary<Verdict, TimeSpan>();
        List<Verdict> due = [];
        next = null;
        foreach (Verdict verdict in wanted)
        {
            since[verdict] = _since.GetValueOrDefault(verdict, now);
            TimeSpan left = DelayOf(verdict, rank, own) - (now - Beginning(since[verdict]));
            if (left <= TimeSpan.Zero)
                due.Add(verdict);
            else if (next is null || left < next)
                next = left < LongestWait ? left : LongestWait;
        }

        _since = since;
        due.Sort((a, b) => (since[a], a.Device).CompareTo((since[b], b.Device)));
        return due;
    }

    /// <summary>Lets the delay of a verdict begin anew.</summary>
    public void Restart(Verdict verdict) => _since.Remove(verdict);

    private TimeSpan Beginning(TimeSpan since) =>
        PlantedBugs.IsOn(PlantedPlacementBugs.GraceFromStart) ? _start : since;

    private TimeSpan DelayOf(Verdict verdict, int rank, IReadOnlySet<int> own)
    {
        TimeSpan turn = options.Stagger * (own.Contains(verdict.Device) ? Math.Min(rank, 1) : rank);
        return verdict.Kind == VerdictKind.Out ? options.Grace + turn : turn;
    }
}
