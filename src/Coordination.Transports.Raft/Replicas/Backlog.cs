using System.Runtime.CompilerServices;
using Coordination.Raft;
using Coordination.Raft.Messages;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Limits the memory of entries that are committed and not applied yet. A follower can store entries faster than it
/// applies them, and the others do not wait for it. At the limit it ignores new entries, as if they were lost. The
/// leader sends them again later, or a snapshot.
/// </summary>
/// <param name="mostBytes">The limit in bytes. Entries that have arrived before may exceed it.</param>
internal sealed class Backlog(long mostBytes)
{
    public const long DefaultBytes = 256 << 20;

    // The memory of an entry beside its payload.
    private const int BytesPerEntry = 40;

    private long _bytes;

    /// <summary>Returns the memory of entries, in bytes.</summary>
    public static long SizeOf(ReadOnlySpan<Entry> entries)
    {
        long bytes = (long)BytesPerEntry * entries.Length;
        foreach (ref readonly Entry entry in entries)
            bytes += entry.Payload.Length;
        return bytes;
    }

    /// <summary>Counts committed entries. Returns their size for <see cref="Remove"/>.</summary>
    public long Add(CommittedRun run)
    {
        long bytes = SizeOf(run.Entries.Span) + ((long)Unsafe.SizeOf<Proposed>() * run.Own.Length);
        Interlocked.Add(ref _bytes, bytes);
        return bytes;
    }

    /// <summary>Notes that entries were applied, or replaced by a snapshot. Any thread may call this.</summary>
    public void Remove(long bytes) => Interlocked.Add(ref _bytes, -bytes);

    /// <summary>
    /// Whether the core must not get this input. Heartbeats and votes always pass. A request without entries does not,
    /// because its answer would make the leader send the ignored ones again at once.
    /// </summary>
    public bool Refuses(RaftInput input) =>
        input is RaftInput.Receive { Message: AppendRequest } && Volatile.Read(ref _bytes) >= mostBytes;
}
