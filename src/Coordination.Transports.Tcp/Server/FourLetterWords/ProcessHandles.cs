using System.Runtime.InteropServices;

namespace Coordination.Transports.Tcp.Server.FourLetterWords;

/// <summary>
/// The handles of this process on Linux. A thread that serves clients asks for them, also when no handle is free. The
/// file classes of .NET need a free handle, and they look up the target of each entry that they list.
/// </summary>
internal static partial class ProcessHandles
{
    private const string Folder = "/proc/self/fd";
    private const int WorkingDirectory = -100; // AT_FDCWD
    private const uint Size = 0x200;           // STATX_SIZE
    private const int OpenFiles = 7;           // RLIMIT_NOFILE
    private const int NoFreeHandle = 24;       // EMFILE

    // struct statx is the same on all processors (statx(2)).
    private const int StatusBytes = 256;
    private const int SizeOffset = 40;

    // A listing has "." and "..", and the handle by which it is read.
    private const int ExtraEntries = 3;

    /// <summary>The number of open handles, which is the size of their folder since Linux 6.2; null before.</summary>
    public static long? ReadCount()
    {
        Span<byte> status = stackalloc byte[StatusBytes];
        try
        {
            if (ReadStatus(WorkingDirectory, Folder, flags: 0, Size, ref status[0]) != 0)
                return null;
        }
        catch (EntryPointNotFoundException)
        {
            return null; // It came with glibc 2.28 and musl 1.2.5.
        }

        return MemoryMarshal.Read<long>(status[SizeOffset..]) is > 0 and var count ? count : null;
    }

    /// <summary>The number of open handles, in a time that grows with it; null if they cannot be listed.</summary>
    public static long? CountByListing()
    {
        nint listing = OpenDirectory(Folder);
        if (listing == 0)
            return Marshal.GetLastPInvokeError() == NoFreeHandle ? ReadLimit() : null;
        long entries = 0;
        while (ReadDirectory(listing) != 0)
            entries++;
        _ = CloseDirectory(listing);
        return entries - ExtraEntries;
    }

    /// <summary>The most handles that may be open; null if that is not known.</summary>
    public static long? ReadLimit()
    {
        // struct rlimit begins with the soft limit. Its two fields have 64 bits in musl, also on 32-bit processors.
        Span<nuint> limits = stackalloc nuint[4];
        return ReadLimits(OpenFiles, ref limits[0]) == 0 ? (long)limits[0] : null;
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int ReadStatus(int directory, string path, int flags, uint fields, ref byte status);

    [LibraryImport("libc", EntryPoint = "opendir", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial nint OpenDirectory(string path);

    [LibraryImport("libc", EntryPoint = "readdir")]
    private static partial nint ReadDirectory(nint listing);

    [LibraryImport("libc", EntryPoint = "closedir")]
    private static partial int CloseDirectory(nint listing);

    [LibraryImport("libc", EntryPoint = "getrlimit")]
    private static partial int ReadLimits(int resource, ref nuint limits);
}
