namespace Coordination.Raft;

/// <summary>
/// An entry of the log. It is a value, because the log keeps 100,000 entries long enough for the garbage collector to
/// copy each object twice.
/// </summary>
internal readonly struct Entry(long index, long term, EntryKind kind, ReadOnlyMemory<byte> payload)
{
    /// <summary>The index in the log, from 1.</summary>
    public long Index { get; } = index;

    /// <summary>The term of the leader that created it.</summary>
    public long Term { get; } = term;

    public EntryKind Kind { get; } = kind;

    /// <summary>The content. The core does not read the content of a command.</summary>
    public ReadOnlyMemory<byte> Payload { get; } = payload;

    /// <summary>The index and the term together.</summary>
    public LogPosition Position => new(Index, Term);
}
