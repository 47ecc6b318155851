using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using Coordination.Samples.Recipes.Events;
using Coordination.Samples.Server;

namespace Coordination.Samples.Recipes.Commands;

/// <summary>
/// Runs a command while a lease is held, and stops it when the lease is lost. The command's output goes to standard
/// error, as standard output has only events.
/// </summary>
internal static partial class ChildCommand
{
    private const int SigHangup = 1;
    private const int SigInterrupt = 2;
    private const int SigKill = 9;
    private const int SigPipe = 13;
    private const int SigTerm = 15;
    private const string TokenVariable = "COORDINATION_FENCING_TOKEN";

    // The command replaces the shell, so it has the shell's process id and exit code. The code is 127 if it is missing.
    private const string Launch = "exec \"$0\" \"$@\" >&2";

    private const int MostKillingRounds = 6;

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
        IgnoredSignals.StopIgnoring(SigPipe); // .NET ignores it. Then a loop before "| head" would never end.
        var descendants = Descendants.Adopt();
        using Process child = Process.Start(start)!; // Not null: this always starts a new process.
        int id = child.Id;
        using PosixSignalRegistration? reaping = OperatingSystem.IsLinux()
            ? PosixSignalRegistration.Create(PosixSignal.SIGCHLD, _ => Descendants.Reap(id)) : null;
        // Only the command is told, so that it can end its own processes in good order.
        using CancellationTokenRegistration end = ends.Register(() => _ = SendSignal(id, SigTerm));
        // If this process must end, a command that does not is killed. Otherwise it would go on without its lease.
        await using var kill =
            new Timer(_ => Kill(child, descendants), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        using CancellationTokenRegistration stop =
            shell.Stop.Register(() => kill.Change(EndLimits.Grace, Timeout.InfiniteTimeSpan));
        using CancellationTokenRegistration last = shell.LastMoment.Register(() =>
        {
            Kill(child, descendants);
            if (!child.WaitForExit(EndLimits.LastWord))
                Environment.Exit(0); // Without an event: nothing is released while the command runs.
        });
        await child.WaitForExitAsync(CancellationToken.None);
        if (ends.IsCancellationRequested || IsInterrupted(child.ExitCode))
            await EndRestAsync(child, descendants);
        return child.ExitCode;
    }

    // Ctrl+C reaches the command too, and may end it before this process notices. The code is 128 and the signal.
    private static bool IsInterrupted(int exitCode) => exitCode - 128 is SigHangup or SigInterrupt or SigTerm;

    private static void Kill(Process child, Descendants descendants)
    {
        List<int> all = descendants.Find();
        if (!child.HasExited)
            _ = SendSignal(child.Id, SigKill); // Process.Kill throws if it lacks the permission.
        all.ForEach(static one => _ = SendSignal(one, SigKill));
    }

    /// <summary>Ends what an interrupted command has left running. The lease is kept meanwhile.</summary>
    private static async Task EndRestAsync(Process child, Descendants descendants)
    {
        long since = Stopwatch.GetTimestamp();
        descendants.Find().ForEach(static one => _ = SendSignal(one, SigTerm));

        while (descendants.Find().Count > 0 && Stopwatch.GetElapsedTime(since) < EndLimits.Grace)
            await Task.Delay(Look);

        // One may start another just before it is killed. One of another user cannot be killed at all.
        for (int round = 0; round < MostKillingRounds && descendants.Find().Count > 0; round++)
        {
            Kill(child, descendants);
            await Task.Delay(Look);
        }
    }

    [LibraryImport("libc", EntryPoint = "kill")]
    private static partial int SendSignal(int process, int signal);
}
