using System.Runtime.InteropServices;

namespace Coordination.Samples.Server;

/// <summary>
/// Signals that the process ignores. .NET installs no handler for them, and a child process inherits them as ignored.
/// </summary>
internal static partial class IgnoredSignals
{
    /// <summary>SIGINT. A script starts its background jobs with it ignored.</summary>
    public const int Interrupt = 2;

    /// <summary>SIGXFSZ. A file would exceed <c>ulimit -f</c>. With a handler, only the write fails.</summary>
    public const int FileTooLarge = 25;

    /// <summary>
    /// Gives a signal a handler without effect, as the default action may end the process. That handler is getpid(2),
    /// which is safe to call there. A child process does not inherit it. Call this before .NET handles the
    /// signal. For SIGINT, that begins with the first use of the console.
    /// </summary>
    public static void StopIgnoring(int signal)
    {
        if (!OperatingSystem.IsWindows())
            _ = SetHandler(signal, NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "getpid"));
    }

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint SetHandler(int signal, nint handler);
}
