using System.Globalization;
using System.Runtime.InteropServices;

namespace Coordination.Load.Measuring;

/// <summary>Reads the kernel's figures of a process (proc(5)).</summary>
internal static partial class ProcessFigures
{
    /// <summary>USER_HZ, the unit of CPU time on every Linux architecture that .NET supports.</summary>
    private const double TicksPerSecond = 100;

    /// <summary>The CPU time of all threads so far, user and system.</summary>
    public static TimeSpan CpuOf(int processId)
    {
        string[] fields = StatOf(processId);
        long ticks = Number(fields[11]) + Number(fields[12]); // utime and stime
        return TimeSpan.FromSeconds(ticks / TicksPerSecond);
    }

    /// <summary>The same from the process's clock, which is not rounded to hundredths of a second.</summary>
    public static TimeSpan ExactCpuOf(int processId) =>
        GetClock(processId, out int clock) == 0 && GetTime(clock, out TimeSpec time) == 0
            ? TimeSpan.FromSeconds(time.Seconds) + TimeSpan.FromTicks(time.Nanoseconds / TimeSpan.NanosecondsPerTick)
            : throw new InvalidOperationException($"Process {processId} has ended.");

    public static int ThreadsOf(int processId) => (int)Number(StatOf(processId)[17]);

    public static int HandlesOf(int processId) => Directory.GetFileSystemEntries($"/proc/{processId}/fd").Length;

    /// <summary>The resident memory, in bytes.</summary>
    public static long MemoryOf(int processId) => BytesIn($"/proc/{processId}/smaps_rollup", "Rss:");

    /// <summary>The most resident memory so far, in bytes.</summary>
    public static long PeakMemoryOf(int processId) => BytesIn($"/proc/{processId}/status", "VmHWM:");

    private static long BytesIn(string file, string label)
    {
        string line = File.ReadLines(file).First(line => line.StartsWith(label, StringComparison.Ordinal));
        return 1024 * Number(line[label.Length..].Replace("kB", "", StringComparison.Ordinal));
    }

    // From the third field on, as the second is the program's name, which may hold anything.
    private static string[] StatOf(int processId)
    {
        string stat = File.ReadAllText($"/proc/{processId}/stat");
        return stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
    }

    private static long Number(string text) => long.Parse(text.Trim(), NumberStyles.None, CultureInfo.InvariantCulture);

    [LibraryImport("libc", EntryPoint = "clock_getcpuclockid")]
    private static partial int GetClock(int processId, out int clock);

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int GetTime(int clock, out TimeSpec time);

    /// <summary>struct timespec.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct TimeSpec(long Seconds, long Nanoseconds);
}
