using System.Runtime.InteropServices;
using Coordination.Samples.ContainerAgent.Lines;
using Coordination.Samples.Recipes;
using Coordination.Samples.Recipes.CommandLine;
using Coordination.Samples.Server;
using Microsoft.Extensions.Logging;

namespace Coordination.Samples.ContainerAgent;

/// <summary>The surroundings of every sub-command: its output, its log, and the end by a signal.</summary>
internal sealed class Shell : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private Timer? _exit;
    private volatile bool _isEnding;

    /// <summary>Standard output.</summary>
    public LineWriter Output { get; } = new(new StandardOutput());

    /// <summary>The log, on standard error. It has warnings and errors alone.</summary>
    public ILoggerFactory Logs { get; } = StandardErrorLogs.Create(LogLevel.Warning);

    /// <summary>Whether the process was told to stop.</summary>
    public bool IsEnding => _isEnding;

    /// <summary>Called by SIGTERM, SIGINT and SIGHUP, before <see cref="Stop"/> is cancelled.</summary>
    public Action? Ending { get; set; }

    /// <summary>Cancelled by SIGTERM, SIGINT and SIGHUP.</summary>
    public CancellationToken Stop => _stop.Token;

    public void OnSignal(PosixSignalContext signal)
    {
        signal.Cancel = true;
        _exit ??= new Timer(static _ => Environment.Exit(0), null, EndLimits.LastMoment, Timeout.InfiniteTimeSpan);
        _isEnding = true;
        Ending?.Invoke();
        _stop.Cancel();
    }

    /// <summary>
    /// Waits until the process is told to stop, or until something has ended. Returns whether something has ended.
    /// </summary>
    public async Task<bool> WaitAsync(CancellationToken ended)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(Stop, ended);
        try
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, either.Token);
        }
        catch (OperationCanceledException)
        {
            // One of the two.
        }

        return !Stop.IsCancellationRequested;
    }

    public async ValueTask DisposeAsync()
    {
        Logs.Dispose();
        // If the last moment has come, the process ends there, and not here.
        if (_exit is not null)
            await _exit.DisposeAsync();
        _stop.Dispose();
    }
}
