using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using Coordination.Ensemble;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Finds a replica whose state differs from that of the others, because of a bug or bad memory. Nothing else would find
/// it. At regular intervals, each replica logs the digest of its state. When a majority of the voters has logged the
/// same digest, a replica with another one stops, even the leader. Without such a majority the right state is unknown,
/// and all continue. It belongs to the applier's thread. An entry is <c>version u8 = 1 | replica u8 | index i64 |
/// digest u128</c>, little-endian.
/// </summary>
/// <param name="ensemble">The ensemble with the state.</param>
/// <param name="self">The number of this replica.</param>
/// <param name="interval">
/// The number of entries from one digest to the next, the same on all replicas; 0 for no digests.
/// </param>
/// <param name="logger">The logger for differences between replicas.</param>
internal sealed partial class StateDigests(CoordinationEnsemble ensemble, byte self, int interval, ILogger logger)
{
    private const byte Version = 1;
    private const int IndexAt = 2;
    private const int DigestAt = 10;
    private const int Length = 26;

    // The number of own digests that are kept. The digests of the others follow soon, after the entries that were
    // pending.
    private const int MostKept = 1_024;

    private readonly Dictionary<long, Comparison> _comparisons = [];

    /// <summary>Creates the payload of an entry: the digest of a replica at an index.</summary>
    public static byte[] ToBytes(byte replica, long index, UInt128 digest)
    {
        byte[] payload = new byte[Length];
        (payload[0], payload[1]) = (Version, replica);
        BinaryPrimitives.WriteInt64LittleEndian(payload.AsSpan(IndexAt), index);
        BinaryPrimitives.WriteUInt128LittleEndian(payload.AsSpan(DigestAt), digest);
        return payload;
    }

    /// <summary>Checks the format of a logged digest.</summary>
    /// <exception cref="StorageException">A later version wrote the entry.</exception>
    public static void RequireKnown(in Entry entry)
    {
        if (entry.Payload.Span is not [Version, ..] || entry.Payload.Length != Length)
            throw new StorageException(StorageFault.TooNew, $"Entry {entry.Index} has a digest of a later version.");
    }

    /// <summary>The number of these entries up to and including the one at which the next digest is due.</summary>
    public int CountToNext(ReadOnlySpan<Entry> entries) => interval == 0
        ? entries.Length
        : (int)Math.Min(entries.Length, interval - ((entries[0].Index - 1) % interval));

    /// <summary>Returns the digest to log, if one is due at this index.</summary>
    public bool TryTake(long index, [NotNullWhen(true)] out PeerMessage.Digest? message)
    {
        message = null;
        if (interval == 0 || index % interval != 0)
            return false;
        UInt128 digest = ensemble.Digest;
        _comparisons[index] = new Comparison(digest, []);
        _comparisons.Remove(index - (MostKept * (long)interval));

        message = new PeerMessage.Digest(ToBytes(self, index, digest));
        return true;
    }

    /// <summary>Compares a logged digest with those of the other replicas.</summary>
    /// <exception cref="StorageException">This replica has diverged.</exception>
    public void Compare(in Entry entry, Membership members)
    {
        RequireKnown(entry);
        ReadOnlySpan<byte> payload = entry.Payload.Span;
        byte replica = payload[1];
        long index = BinaryPrimitives.ReadInt64LittleEndian(payload[IndexAt..]);
        UInt128 digest = BinaryPrimitives.ReadUInt128LittleEndian(payload[DigestAt..]);
        if (!_comparisons.TryGetValue(index, out Comparison? comparison))
            return; // It is decided, or this replica started after it.

        comparison.Said[replica] = digest;
        byte[] same = [.. comparison.Said.Where(said => said.Value == digest).Select(said => said.Key)];
        if (same.Count(id => members.Voters.Contains(id)) <= members.Voters.Length / 2)
        {
            if (digest != comparison.Own)
                Log.Differ(logger, self, replica, index);
            return;
        }

        _comparisons.Remove(index);
        if (digest == comparison.Own)
            return;
        throw new StorageException(StorageFault.Diverged,
            $"The state of this replica differs at entry {index} from that of the replicas {string.Join(", ", same)}, "
            + "which are the majority, although all have applied the same entries. The cause is bad memory or a bug.");
    }

    /// <summary>The digests of the replicas at one entry.</summary>
    /// <param name="Own">The digest of this replica.</param>
    /// <param name="Said">The logged digests, by replica.</param>
    private sealed record Comparison(UInt128 Own, SortedDictionary<byte, UInt128> Said);
}
