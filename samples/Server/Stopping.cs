using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Samples.Server;

/// <summary>
/// Tells the program to stop, at SIGTERM, at SIGINT or after a failure. If the program has not ended 9 s later, this
/// ends the process: a disk that hangs can hold up any thread, also during the start. That is as safe as a kill.
/// </summary>
internal sealed class Stopping : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(9);
    private static readonly TimeSpan ForLastLine = TimeSpan.FromMilliseconds(300);

    private readonly PosixSignalRegistration _terminated;
    private readonly PosixSignalRegistration _interrupted;
    private volatile int _status;

    public Stopping()
    {
        _terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal);
        _interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal);
        new Thread(Watch) { IsBackground = true, Name = "Stopping" }.Start();
    }

    /// <summary>The logger. It is set later, because signals must be handled while it is created.</summary>
    public ILogger Logger { get; set; } = NullLogger.Instance;

    /// <summary>Set when the program is to stop. Never disposed, because a thread may still wait for it.</summary>
    public ManualResetEventSlim Asked { get; } = new();

    /// <summary>The exit status.</summary>
    public int Status => _status;

    /// <summary>Stops the program with status 1. The log says why.</summary>
    public void Fail()
    {
        _status = 1;
        Asked.Set();
    }

    public void Dispose()
    {
        _terminated.Dispose();
        _interrupted.Dispose();
    }

    private void OnSignal(PosixSignalContext signal)
    {
        signal.Cancel = true;
        Asked.Set();
    }

    private void Watch()
    {
        Asked.Wait();
        Thread.Sleep(Patience);
        Logger.LogWarning("The server has not stopped within {Seconds} s, and ends now.", Patience.TotalSeconds);
        Thread.Sleep(ForLastLine);
        Environment.Exit(Status);
    }
}
