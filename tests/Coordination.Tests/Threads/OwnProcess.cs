using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Coordination.Tests.Threads;

/// <summary>Runs a test once more in a process of its own, where it may take every thread of the pool.</summary>
internal static class OwnProcess
{
    private const string Variable = "COORDINATION_OWN_PROCESS";

    /// <summary>What the process was told; null in the one that tells.</summary>
    public static string[]? Told => Environment.GetEnvironmentVariable(Variable)?.Split('|');

    /// <summary>Runs the test that calls it; fails with what that says if it fails there.</summary>
    public static async Task RunAsync(
        string[] told, CancellationToken cancellationToken,
        [CallerFilePath] string file = "", [CallerMemberName] string test = "")
    {
        string[] arguments =
        [
            typeof(OwnProcess).Assembly.Location,
            "--filter-method", $"*{Path.GetFileNameWithoutExtension(file)}.{test}",
        ];
        var start = new ProcessStartInfo(Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet", arguments)
        {
            RedirectStandardOutput = true,
            Environment = { [Variable] = string.Join('|', told) },
        };
        using Process process = Process.Start(start) ?? throw new InvalidOperationException("It did not start.");
        try
        {
            string output = await process.StandardOutput.ReadToEndAsync(cancellationToken);
            await process.WaitForExitAsync(cancellationToken);
            Assert.True(process.ExitCode == 0, output);
        }
        finally
        {
            process.Kill();
        }
    }

    /// <summary>As <see cref="RunAsync"/>. The process is told an empty directory.</summary>
    public static async Task RunInDirectoryAsync(
        CancellationToken cancellationToken, [CallerFilePath] string file = "", [CallerMemberName] string test = "")
    {
        DirectoryInfo directory = Directory.CreateTempSubdirectory("coordination-own-process-");
        try
        {
            await RunAsync([directory.FullName], cancellationToken, file, test);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }
}
