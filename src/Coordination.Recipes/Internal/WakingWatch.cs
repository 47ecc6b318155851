namespace Coordination.Recipes.Internal;

/// <summary>A watch for a loop that reads the present state after each event.</summary>
internal static class WakingWatch
{
    /// <summary>All changes during one reading make one event, and so cost one more reading.</summary>
    public static WatchOptions Options { get; } = new() { BufferedEvents = 1 };
}
