using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>A process on a host of the <see cref="Lab"/>, which tells by lines what it does.</summary>
internal sealed class LabProcess(Process process) : IAsyncDisposable
{
    private readonly StringBuilder _read = new();

    /// <summary>The longest wait for a line, or for the end of the process.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Reads the next line.</summary>
    public Task<string> ReadAsync() => WaitForAsync("");

    /// <summary>Reads until a line contains a text, and returns that line.</summary>
    public async Task<string> WaitForAsync(string text)
    {
        using var late = new CancellationTokenSource(Patience, TimeProvider.System);
        try
        {
            while (await process.StandardOutput.ReadLineAsync().WaitAsync(late.Token) is { } line)
            {
                _read.AppendLine(line);
                if (line.Contains(text, StringComparison.Ordinal))
                    return line;
            }
        }
        catch (OperationCanceledException)
        {
            throw new TimeoutException($"No line with '{text}' has come within {Patience}, after:\n{_read}");
        }

        throw new InvalidOperationException($"It has ended, after:\n{_read}");
    }

    /// <summary>
    /// Waits until a program that tells of changes has begun to do so. Until then the same change is made again and
    /// again.
    /// </summary>
    /// <param name="text">What the program writes about the change.</param>
    /// <param name="change">Makes the change.</param>
    public async Task WaitForChangeAsync(string text, Func<Task> change)
    {
        Task<string> told = WaitForAsync(text);
        while (!told.IsCompleted)
            await change();
        await told;
    }

    /// <summary>Types a line in. Only our sample reads one.</summary>
    public async Task TypeAsync(string line)
    {
        await process.StandardInput.WriteLineAsync(line);
        await process.StandardInput.FlushAsync();
    }

    /// <summary>Stops it where it is, as a long pause of its machine does.</summary>
    public Task FreezeAsync() => SignalAsync("STOP");

    /// <summary>Lets it go on after a freeze.</summary>
    public Task ThawAsync() => SignalAsync("CONT");

    /// <summary>Reads its standard error until an event of the log comes. Returns false if it ends before.</summary>
    public async Task<bool> WarnsAsync(int eventId)
    {
        while (await process.StandardError.ReadLineAsync().WaitAsync(Patience, TimeProvider.System) is { } line)
        {
            if (line.Contains($"[{eventId}]", StringComparison.Ordinal))
                return true;
        }

        return false;
    }

    /// <summary>Asks it to end, and returns its exit code.</summary>
    public async Task<int> EndAsync(string signal = "TERM")
    {
        await SignalAsync(signal);
        return await WaitForExitAsync();
    }

    /// <summary>Waits until it ends, and returns its exit code.</summary>
    public async Task<int> WaitForExitAsync()
    {
        await process.WaitForExitAsync().WaitAsync(Patience, TimeProvider.System);
        return process.ExitCode;
    }

    /// <summary>Ends it and its children at once, as a crash does.</summary>
    public async Task KillAsync()
    {
        if (!process.HasExited)
            process.Kill(entireProcessTree: true);
        await process.WaitForExitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        process.Dispose();
    }

    private async Task SignalAsync(string name)
    {
        using Process kill = Process.Start("kill", ["-s", name, process.Id.ToString(CultureInfo.InvariantCulture)]);
        await kill.WaitForExitAsync();
    }
}
