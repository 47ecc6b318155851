using System.Runtime.InteropServices;

namespace Coordination.Transports.Raft.Storage;

/// <summary>Converts errors of the operating system to a <see cref="StorageException"/>.</summary>
internal static class DiskError
{
    /// <summary>The operation that fails if another replica has the directory.</summary>
    public const string Locked = "locked";

    // The HResult is the errno on Unix, and an HRESULT on Windows.
    private const int WindowsDiskFull = unchecked((int)0x80070070);
    private const int WindowsSharingViolation = unchecked((int)0x80070020);
    private const int WindowsWriteProtected = unchecked((int)0x80070013);
    private const int NoHandleInSystem = 23;
    private const int NoHandleInProcess = 24;
    private const int NoSpace = 28;
    private const int ReadOnlyFileSystem = 30;

    /// <summary>The error code of a read-only file system.</summary>
    public static int ReadOnly => OperatingSystem.IsWindows() ? WindowsWriteProtected : ReadOnlyFileSystem;

    private static int WouldBlock => OperatingSystem.IsLinux() ? 11 : 35;

    private static int QuotaExceeded => OperatingSystem.IsLinux() ? 122 : 69;

    /// <param name="error">An error of System.IO.</param>
    /// <param name="path">The file.</param>
    /// <param name="done">The operation that failed, as a participle.</param>
    public static StorageException Translate(Exception error, string path, string done) =>
        Of(error.HResult, error.Message, path, done, error);

    /// <summary>
    /// As <see cref="Translate"/>, for a file that may have been renamed. On Unix the text of .NET has its first name.
    /// </summary>
    public static StorageException TranslateForOpenFile(Exception error, string path, string done) => error switch
    {
        ArgumentOutOfRangeException => Of(0, "the file would be too large", path, done, error), // So .NET tells EFBIG.
        { HResult: > 0 and var code } => Of(code, Marshal.GetPInvokeErrorMessage(code), path, done, error),
        _ => Translate(error, path, done),
    };

    /// <param name="code">An errno, or an HRESULT on Windows.</param>
    /// <param name="reason">The text for the code.</param>
    /// <param name="path">The file.</param>
    /// <param name="done">The operation that failed, as a participle.</param>
    /// <param name="inner">The original exception.</param>
    public static StorageException Of(int code, string reason, string path, string done, Exception? inner = null)
    {
        StorageFault fault = FaultOf(code);
        if (fault == StorageFault.InUse && done != Locked)
            fault = StorageFault.Failed; // Any program may have the file open.
        string message = fault switch
        {
            StorageFault.InUse => $"{path} is in use by another replica, in this process or another.",
            StorageFault.Full when code == QuotaExceeded => $"{path} could not be {done}: the disk quota is used up.",
            StorageFault.Full => $"{path} could not be {done}: the disk is full.",
            _ when code == ReadOnly => $"{path} could not be {done}: the file system is read-only.",
            _ => $"{path} could not be {done}: {reason.TrimEnd('.')}.",
        };
        bool lacksHandles = code is NoHandleInSystem or NoHandleInProcess && !OperatingSystem.IsWindows();
        return new StorageException(fault, message, inner) { LacksHandles = lacksHandles };
    }

    /// <summary>Whether Windows has refused an operation because another program has the file open.</summary>
    public static bool IsOpenElsewhere(StorageException error) =>
        error.InnerException?.HResult == WindowsSharingViolation;

    private static StorageFault FaultOf(int code)
    {
        if (OperatingSystem.IsWindows())
        {
            return code switch
            {
                WindowsDiskFull => StorageFault.Full,
                WindowsSharingViolation => StorageFault.InUse,
                _ => StorageFault.Failed,
            };
        }

        if (code == WouldBlock)
            return StorageFault.InUse;
        return code == NoSpace || code == QuotaExceeded ? StorageFault.Full : StorageFault.Failed;
    }
}
