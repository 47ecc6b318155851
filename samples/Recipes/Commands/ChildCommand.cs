using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using Coordination.Samples.Recipes.Events;

namespace Coordination.Samples.Recipes.Commands;

/// <summary>
/// Runs a command while a lease is held, and stops it when the lease is lost. The command's output goes to standard
/// error, as standard output has only events.
/// </summary>
internal static partial class ChildCommand
{
    private const int SigKill = 9;
    private const int SigPipe = 13;
    private const int SigTerm = 15;
    private const string TokenVariable = "COORDINATION_FENCING_TOKEN";

    // The command replaces the shell, so it has the shell's process id and exit code. The code is 127 if it is missing.
    private const string Launch = "exec \"$0\" \"$@\" >&2";

    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(20);

    /// <summary>Runs the command to its end, and returns its exit code.</summary>
    /// <param name="command">The program and its arguments.</param>
    /// <param name="held">The lease that is held meanwhile.</param>
    /// <param name="ends">When it is cancelled, the command gets SIGTERM.</param>
    /// <param name="shell">Tells when this process must end too.</param>
    public static async Task<int> RunAsync(string[] command, HeldLease held, CancellationToken ends, Shell shell)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", Launch, .. command]);
        start.Environment[TokenVariable] = held.Lease.FencingToken.ToString(CultureInfo.InvariantCulture);
        StopIgnoringClosedPipes();
        using Process child = Process.Start(start)!; // Not null: this always starts a new process.
        var others = new Descendants(child.Id);
        using CancellationTokenRegistration end = ends.Register(() => Signal(child, others, SigTerm));
        // If this process must end, a command that does not is killed. Otherwise it would go on without its lease.
        await using var kill = new Timer(
            _ => Signal(child, others, SigKill), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        using CancellationTokenRegistration stop =
            shell.Stop.Register(() => kill.Change(EndLimits.Grace, Timeout.InfiniteTimeSpan));
        using CancellationTokenRegistration last = shell.LastMoment.Register(() =>
        {
            Signal(child, others, SigKill);
            if (!child.WaitForExit(EndLimits.LastWord))
                Environment.Exit(0); // Without an event: nothing is released while the command runs.
        });
        await child.WaitForExitAsync(CancellationToken.None);
        if (ends.IsCancellationRequested)
            await EndAsync(others, held.Lease);
        return child.ExitCode;
    }

    // The command may end its own processes in good order. So they get only SIGKILL together with it.
    private static void Signal(Process child, Descendants others, int signal)
    {
        int[] running = others.Find();
        if (!child.HasExited)
            _ = SendSignal(child.Id, signal); // Process.Kill throws if it lacks the permission.
        foreach (int other in signal == SigKill ? running : [])
            _ = SendSignal(other, SigKill);
    }

    /// <summary>Ends what an interrupted command has left running. The lease is kept meanwhile.</summary>
    private static async Task EndAsync(Descendants others, ILease lease)
    {
        foreach (int other in others.Find())
            _ = SendSignal(other, SigTerm);
        while (lease.IsHeld && others.Find().Length > 0)
            await Task.Delay(Look);
    }

    // .NET ignores SIGPIPE, and a command would inherit that: a loop before "| head" would never end. A handler is not
    // inherited. This one has no effect: getpid(2), which is safe to call there.
    private static void StopIgnoringClosedPipes() =>
        _ = SetHandler(SigPipe, NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "getpid"));

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint SetHandler(int signal, nint handler);

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int SendSignal(int process, int signal);
}
