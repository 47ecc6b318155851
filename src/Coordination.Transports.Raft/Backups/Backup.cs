using System.Buffers;
using Coordination.Ensemble;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;
using Coordination.Tree.Snapshots;

namespace Coordination.Transports.Raft.Backups;

/// <summary>
/// A backup is a tree with its sessions, in the format of <see cref="SnapshotWriter"/>. It begins with its version and
/// ends with a digest of the whole tree. Every chunk has a checksum.
/// </summary>
internal static class Backup
{
    /// <summary>
    /// Writes a backup with every write that any member has answered before the call, or throws. An old backup could
    /// replace a newer one unnoticed.
    /// </summary>
    /// <remarks>A failure between the check and the capture may have left half of a command in the tree.</remarks>
    public static async ValueTask<Zxid> SaveAsync(
        CoordinationEnsemble ensemble, Stream destination, CancellationToken cancellationToken)
    {
        bool isSynced = await BackupSync.TryAsync(ensemble, cancellationToken).ConfigureAwait(false);
        if (isSynced && ensemble.TakesWrites && ensemble.Capture() is var image && ensemble.Failure is null)
            return await WriteAsync(image, destination, cancellationToken).ConfigureAwait(false);
        throw new InvalidOperationException(
            "The replica has stopped or failed, has no majority, or is still catching up, so its data may be old. Try "
            + "again, or back up another member. If the majority is lost for good, stop this one and salvage its "
            + "directory.");
    }

    public static async ValueTask<Zxid> WriteAsync(
        TreeImage image, Stream destination, CancellationToken cancellationToken)
    {
        var writer = new SnapshotWriter(image);
        var chunk = new ArrayBufferWriter<byte>();
        for (; writer.TryWriteChunk(chunk); chunk.ResetWrittenCount())
            await destination.WriteAsync(chunk.WrittenMemory, cancellationToken).ConfigureAwait(false);
        await destination.FlushAsync(cancellationToken).ConfigureAwait(false);
        return image.Zxid;
    }

    public static async ValueTask<Zxid> RestoreAsync(
        IStorage storage, Stream source, CancellationToken cancellationToken)
    {
        using IDisposable held = FoundingTree.Claim(storage);
        using SnapshotFileWriter founding = FoundingTree.Begin(storage);
        var backup = new BackupReader(source is FileStream file ? file.Name : "The backup");
        byte[] piece = new byte[BackupReader.PieceBytes];
        for (int read; (read = await source.ReadAsync(piece, cancellationToken).ConfigureAwait(false)) > 0;)
            backup.Read(piece.AsSpan(0, read));
        ZnodeTree tree = backup.Finish();
        FoundingTree.Write(founding, tree, cancellationToken);
        return tree.LastZxid;
    }
}
