using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Coordination.Interop.Tests.Tcp;

namespace Coordination.Interop.Tests.Recipes;

/// <summary>
/// A process of <c>samples/Recipes</c> behind a proxy of its own: it can be paused, killed and cut off, and everything
/// that it prints is kept.
/// </summary>
internal sealed class RecipeProcess : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly ConcurrentDictionary<string, int> Starts = new();

    private readonly Process _process;
    private readonly Task _reading;
    private readonly Task<string> _errors;
    private readonly List<RecipeLine> _lines = [];
    private readonly List<(double From, double To)> _pauses = [];

    private RecipeProcess(Process process, CuttableProxy proxy)
    {
        _process = process;
        Proxy = proxy;
        _reading = ReadAsync();
        _errors = process.StandardError.ReadToEndAsync();
    }

    public CuttableProxy Proxy { get; }

    /// <summary>When it was killed or last stopped, on the clock of its events; null where it never was.</summary>
    public double? StoppedAt { get; private set; }

    public bool IsKilled { get; private set; }

    /// <summary>Whether it is the sample of the released version.</summary>
    public bool IsReleased => _process.StartInfo.ArgumentList[0] != AssemblyPath;

    public bool HasExited => _process.HasExited;

    public IReadOnlyList<RecipeLine> Lines
    {
        get
        {
            lock (_lines)
                return [.. _lines];
        }
    }

    /// <summary>CLOCK_MONOTONIC in seconds, as the processes print it.</summary>
    public static double Now => TimeProvider.System.GetTimestamp() / (double)TimeProvider.System.TimestampFrequency;

    /// <param name="servers">Where the servers are; the proxy stands before the first.</param>
    /// <param name="arguments">All but <c>--connect</c>.</param>
    public static RecipeProcess Start(string servers, params string[] arguments)
    {
        string[] each = servers.Split(',');
        var proxy = new CuttableProxy(each[0]);
        string assembly = NextAssemblyFor(string.Join(' ', arguments.TakeWhile(word => !word.StartsWith('-'))));
        string[] all = [assembly, .. arguments, "--connect", string.Join(',', [proxy.ConnectString, .. each[1..]])];
        var start = new ProcessStartInfo(Host, all)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        // With the usual 2 s a busy machine leaves it open whether what was under way at the end was done.
        start.Environment["COORDINATION_END_MS"] = "20000";
        return new RecipeProcess(Process.Start(start)!, proxy); // Not null: no shell is asked to start it.
    }

    /// <summary>Writes lines to its standard input, as fast as it reads them, for as long as it is wanted.</summary>
    public async Task FeedAsync(IEnumerable<string> lines)
    {
        try
        {
            foreach (string line in lines)
                await _process.StandardInput.WriteLineAsync(line);
            await _process.StandardInput.FlushAsync();
        }
        catch (IOException)
        {
            // It was killed.
        }
    }

    public Task PauseAsync()
    {
        StoppedAt = Now;
        return SignalAsync("STOP");
    }

    public async Task ContinueAsync()
    {
        await SignalAsync("CONT");
        _pauses.Add((StoppedAt ?? 0, Now));
    }

    /// <summary>Whether it was stopped at some moment between two.</summary>
    public bool WasStopped(double from, double to) => _pauses.Exists(pause => pause.From < to && pause.To > from);

    public void Kill()
    {
        IsKilled = true;
        _process.Kill();
        StoppedAt = Now;
    }

    /// <summary>Asks it to end and waits until it has; its exit code.</summary>
    public async Task<int> EndAsync()
    {
        await SignalAsync("TERM");
        return await ExitAsync();
    }

    /// <summary>Waits until it has ended by itself; its exit code.</summary>
    public async Task<int> ExitAsync()
    {
        using var late = new CancellationTokenSource(Patience, TimeProvider.System);
        await _process.WaitForExitAsync(late.Token);
        await _reading;
        return _process.ExitCode;
    }

    public async Task<string> ErrorsAsync() => await _errors;

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
            _process.Kill();
        await _process.WaitForExitAsync();
        await _reading;
        _process.Dispose();
        await Proxy.DisposeAsync();
    }

    /// <summary>What runs an assembly.</summary>
    public static string Host => Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    // The tests are built in tests/X/bin/CONFIGURATION/FRAMEWORK, the samples in the same folders of theirs.
    public static string AssemblyPath
    {
        get
        {
            var built = new DirectoryInfo(AppContext.BaseDirectory);
            string root = Path.GetFullPath(Path.Combine(built.FullName, "..", "..", "..", "..", ".."));
            return Path.Combine(
                root, "samples", "Recipes", "bin", built.Parent?.Name ?? "", built.Name, "Recipes.dll");
        }
    }

    // Under .ci/released, every second process is of the released version.
    private static string NextAssemblyFor(string command) =>
        Environment.GetEnvironmentVariable("COORDINATION_RELEASED_RECIPES") is { } released
        && Starts.AddOrUpdate(command, 1, (_, count) => count + 1) % 2 == 0 ? released : AssemblyPath;

    private async Task SignalAsync(string signal)
    {
        string number = _process.Id.ToString(CultureInfo.InvariantCulture);
        await OtherProgram.RunAsync("/bin/sh", ["-c", $"kill -{signal} {number}"]);
    }

    private async Task ReadAsync()
    {
        while (await _process.StandardOutput.ReadLineAsync() is { } line)
        {
            RecipeLine parsed = RecipeLine.Parse(line);
            lock (_lines)
                _lines.Add(parsed);
        }
    }
}
