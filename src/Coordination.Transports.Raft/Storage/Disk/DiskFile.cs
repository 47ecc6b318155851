using Microsoft.Win32.SafeHandles;

namespace Coordination.Transports.Raft.Storage;

/// <summary>An open file. It is written by pwrite, because a memory map would hide errors and their order.</summary>
internal sealed class DiskFile(SafeFileHandle handle, string path, SpareFiles spares) : IStorageFile
{
    public long Length
    {
        get
        {
            try
            {
                return RandomAccess.GetLength(handle);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                throw DiskError.TranslateForOpenFile(error, path, "measured");
            }
        }
    }

    public void OnRenamed(string location) => path = location;

    public int Read(long offset, Span<byte> into)
    {
        int total = 0;
        try
        {
            while (total < into.Length)
            {
                int read = RandomAccess.Read(handle, into[total..], offset + total);
                if (read == 0)
                    break;
                total += read;
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw DiskError.TranslateForOpenFile(error, path, $"read at offset {offset + total}");
        }

        return total;
    }

    public void Write(long offset, ReadOnlySpan<byte> bytes)
    {
        try
        {
            WriteOnce(offset, bytes);
        }
        catch (StorageException error) when (error.Fault == StorageFault.Full)
        {
            spares.DeleteAll();
            WriteOnce(offset, bytes);
        }
    }

    public void Truncate(long length)
    {
        if (Length <= length)
            return;
        try
        {
            RandomAccess.SetLength(handle, length);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw DiskError.TranslateForOpenFile(error, path, $"shortened to {length} bytes");
        }
    }

    public void Sync()
    {
        try
        {
            Posix.SyncData(handle, path);
        }
        catch (StorageException error) when (error.Fault == StorageFault.Full)
        {
            spares.DeleteAll(); // For the next file. A second sync of this one would prove nothing.
            throw;
        }
        catch (Exception error) when (error is IOException and not StorageException)
        {
            throw DiskError.TranslateForOpenFile(error, path, "synced");
        }
    }

    public void Dispose() => handle.Dispose();

    private void WriteOnce(long offset, ReadOnlySpan<byte> bytes)
    {
        try
        {
            RandomAccess.Write(handle, bytes, offset);
        }
        catch (Exception error)
            when (error is IOException or UnauthorizedAccessException or ArgumentOutOfRangeException)
        {
            throw DiskError.TranslateForOpenFile(error, path, $"written at offset {offset}");
        }
    }
}
