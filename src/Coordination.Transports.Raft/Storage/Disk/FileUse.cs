using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Finds out whether somebody else uses a file that the replica no longer needs. A snapshot may still be sent to
/// another replica, and an operator may have made a hard link. Such a file must not change.
/// </summary>
internal static partial class FileUse
{
    // Of Linux. See fcntl(2).
    private const int SetSignal = 10;         // F_SETSIG
    private const int IgnoredSignal = 23;     // SIGURG
    private const int SetLease = 1024;        // F_SETLEASE
    private const int WriteLease = 1;         // F_WRLCK
    private const int NoLease = 2;            // F_UNLCK

    /// <summary>
    /// Whether the file has this number of names, and is open only by this handle. False if the system cannot tell.
    /// </summary>
    public static bool IsExclusive(SafeFileHandle file, int names) =>
        FileStatus.Of(file)?.Names == names && GetsLease(file);

    // Linux grants a lease only if nobody else has the file open. The default signal of a broken lease would end the
    // process. A lease that is kept would make later readers wait.
    private static bool GetsLease(SafeFileHandle file) =>
        Control(file, SetSignal, IgnoredSignal) == 0
        && Control(file, SetLease, WriteLease) == 0
        && Control(file, SetLease, NoLease) == 0;

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int Control(SafeFileHandle file, int command, int argument);
}
