namespace Coordination.Tree.Znodes;

/// <summary>The entries of new children of a large parent, which are in no part of its table yet.</summary>
/// <remarks>
/// Each entry goes to another part, and to another page of memory. The processor waits for the places of many entries
/// together about as long as for one.
/// </remarks>
internal sealed class WaitingChildren
{
    public const int Most = 32;

    private readonly ulong[] _entries = new ulong[Most];

    public int Count { get; private set; }

    /// <summary>The sum of what was read ahead. Without it the compiler would leave the reads out.</summary>
    public int Read { get; set; }

    public void Add(ulong entry) => _entries[Count++] = entry;

    /// <summary>Removes all entries. The result is valid until the next one is added.</summary>
    public ReadOnlySpan<ulong> TakeAll()
    {
        ReadOnlySpan<ulong> all = _entries.AsSpan(0, Count);
        Count = 0;
        return all;
    }
}
