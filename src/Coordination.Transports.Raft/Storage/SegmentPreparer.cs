using Coordination.Internal;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Fills the next segment with zeros while the present one is written. When a file already has its length, a sync
/// writes only its data. And a full disk is noticed before a batch is being written.
/// </summary>
internal sealed class SegmentPreparer(DataDirectory directory) : IThreadPoolWorkItem, IDisposable
{
    private const string Name = "log/next";
    private const int ChunkBytes = 1 << 20;

    // Linux caches the bytes of one call as one piece. Each later write and sync goes through all blocks of its piece.
    // With pieces of 1 MiB, that was 6 % of the processor time of single writes.
    private const int WriteBytes = 64 << 10;

    private static readonly byte[] Zeros = new byte[WriteBytes];

    private readonly Lock _gate = new();
    private IStorageFile? _file;
    private StorageException? _breakage;
    private int _filled;
    private bool _isWanted;

    /// <summary>
    /// The reason why the next segment could not be prepared; null if there is no problem. <see cref="Require"/> tries
    /// again.
    /// </summary>
    public StorageException? Failure { get; private set; }

    /// <summary>
    /// The error with which the disk has failed a write or a sync, although it is not full; null if there was none. It
    /// is final. Any thread may read it.
    /// </summary>
    public StorageException? Breakage => Volatile.Read(ref _breakage);

    private IStorage Storage => directory.Storage;

    /// <summary>Prepares the next segment in the background, if there is a scheduler for that.</summary>
    public void Begin()
    {
        lock (_gate)
            _isWanted = true;
        directory.Options.Background?.PostApart(this);
    }

    void IThreadPoolWorkItem.Execute()
    {
        while (TryFillChunk())
        {
            // One chunk at a time, so that a batch waits for one at most.
        }
    }

    /// <summary>Returns when a segment of at least this size is ready. Does the rest of the work itself.</summary>
    public void Require(int bytes)
    {
        int size = Math.Max(directory.Options.SegmentBytes, (bytes + 4095) & ~4095);
        lock (_gate)
        {
            _isWanted = false;
            if (_breakage is not null)
                throw _breakage;
            if (_file is null || _filled < size)
                FillUpTo(size);
        }
    }

    /// <summary>Makes the required segment the next one of the log.</summary>
    /// <param name="header">The header of the segment.</param>
    /// <param name="image">
    /// The first bytes of the segment: room for the header, then the batches that are sealed for it.
    /// </param>
    public SegmentWriter Start(in SegmentHeader header, Span<byte> image)
    {
        IStorageFile file = _file ?? throw new InvalidOperationException("No segment was required.");
        header.Write(image);
        file.Write(0, image);
        file.Truncate(_filled);
        if (!PlantedBugs.IsOn(PlantedStorageBugs.StartsUnsynced))
            file.Sync();
        Storage.Rename(Name, header.Name);
        file.OnRenamed(Storage.Locate(header.Name));
        if (!PlantedBugs.IsOn(PlantedStorageBugs.ForgetsDirectory))
            Storage.SyncDirectory(SegmentName.Directory);
        int length = _filled;
        _file = null;
        _filled = 0;
        return new SegmentWriter(file, header.Nonce, image.Length, length);
    }

    /// <summary>Creates the first segment of a log.</summary>
    public SegmentWriter StartFirst(ReplicaIdentity identity)
    {
        Require(SegmentHeader.Size);
        return Start(
            new SegmentHeader(identity, Number: 1, directory.Options.NewNonce(), LastBatch: 0, default),
            new byte[SegmentHeader.Size]);
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isWanted = false;
            Drop();
        }
    }

    private bool TryFillChunk()
    {
        lock (_gate)
        {
            int size = directory.Options.SegmentBytes;
            if (!_isWanted || (_file is not null && _filled >= size))
                return false;
            bool isCreated = false;
            try
            {
                _file ??= Storage.Reuse(Name); // This also fails while the application uses all file handles.
                isCreated = true;
                FillUpTo(Math.Min(size, _filled + ChunkBytes));
                Failure = null;
            }
            catch (StorageException error) when (isCreated && error.Fault != StorageFault.Full)
            {
                Volatile.Write(ref _breakage, error);
                _isWanted = false;
            }
            catch (StorageException error)
            {
                // The log still has room. Require tries again, and throws if it fails too.
                Failure = error;
                _isWanted = false;
                FreeRoom();
            }

            return _isWanted;
        }
    }

    /// <summary>Deletes the unfinished file, because a snapshot needs room before the log can be shortened.</summary>
    private void FreeRoom()
    {
        try
        {
            Storage.Delete(Name);
        }
        catch (StorageException)
        {
            // The next attempt replaces the file.
        }
    }

    private void FillUpTo(int size)
    {
        try
        {
            _file ??= Storage.Reuse(Name);
            while (_filled < size)
            {
                int length = Math.Min(WriteBytes, size - _filled);
                _file.Write(_filled, Zeros.AsSpan(0, length));
                _filled += length;
            }

            _file.Sync();
        }
        catch
        {
            // The file is never used, because a second sync would prove nothing.
            Drop();
            throw;
        }
    }

    private void Drop()
    {
        _file?.Dispose();
        _file = null;
        _filled = 0;
    }
}
