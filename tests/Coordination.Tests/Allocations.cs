namespace Coordination.Tests;

/// <summary>
/// Counts the bytes that an action allocates on its thread. Now and then the runtime adds some KiB to a count, and
/// nothing takes away. So one count bears only a limit with much more room than that.
/// </summary>
internal static class Allocations
{
    private const int Attempts = 10;

    /// <summary>The least count of several, once the action has run before.</summary>
    public static long Of(Action action)
    {
        action();
        return Least(action, enough: 0);
    }

    /// <summary>The least count of several. The first one that is small enough ends the counting.</summary>
    public static long Least(Action action, long enough)
    {
        long least = long.MaxValue;
        for (int i = 0; i < Attempts && least > enough; i++)
            least = Math.Min(least, Once(action));
        return least;
    }

    /// <summary>One count, for an action that cannot be repeated, or whose first run matters.</summary>
    public static long Once(Action action)
    {
        long before = GC.GetAllocatedBytesForCurrentThread();
        action();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
