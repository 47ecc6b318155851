using System.Runtime.InteropServices;

namespace Coordination.Ensemble.Internal;

/// <summary>
/// Asks Linux for the pages of memory that is about to be written. Otherwise the kernel interrupts the program at the
/// first use of each page: 256 MiB then take 210 ms on a virtual machine, not 125 ms (madvise(2), MADV_POPULATE_WRITE).
/// It is a hint that changes no content, so the refusal of a kernel before 5.14 does no harm.
/// </summary>
internal static unsafe partial class FreshPages
{
    private const int PopulateWrite = 23; // MADV_POPULATE_WRITE.

    /// <summary>Asks for the pages of these bytes.</summary>
    public static void Ask(Span<byte> bytes)
    {
        if (!OperatingSystem.IsLinux())
            return;

        fixed (byte* start = bytes)
        {
            nuint before = (nuint)start % (nuint)Environment.SystemPageSize;
            _ = Advise((nuint)start - before, before + (nuint)bytes.Length, PopulateWrite);
        }
    }

    [LibraryImport("libc", EntryPoint = "madvise")]
    private static partial int Advise(nuint address, nuint length, int advice);
}
