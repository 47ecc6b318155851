using System.Buffers;
using Coordination.Internal;
using Coordination.Transports.Raft.Internal;
using Coordination.Tree.Snapshots;

namespace Coordination.Transports.Raft.Storage;

/// <summary>Writes a tree to a file. The file gets its final name when it is committed.</summary>
/// <param name="storage">The storage for the file.</param>
/// <param name="directory">The directory of the file.</param>
/// <param name="unfinishedName">The name of the file until it is committed.</param>
/// <param name="name">The final name of the file.</param>
/// <param name="reuses">Whether it may overwrite an old file, which has its old end until it is committed.</param>
internal sealed class SnapshotFileWriter(
    IStorage storage, string directory, string unfinishedName, string name, bool reuses = false) : IDisposable
{
    // The file is synced in pieces of this size, because the log uses the same disk and waits for each sync.
    private const int PieceBytes = 1 << 20;

    private readonly IStorageFile _file = reuses ? storage.Reuse(unfinishedName) : storage.Create(unfinishedName);
    private long _synced;
    private bool _isCommitted;

    /// <summary>Called when the tree is durable under its final name.</summary>
    public Action? Committed { get; init; }

    /// <summary>The number of bytes written so far.</summary>
    public long Length { get; private set; }

    /// <summary>The file. A new one can be read back before it is committed.</summary>
    public IStorageFile File => _file;

    public void Write(ReadOnlySpan<byte> bytes)
    {
        _file.Write(Length, bytes);
        Length += bytes.Length;
        if (Length - _synced >= PieceBytes)
            Sync();
    }

    /// <summary>Writes a tree. Returns false if it was cancelled.</summary>
    /// <param name="image">The tree.</param>
    /// <param name="isOver">Returns true to cancel.</param>
    public bool TryWrite(TreeImage image, Func<bool>? isOver = null) =>
        TryWrite(new SnapshotWriter(image).TryWriteChunk, isOver);

    /// <summary>Like the other method, for the changes of a tree.</summary>
    public bool TryWrite(TreeChanges changes, Func<bool>? isOver = null) =>
        TryWrite(new ChangesWriter(changes).TryWriteChunk, isOver);

    /// <summary>Writes a whole snapshot and commits it. Returns false if it was cancelled.</summary>
    public bool TryCommit(SnapshotHeader header, TreeImage image, Func<bool>? isOver = null)
    {
        Write(header.ToBytes());
        if (!TryWrite(image, isOver))
            return false;
        Commit();
        return true;
    }

    /// <summary>Gives the file its final name. Returns when the tree is durable under this name.</summary>
    public void Commit()
    {
        _file.Truncate(Length);
        if (!PlantedBugs.IsOn(PlantedStorageBugs.NamesUnsynced))
            Sync();
        _file.Dispose(); // The sync of the directory needs a handle, and this may have been the last one.
        storage.Rename(unfinishedName, name);
        storage.SyncDirectory(directory);
        _isCommitted = true;
        Committed?.Invoke();
    }

    /// <summary>
    /// Closes the file, and deletes it if it was not committed. If the process ends before, the next start deletes it.
    /// </summary>
    public void Dispose()
    {
        _file.Dispose();
        try
        {
            if (!_isCommitted)
                storage.Delete(unfinishedName);
        }
        catch (StorageException)
        {
            // This would hide the error that has ended the writing. The next start deletes the file.
        }
    }

    private bool TryWrite(Func<IBufferWriter<byte>, bool> tryWriteChunk, Func<bool>? isOver)
    {
        var chunk = new ArrayBufferWriter<byte>();
        for (; tryWriteChunk(chunk); chunk.ResetWrittenCount())
        {
            if (isOver?.Invoke() == true)
                return false;
            Write(chunk.WrittenSpan);
        }

        return true;
    }

    private void Sync()
    {
        _file.Sync();
        _synced = Length;
    }
}
