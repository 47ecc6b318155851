using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Coordination.Transports.Raft.Storage;

/// <summary>What Linux tells of a file or a directory, beyond what .NET does. See statx(2).</summary>
/// <param name="Names">The number of its hard links.</param>
/// <param name="Identity">It differs from that of any other file that exists or is open at the same time.</param>
internal readonly unsafe partial record struct FileStatus(uint Names, (ulong Device, ulong Inode) Identity)
{
    private const int FromWorkingDirectory = -100; // AT_FDCWD
    private const int OfHandle = 0x1000;           // AT_EMPTY_PATH
    private const uint Wanted = 0x104;             // STATX_NLINK | STATX_INO
    private const int StatusWords = 64;
    private const int LinksWord = 4;               // stx_nlink
    private const int InodeWord = 8;               // stx_ino
    private const int DeviceWord = 34;             // stx_dev_major and stx_dev_minor

    /// <summary>The status of an open file; null if the system does not tell it.</summary>
    public static FileStatus? Of(SafeFileHandle file) => Read(status => Status(file, "", OfHandle, Wanted, status));

    /// <summary>The status at a path, after symbolic links; null if the system does not tell it.</summary>
    public static FileStatus? At(string path) => Read(status => Status(FromWorkingDirectory, path, 0, Wanted, status));

    private static FileStatus? Read(Func<nint, int> fill)
    {
        uint* status = stackalloc uint[StatusWords];
        try
        {
            if (!OperatingSystem.IsLinux() || fill((nint)status) != 0 || (status[0] & Wanted) != Wanted)
                return null;
        }
        catch (EntryPointNotFoundException)
        {
            return null; // An older C library has no statx.
        }

        return new FileStatus(status[LinksWord], (*(ulong*)&status[DeviceWord], *(ulong*)&status[InodeWord]));
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Status(SafeFileHandle file, string path, int flags, uint wanted, nint status);

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Status(int directory, string path, int flags, uint wanted, nint status);
}
