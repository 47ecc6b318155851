namespace Coordination.Raft.Log;

/// <summary>
/// A list of entries in arrays of a limited length. No change copies more than one array, so a log of millions of
/// entries delays no heartbeat. Other threads read views of the arrays while the list grows. So an element is never
/// overwritten once it is set. A change that would overwrite one continues in a new array.
/// </summary>
internal sealed class EntryChunks
{
    /// <summary>
    /// An array of this length has less than 85,000 bytes. The garbage collector puts a larger one into the oldest
    /// generation, which keeps its payloads long after the log has dropped it.
    /// </summary>
    public const int ChunkLength = 2_048;

    private const int LeastLength = 4;

    // All but the last are full.
    private List<Entry[]> _chunks = [];

    // The size of the payloads that each chunk had when it became full. The last chunk has none.
    private List<long> _payloads = [];

    // The number of entries that were removed from the first chunk. It has room for that many fewer.
    private int _skipped;
    private bool _mustCopy;

    /// <param name="entries">The first entries, which are copied.</param>
    public EntryChunks(ReadOnlySpan<Entry> entries = default)
    {
        Count = entries.Length;
        for (; entries.Length > ChunkLength; entries = entries[ChunkLength..])
            AddChunk(entries[..ChunkLength].ToArray());
        AddChunk(entries.ToArray());
    }

    public int Count { get; private set; }

    public Entry this[int at]
    {
        get
        {
            (int chunk, int offset) = Locate(at);
            return _chunks[chunk][offset];
        }
    }

    public void Add(Entry entry)
    {
        (int chunk, int offset) = Locate(Count);
        if (chunk == _chunks.Count)
            AddChunk(new Entry[ChunkLength]);
        else if (_mustCopy || offset == _chunks[chunk].Length)
            Replace(chunk, _chunks[chunk].AsSpan(0, offset), Math.Max(LeastLength, 2 * offset));
        _mustCopy = false;
        _chunks[chunk][offset] = entry;
        Count++;
    }

    /// <summary>Removes all entries but a number of first ones.</summary>
    public void KeepFirst(int count)
    {
        int kept = Math.Min(_chunks.Count, Locate(count).Chunk + 1);
        _payloads.RemoveRange(kept - 1, _chunks.Count - kept);
        _chunks.RemoveRange(kept, _chunks.Count - kept);
        (Count, _mustCopy) = (count, true);
    }

    /// <summary>Removes a number of first entries. No array refers to their payloads afterwards.</summary>
    public void RemoveFirst(int count)
    {
        (int chunk, int offset) = Locate(count);
        Entry[] first = chunk < _chunks.Count ? _chunks[chunk] : [];
        int removed = Math.Min(chunk, _chunks.Count - 1);
        _payloads.RemoveRange(0, removed);
        _chunks.RemoveRange(1, removed);
        _skipped = _chunks.Count == 1 ? 0 : (count + _skipped) % ChunkLength;
        Count -= count;
        Replace(0, first.AsSpan(offset, Math.Min(Count, first.Length - offset)), first.Length);
    }

    /// <summary>The number of entries from a place on that are in the same array.</summary>
    public int CountTogether(int at) => Math.Min(Count - at, ChunkLength - ((at + _skipped) % ChunkLength));

    /// <summary>Returns a view of entries, or a copy if they are in several arrays.</summary>
    public ReadOnlyMemory<Entry> Slice(int at, int count)
    {
        if (count <= CountTogether(at))
            return View(at, count);
        var copy = new Entry[count];
        for (int done = 0; done < count;)
        {
            ReadOnlyMemory<Entry> next = View(at + done, Math.Min(count - done, CountTogether(at + done)));
            next.CopyTo(copy.AsMemory(done));
            done += next.Length;
        }

        return copy;
    }

    /// <summary>Returns the size of the payloads of entries, in bytes. It reads at most two chunks.</summary>
    public long PayloadOf(int at, int count)
    {
        RaftInvariantException.Require(count == 0 || at + count <= Count, "Only entries of the log have a size.");
        long bytes = 0;
        for (int end = at + count, together; at < end; at += together)
        {
            together = Math.Min(end - at, CountTogether(at));
            bytes += together == ChunkLength && at + together < Count
                ? _payloads[Locate(at).Chunk]
                : PayloadOf(View(at, together).Span);
        }

        return bytes;
    }

    public EntryChunks Clone()
    {
        _mustCopy = true;
        var clone = (EntryChunks)MemberwiseClone();
        clone._chunks = [.. _chunks];
        clone._payloads = [.. _payloads];
        return clone;
    }

    private static long PayloadOf(ReadOnlySpan<Entry> entries)
    {
        long bytes = 0;
        foreach (ref readonly Entry entry in entries)
            bytes += entry.Payload.Length;
        return bytes;
    }

    private void AddChunk(Entry[] chunk)
    {
        if (_chunks is [.., var full])
            _payloads.Add(PayloadOf(full));
        _chunks.Add(chunk);
    }

    private (int Chunk, int Offset) Locate(int at)
    {
        (int chunk, int offset) = Math.DivRem(at + _skipped, ChunkLength);
        return (chunk, chunk == 0 ? at : offset);
    }

    private ReadOnlyMemory<Entry> View(int at, int count)
    {
        (int chunk, int offset) = Locate(at);
        return count == 0 ? default : _chunks[chunk].AsMemory(offset, count);
    }

    private void Replace(int chunk, ReadOnlySpan<Entry> entries, int length)
    {
        _chunks[chunk] = new Entry[Math.Min(length, chunk == 0 ? ChunkLength - _skipped : ChunkLength)];
        entries.CopyTo(_chunks[chunk]);
    }
}
