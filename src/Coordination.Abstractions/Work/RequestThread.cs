namespace Coordination.Work;

/// <summary>
/// A <see cref="SharedThread"/> that takes all requests of a server, and can also do the work that follows from them.
/// That work then finds its data in the processor's cache, and never waits for a lock that this thread holds.
/// </summary>
internal static class RequestThread
{
    /// <summary>
    /// Runs an item on the caller's thread soon, between requests; null if that is no request thread. Any
    /// thread may post. The items must be short, and must not block.
    /// </summary>
    [field: ThreadStatic]
    public static IWorkScheduler? Current { get; set; }
}
