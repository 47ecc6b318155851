using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Samples.Server;

/// <summary>
/// Keeps SIGHUP from ending the process. With <c>--backup</c> the signal asks for a backup, and a timer may send it
/// during a long start.
/// </summary>
internal sealed class EarlyHangups : IDisposable
{
    private readonly PosixSignalRegistration? _registration;
    private volatile bool _isOver;

    /// <param name="args">The command line, which is not parsed yet. Without <c>--backup</c> nothing changes.</param>
    public EarlyHangups(string[] args)
    {
        if (args.Contains("--backup", StringComparer.Ordinal))
            _registration = PosixSignalRegistration.Create(PosixSignal.SIGHUP, OnSignal);
    }

    /// <summary>The logger. It is set later, because signals must be handled while it is created.</summary>
    public ILogger Logger { get; set; } = NullLogger.Instance;

    /// <summary>Ends the warnings, because each signal now writes a backup.</summary>
    public void End() => _isOver = true;

    public void Dispose() => _registration?.Dispose();

    private void OnSignal(PosixSignalContext signal)
    {
        signal.Cancel = true;
        if (!_isOver)
            Logger.LogWarning("SIGHUP is ignored, and no backup is written: the server is still starting.");
    }
}
