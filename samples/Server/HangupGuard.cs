using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Samples.Server;

/// <summary>
/// Keeps SIGHUP from ending a server with a directory. The signal asks for a backup. A timer may send it during a long
/// start, or to a server without <c>--backup</c>. This also lets the signal through if the process has inherited it as
/// ignored.
/// </summary>
internal sealed class HangupGuard : IDisposable
{
    private const int Hangup = 1; // SIGHUP

    private readonly PosixSignalRegistration? _registration;
    private readonly bool _hasBackup;
    private volatile bool _isReady;

    /// <param name="args">The command line, which is not parsed yet. Without <c>--data</c> nothing changes.</param>
    public HangupGuard(string[] args)
    {
        if (!args.Contains("--data", StringComparer.Ordinal))
            return;
        _hasBackup = args.Contains("--backup", StringComparer.Ordinal);
        IgnoredSignals.StopIgnoring(Hangup); // As it is under nohup.
        _registration = PosixSignalRegistration.Create(PosixSignal.SIGHUP, OnSignal);
    }

    /// <summary>The logger. It is set later, because signals must be handled while it is created.</summary>
    public ILogger Logger { get; set; } = NullLogger.Instance;

    /// <summary>Notes that each signal now writes a backup, if there is a file for it.</summary>
    public void NoteReady() => _isReady = true;

    public void Dispose() => _registration?.Dispose();

    private void OnSignal(PosixSignalContext signal)
    {
        signal.Cancel = true;
        if (!_hasBackup)
            Logger.LogWarning("SIGHUP is ignored, and no backup is written: the server has no --backup.");
        else if (!_isReady)
            Logger.LogWarning("SIGHUP is ignored, and no backup is written: the server is still starting.");
    }
}
