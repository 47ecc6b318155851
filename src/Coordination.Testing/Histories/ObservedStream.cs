namespace Coordination.Testing;

/// <summary>The events that one watch stream yielded, in order. Paths are the ensemble's.</summary>
public sealed class ObservedStream
{
    private readonly List<WatchEvent> _events = [];
    private readonly List<Zxid> _happenedBefore = [];
    private readonly Func<Zxid>? _lastZxid;

    internal ObservedStream(
        string process, string path, bool isRecursive, Func<Zxid>? lastZxid, TimeSpan openedAt = default)
    {
        OpenedAt = openedAt;
        _lastZxid = lastZxid;
        Process = process;
        Path = ZPath.Parse(path);
        IsRecursive = isRecursive;
    }

    /// <summary>The process that watched.</summary>
    public string Process { get; }

    /// <summary>The watched path.</summary>
    public ZPath Path { get; }

    /// <summary>Whether the watch included everything below the path.</summary>
    public bool IsRecursive { get; }

    /// <summary>Whether the reader has left the stream. Then the last events may be missing.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>The events that the reader took.</summary>
    public IReadOnlyList<WatchEvent> Events => _events;

    /// <summary>
    /// The last zxid of the reader's server at the moment when the reader took each event. A read at that moment sees
    /// everything up to it.
    /// </summary>
    internal IReadOnlyList<Zxid> HappenedBefore => _happenedBefore;

    /// <summary>The time at which the reader began.</summary>
    internal TimeSpan OpenedAt { get; }

    internal void Add(WatchEvent change)
    {
        _events.Add(change);
        _happenedBefore.Add(_lastZxid?.Invoke() ?? Zxid.None);
    }

    internal void End() => HasEnded = true;
}
