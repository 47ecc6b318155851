namespace Coordination.Work;

/// <summary>
/// Tells the library's threads that many clients share from all others. Code of the application may block, so it must
/// not run there.
/// </summary>
internal static class SharedThread
{
    [ThreadStatic]
    private static bool _isCurrent;

    /// <summary>Whether the caller runs on such a thread.</summary>
    public static bool IsCurrent => _isCurrent;

    /// <summary>Marks the caller's thread for good.</summary>
    public static void Mark() => _isCurrent = true;

    /// <summary>Marks the caller's thread until the result is disposed.</summary>
    public static Marking MarkForNow()
    {
        var marking = new Marking(_isCurrent);
        _isCurrent = true;
        return marking;
    }

    /// <summary>Restores the earlier mark of the thread when it is disposed.</summary>
    public readonly ref struct Marking(bool wasMarked)
    {
        public void Dispose() => _isCurrent = wasMarked;
    }
}
