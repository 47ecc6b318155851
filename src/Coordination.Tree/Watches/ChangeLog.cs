using Coordination.Tree.Commands;

namespace Coordination.Tree.Watches;

/// <summary>
/// The latest changes, up to a limit of number and size. After a reconnect, persistent watches get the changes that
/// they missed from it (RAFT.md §6.6). Each server process has its own, which is neither replicated nor part of
/// snapshots.
/// </summary>
public sealed class ChangeLog
{
    /// <summary>The default number of changes.</summary>
    public const int DefaultChanges = 100_000;

    /// <summary>The default size in bytes: 16 MiB.</summary>
    public const long DefaultBytes = 16 << 20;

    /// <summary>
    /// The distance at which the rings are fetched ahead, in cache lines. They are larger than the processor's fast
    /// caches, and a set would wait for them for 3 % of its time.
    /// </summary>
    internal const int LinesAhead = 4;

    /// <summary>The memory for a change without the characters of its path.</summary>
    private const int OverheadBytes = 80;

    private readonly int _mostChanges;
    private readonly long _mostBytes;

    // A ring whose length is a power of two. It grows up to the limit and never shrinks. It has no references, so the
    // garbage collector does not look at it.
    private Entry[] _ring = new Entry[64];

    // The changes that have an ACL, or that somebody has asked for, at their places in the ring. The path of a change
    // is the root until somebody asks for it. Null until there is such a change.
    private Change[]? _whole;
    private readonly PathTexts _texts = new();
    private int _first;
    private long _bytes;

    /// <summary>Creates an empty log.</summary>
    /// <param name="since">The current zxid of the tree. The log contains all later changes.</param>
    /// <param name="mostChanges">The largest number of changes; 0 for none.</param>
    /// <param name="mostBytes">The largest size in bytes. A character of a path counts as two bytes. The log never has
    /// more than 2 GiB.</param>
    public ChangeLog(Zxid since, int mostChanges = DefaultChanges, long mostBytes = DefaultBytes)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(mostChanges);
        ArgumentOutOfRangeException.ThrowIfNegative(mostBytes);
        CompleteAbove = since;
        _mostChanges = mostChanges;
        _mostBytes = Math.Min(mostBytes, PathTexts.MostCharacters * (long)sizeof(char));
    }

    /// <summary>The number of changes in the log.</summary>
    public int Count { get; private set; }

    /// <summary>The log contains all changes after this zxid. Some of the earlier ones have been removed.</summary>
    public Zxid CompleteAbove { get; private set; }

    /// <summary>Returns a change; 0 is the oldest.</summary>
    public ref readonly Change this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)index, (uint)Count);
            int place = PlaceOf(index);
            Entry entry = _ring[place];
            ref Change change = ref WholeAt(place);
            if (change.Path.IsRoot)
                change = change with { Path = _texts.Read(entry.PathAt, entry.PathLength) };
            return ref change;
        }
    }

    /// <summary>
    /// Adds a change and removes the oldest ones above the limit. The zxid must not be smaller than that of the last
    /// change.
    /// </summary>
    public void Add(in Change change)
    {
        string path = change.Path.Value;
        _bytes += SizeOf(path.Length);
        while (Count > 0 && (Count >= _mostChanges || _bytes > _mostBytes))
            DropOldest();
        if (Count >= _mostChanges || _bytes > _mostBytes)
        {
            (CompleteAbove, _bytes) = (change.Zxid, 0); // It does not fit even alone.
            return;
        }

        if (Count == _ring.Length)
            Grow();
        int place = PlaceOf(Count++);
        Prefetch.Line(ref _ring[place], LinesAhead);
        _ring[place] = new Entry(change.Zxid, change.Type, _texts.Add(path), path.Length);
        if (change.Acl is not null || change.ParentAcl is not null)
            WholeAt(place) = change with { Path = ZPath.Root };
    }

    /// <summary>
    /// Finds the changes after a zxid: they are at <paramref name="first"/> and all later indexes. Returns false if the
    /// log does not contain all of them.
    /// </summary>
    public bool TryReplay(Zxid after, out int first)
    {
        first = Count;
        if (after < CompleteAbove)
            return false;

        int low = 0;
        while (low < first)
        {
            int middle = (low + first) / 2;
            if (_ring[PlaceOf(middle)].Zxid > after)
                first = middle;
            else
                low = middle + 1;
        }

        return true;
    }

    private static long SizeOf(int pathLength) => OverheadBytes + (2L * pathLength);

    private int PlaceOf(int index) => (_first + index) & (_ring.Length - 1);

    private ref Change WholeAt(int place)
    {
        ref Entry entry = ref _ring[place];
        ref Change change = ref (_whole ??= new Change[_ring.Length])[place];
        if (!entry.IsWhole)
            (entry.IsWhole, change) = (true, new Change(entry.Zxid, entry.Type, ZPath.Root));
        return ref change;
    }

    private void DropOldest()
    {
        Prefetch.Line(ref _ring[_first], LinesAhead);
        Entry oldest = _ring[_first];
        CompleteAbove = oldest.Zxid;
        _bytes -= SizeOf(oldest.PathLength);
        _texts.DropOldest(oldest.PathLength);
        if (oldest.IsWhole)
            WholeAt(_first) = default;
        _first = PlaceOf(1);
        Count--;
    }

    private void Grow()
    {
        _ring = Doubled(_ring);
        _whole = _whole is null ? null : Doubled(_whole);
        _first = 0;
    }

    private T[] Doubled<T>(T[] ring)
    {
        var larger = new T[2 * ring.Length];
        int toTheEnd = Math.Min(Count, ring.Length - _first);
        Array.Copy(ring, _first, larger, 0, toTheEnd);
        Array.Copy(ring, 0, larger, toTheEnd, Count - toTheEnd);
        return larger;
    }

    private record struct Entry(Zxid Zxid, WatchEventType Type, uint PathAt, int PathLength)
    {
        /// <summary>Whether <see cref="_whole"/> has this change too.</summary>
        public bool IsWhole { get; set; }
    }
}
