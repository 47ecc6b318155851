using System.Buffers.Binary;
using Coordination.Raft;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Snapshots;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Refuses damaged snapshots: see <see cref="RaftReplicaOptions.RefuseDamagedSnapshot"/>.</summary>
internal static class SnapshotCheck
{
    private const int PieceBytes = 256 << 10;

    /// <param name="fault">A sentence with the file and its fault.</param>
    public static void Refuse(string fault) =>
        throw new StorageException(StorageFault.Damaged, $"{fault} Move the .snap file away to do without it.");

    /// <summary>Checks the checksums and the ends of the snapshots that a start does not load.</summary>
    public static void RequireOlderWhole(SnapshotFiles files)
    {
        foreach (LogPosition position in files.List().Skip(1))
            RequireWhole(files, position);
    }

    /// <summary>Checks the checksums and the end of a snapshot, if it exists.</summary>
    private static void RequireWhole(SnapshotFiles files, LogPosition position)
    {
        using IReadableFile? file = files.Open(position);
        if (file is not null && LaterVersion.Read(files.Locate(position), () => FindFault(file)) is { } fault)
            Refuse(files.Describe(position, fault));
    }

    /// <summary>Checks the checksums and the end of a snapshot; null if they are right. Builds no tree.</summary>
    /// <param name="file">The snapshot.</param>
    /// <param name="isOver">Returns true to cancel. The snapshot then seems to end there.</param>
    public static string? FindFault(IReadableFile file, Func<bool>? isOver = null)
    {
        if (!SnapshotHeader.TryRead(file, out _, out int length))
            return file.Describe(0, "its header is invalid.");
        var chunks = new ChunkAssembler();
        byte[] piece = new byte[PieceBytes];
        long offset = length;
        for (int read; isOver?.Invoke() != true && (read = file.Read(offset, piece)) > 0;)
        {
            for (ReadOnlySpan<byte> rest = piece.AsSpan(0, read); !rest.IsEmpty;)
            {
                int used = chunks.Take(rest, out string? fault);
                offset += used;
                if (fault is not null)
                    return file.Describe(offset, fault);
                rest = rest[used..];
                chunks.Skip(Math.Max(0, chunks.Payload.Length - sizeof(ulong))); // The end mark may span two chunks.
            }
        }

        // A file that is cut between two chunks has no wrong checksum.
        bool isEnded = !chunks.IsWithinChunk
            && BinaryPrimitives.TryReadUInt64LittleEndian(chunks.Payload, out ulong end)
            && end == SnapshotFormat.EndMagic;
        return isEnded ? null : file.Describe(offset, "The snapshot ends too early.");
    }
}
