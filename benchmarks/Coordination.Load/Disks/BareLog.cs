using System.ComponentModel;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Coordination.Load.Disks;

/// <summary>
/// The least durable log: one <c>pwrite</c> and one <c>fdatasync</c> for each batch. The file is filled with zeros in
/// advance, so that a sync changes no metadata. At its end the log starts again at its beginning.
/// </summary>
internal sealed partial class BareLog : IDisposable
{
    private const int FileBytes = 16 << 20;

    private readonly SafeFileHandle _file;
    private long _offset;

    /// <summary>Creates the file in a folder. Disposing the log deletes the file.</summary>
    public BareLog(string folder)
    {
        _file = CreateFile(folder);

        // Page by page, as a larger write makes larger units in the kernel's cache, whose syncs take longer.
        byte[] page = new byte[Environment.SystemPageSize];
        for (long offset = 0; offset < FileBytes; offset += page.Length)
            RandomAccess.Write(_file, page, offset);
        Sync(_file);
    }

    /// <summary>Creates an empty file, which is deleted when it is closed.</summary>
    public static SafeFileHandle CreateFile(string folder) => File.OpenHandle(
        Path.Combine(folder, $"coordination-load-{Guid.NewGuid():N}.log"),
        FileMode.CreateNew, FileAccess.Write, FileShare.None, FileOptions.DeleteOnClose);

    /// <summary>Returns when the data of a file is durable.</summary>
    public static void Sync(SafeFileHandle file)
    {
        if (SyncData(file) != 0)
            throw new Win32Exception(Marshal.GetLastPInvokeError());
    }

    /// <summary>Returns when the batch is durable.</summary>
    public void Commit(ReadOnlySpan<byte> batch)
    {
        if (_offset + batch.Length > FileBytes)
            _offset = 0;
        RandomAccess.Write(_file, batch, _offset);
        _offset += batch.Length;
        Sync(_file);
    }

    public void Dispose() => _file.Dispose();

    [LibraryImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    private static partial int SyncData(SafeFileHandle file);
}
