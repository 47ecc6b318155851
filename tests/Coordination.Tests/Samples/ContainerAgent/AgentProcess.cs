using System.Diagnostics;
using System.Text.Json;
using Coordination.Tests.Samples.Commands;

namespace Coordination.Tests.Samples.ContainerAgent;

/// <summary>A process of <c>samples/ContainerAgent</c>. A test reads its lines, types to it and ends it.</summary>
internal sealed class AgentProcess : IAsyncDisposable
{
    // Longer than any test: a process ends in its own time, on the slowest machine too.
    private const string Patient = "COORDINATION_END_MS=3600000";

    private readonly Process _process;

    private AgentProcess(Process process) => _process = process;

    public static AgentProcess Start(params string[] arguments) =>
        new(SampleRun.StartInForeground("ContainerAgent", Patient, arguments));

    /// <summary>Starts a command that says when it has begun, and waits until it has.</summary>
    public static async Task<AgentProcess> StartReadyAsync(params string[] arguments)
    {
        AgentProcess process = Start(arguments);
        await process.WaitUntilReadyAsync();
        return process;
    }

    /// <summary>Runs a command to its end.</summary>
    public static Task<SampleRun> RunAsync(params string[] arguments) =>
        SampleRun.OfAsync("ContainerAgent", TestContext.Current.CancellationToken, arguments);

    /// <summary>Reads the line which says that the command has begun.</summary>
    public async Task WaitUntilReadyAsync() => Assert.Equal("ready", await ReadLineAsync());

    /// <summary>Reads the next line, which is a JSON object.</summary>
    public async Task<JsonElement> ReadAsync()
    {
        using JsonDocument document = JsonDocument.Parse(await ReadLineAsync());
        return document.RootElement.Clone();
    }

    /// <summary>Reads standard error up to the next line that contains a text, and returns that line.</summary>
    public Task<string> ReadErrorAsync(string part) => RecipeEvents.PatientlyAsync(async late =>
    {
        while (await _process.StandardError.ReadLineAsync(late) is { } line)
        {
            if (line.Contains(part, StringComparison.Ordinal))
                return line.Trim();
        }

        throw new EndOfStreamException($"The process has ended without the words '{part}'.");
    });

    /// <summary>Stops reading its output, as <c>head</c> does.</summary>
    public void CloseOutput() => _process.StandardOutput.Close();

    /// <summary>Types a line in, and reads the answer.</summary>
    public async Task<JsonElement> AskAsync(string line)
    {
        await _process.StandardInput.WriteLineAsync(line);
        await _process.StandardInput.FlushAsync();
        return await ReadAsync();
    }

    /// <summary>Types the last lines in. Returns the exit code, and all that it writes until then.</summary>
    public async Task<(int ExitCode, string[] Lines)> FinishAsync(string input)
    {
        await _process.StandardInput.WriteAsync(input);
        _process.StandardInput.Close();
        string output = await RecipeEvents.PatientlyAsync(_process.StandardOutput.ReadToEndAsync);
        await RecipeEvents.ExitAsync(_process);
        return (_process.ExitCode, output.Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>Asks it to end, and returns its exit code.</summary>
    public async Task<int> EndAsync(string signal = "TERM")
    {
        await RecipeEvents.SignalAsync(_process, signal);
        return await WaitForExitAsync();
    }

    /// <summary>Waits until it has ended, and returns its exit code.</summary>
    public async Task<int> WaitForExitAsync()
    {
        await RecipeEvents.ExitAsync(_process);
        return _process.ExitCode;
    }

    /// <summary>Ends it at once, as a crash does.</summary>
    public async Task KillAsync()
    {
        if (!_process.HasExited)
            _process.Kill();
        await _process.WaitForExitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        _process.Dispose();
    }

    private async Task<string> ReadLineAsync() =>
        await RecipeEvents.PatientlyAsync(late => _process.StandardOutput.ReadLineAsync(late).AsTask())
        ?? throw new EndOfStreamException(await _process.StandardError.ReadToEndAsync());
}
