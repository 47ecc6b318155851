using System.Diagnostics;

namespace Coordination.Tests.Samples;

/// <summary>
/// One run of a sample, or of a benchmark, as a user starts it: a process of its own, whose output is read to its end.
/// </summary>
internal sealed record SampleRun(int ExitCode, string Output, string Errors)
{
    public IReadOnlyList<string> Lines => Output.ReplaceLineEndings("\n").Split('\n');

    public static Task<SampleRun> OfAsync(
        string name, CancellationToken cancellationToken, params string[] arguments) =>
        OfAsync(Start(name, arguments), cancellationToken);

    /// <summary>One that reads what is typed in, to its end.</summary>
    public static Task<SampleRun> OfInputAsync(
        string name, string input, CancellationToken cancellationToken, params string[] arguments) =>
        OfAsync(Start(AssemblyOf("samples", name), arguments, input), cancellationToken);

    public static Task<SampleRun> OfBenchmarkAsync(
        string name, CancellationToken cancellationToken, params string[] arguments) =>
        OfAsync(Start(AssemblyOf("benchmarks", name), arguments), cancellationToken);

    /// <summary>Starts a sample that does not end by itself; nothing is typed in.</summary>
    public static Process Start(string name, params string[] arguments) =>
        Start(AssemblyOf("samples", name), arguments);

    /// <summary>
    /// Starts a sample as a terminal does: it reads what is typed in for as long as it runs, and hears SIGINT, also
    /// where these tests run in the background of a shell.
    /// </summary>
    /// <param name="name">Which.</param>
    /// <param name="variable">What is added to its environment, <c>NAME=VALUE</c>.</param>
    /// <param name="arguments">Its arguments.</param>
    public static Process StartInForeground(string name, string variable, params string[] arguments) =>
        Launch("env", ["--default-signal=INT", variable, Host, AssemblyOf("samples", name).FullName, .. arguments]);

    /// <summary>Starts a sample by way of programs that change where it runs, and what it may do.</summary>
    /// <param name="program">The first of these programs.</param>
    /// <param name="words">Its arguments, and those of further programs.</param>
    /// <param name="name">The sample.</param>
    /// <param name="arguments">The arguments of the sample.</param>
    public static Process StartBy(string program, string[] words, string name, params string[] arguments) =>
        Launch(program, [.. words, Host, AssemblyOf("samples", name).FullName, .. arguments]);

    private static async Task<SampleRun> OfAsync(Process started, CancellationToken cancellationToken)
    {
        using Process process = started;
        Task<string> output = process.StandardOutput.ReadToEndAsync(cancellationToken);
        Task<string> errors = process.StandardError.ReadToEndAsync(cancellationToken);
        await process.WaitForExitAsync(cancellationToken);
        return new SampleRun(process.ExitCode, await output, await errors);
    }

    private static string Host => Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    private static Process Start(FileInfo assembly, string[] arguments, string input = "")
    {
        Process process = Launch(Host, [assembly.FullName, .. arguments]);
        process.StandardInput.Write(input); // Little enough for a pipe.
        process.StandardInput.Close();
        return process;
    }

    private static Process Launch(string program, string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        // They end before optimized code is worth its time. Together these save a sixth of the work of a start.
        start.Environment["DOTNET_TieredPGO"] = "0";
        start.Environment["DOTNET_EnableWriteXorExecute"] = "0";
        return Process.Start(start) ?? throw new InvalidOperationException($"{program} did not start.");
    }

    /// <summary>
    /// The tests are built in tests/X/bin/CONFIGURATION/FRAMEWORK, the others in the same folders of theirs.
    /// </summary>
    private static FileInfo AssemblyOf(string house, string name)
    {
        var built = new DirectoryInfo(AppContext.BaseDirectory);
        string framework = built.Name;
        string configuration = built.Parent?.Name ?? "";
        string root = Path.GetFullPath(Path.Combine(built.FullName, "..", "..", "..", "..", ".."));
        return new FileInfo(Path.Combine(root, house, name, "bin", configuration, framework, $"{name}.dll"));
    }
}
