namespace Coordination.Watches;

/// <summary>
/// Makes room in the buffers of a <see cref="WatchStream"/>, and returns false if the heap has none. An event counts as
/// told by then, so an exception would lose it for good.
/// </summary>
internal static class EventRoom
{
    public static bool TryReserve<T>(this List<T> events, int more) =>
        events.Count + more <= events.Capacity || TryGrow(events.EnsureCapacity, events.Count + more);

    public static bool TryReserve<T>(this Queue<T> events, int more) =>
        events.Count + more <= events.Capacity || TryGrow(events.EnsureCapacity, events.Count + more);

    private static bool TryGrow(Func<int, int> grow, int capacity)
    {
        try
        {
            return grow(capacity) >= capacity;
        }
        catch (OutOfMemoryException)
        {
            return false;
        }
    }
}
