using System.Diagnostics;
using Coordination.Interop.Tests.VirtualIp;

namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// A <see cref="ClusterTrial"/> inside a <see cref="Lab"/>, as a process made of this very program. Only there do the
/// clients reach the hosts. The process has its own mounts and process numbers, so the kernel removes its tmpfs and
/// ends its replicas when it ends, however it ends.
/// </summary>
internal static class TrialProcess
{
    /// <summary>The first argument of a program that is to be one.</summary>
    public const string Command = "trial";

    /// <summary>The programs that it needs besides those of the lab.</summary>
    public static string[] Programs => ["unshare", "mount", "gcc"];

    /// <summary>Starts one, prints what it prints, and returns its exit code.</summary>
    public static async Task<int> WatchAsync(Lab lab, DirectoryInfo folder, CancellationToken cancellationToken)
    {
        string[] words =
        [
            "netns", "exec", lab.HostOf(Lab.Neighbour), "unshare", "--pid", "--mount-proc", "--kill-child",
            Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
            "exec", typeof(TrialProcess).Assembly.Location, Command, lab.Name, folder.FullName,
        ];
        var start = new ProcessStartInfo("ip", words) { RedirectStandardInput = true, RedirectStandardOutput = true };
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        start.Environment["DOTNET_ThreadPool_UnfairSemaphoreSpinLimit"] = "0"; // Idle threads leave the cores alone.
        using Process process = Process.Start(start)!; // Not null: no shell is asked to start it.
        try
        {
            while (await process.StandardOutput.ReadLineAsync(cancellationToken) is { } line)
                TestLog.Print(line);
        }
        finally
        {
            process.StandardInput.Close();
            await process.WaitForExitAsync(CancellationToken.None);
        }

        return process.ExitCode;
    }

    /// <summary>The program of such a process. It ends early if its input does, as then its test is gone.</summary>
    public static async Task<int> RunAsync(string lab, string folder)
    {
        Task trial = TryAsync(Lab.Find(lab, NamespaceNetwork.Hosts), new DirectoryInfo(folder));
        Task orphaned = Task.Factory.StartNew(
            Console.In.ReadToEnd, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await Task.WhenAny(trial, orphaned);
        if (trial.Exception is { } failure)
            Console.WriteLine(failure.InnerException);
        return trial.IsCompletedSuccessfully ? 0 : 1;
    }

    // A sync takes no time on a tmpfs, so a cut of the power finds little to lose there: two replicas have real disks.
    private static async Task TryAsync(Lab lab, DirectoryInfo folder)
    {
        FaultyDisk[] real = await FaultyDisk.CreateAsync(folder, ReplicaCluster.Size - 1);
        FaultyDisk small = await FaultyDisk.MountSmallAsync(folder);
        await using var cluster = new ReplicaCluster(folder, new NamespaceNetwork(lab), [.. real, small])
        {
            Flags = [ReplicaCluster.AutoJoinFlag],
        };
        await ClusterTrial.RunAsync(cluster, isLarge: true);
    }
}
