namespace Coordination.Tests;

/// <summary>
/// Counts the bytes that an action allocates on its thread. Sometimes the runtime counts a few KiB too many, but
/// never too few. So a tight limit needs the least of several counts.
/// </summary>
internal static class Allocations
{
    private const int Attempts = 10;

    /// <summary>Runs the action once to warm it up, and then returns the least of several counts.</summary>
    public static long Of(Action action)
    {
        action();
        return Least(action, enough: 0);
    }

    /// <summary>Returns the least of several counts. It stops at the first count that is small enough.</summary>
    public static long Least(Action action, long enough)
    {
        long least = long.MaxValue;
        for (int i = 0; i < Attempts && least > enough; i++)
            least = Math.Min(least, Once(action));
        return least;
    }

    /// <summary>Counts once. Use it if the action cannot be repeated, or if its first run is the subject.</summary>
    public static long Once(Action action)
    {
        long before = GC.GetAllocatedBytesForCurrentThread();
        action();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
