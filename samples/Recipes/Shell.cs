using System.Runtime.InteropServices;
using Coordination.Samples.Recipes.CommandLine;
using Coordination.Samples.Recipes.Events;
using Coordination.Samples.Server;
using Coordination.Transports.InMemory;
using Coordination.Transports.Tcp.Client;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Samples.Recipes;

/// <summary>
/// The surroundings of every sub-command: the client, its connection events, and the end by a signal.
/// </summary>
internal sealed class Shell(CommonOptions common, EventWriter events) : IAsyncDisposable
{
    private const int Failed = 1;
    private const int Unreachable = 3;

    // Short, for a process that is told to end just after its server has come back.
    private static readonly TimeSpan MaxReconnectDelay = TimeSpan.FromMilliseconds(250);

    // Commands that can work without a server start after this time if none has answered.
    private static readonly TimeSpan Promptly = TimeSpan.FromMilliseconds(500);

    private readonly CancellationTokenSource _stop = new();
    private readonly CancellationTokenSource _stopSoon = new();
    private readonly CancellationTokenSource _lastMoment = new();
    private readonly ILoggerFactory _logs =
        common.Logs ? StandardErrorLogs.Create(LogLevel.Warning) : NullLoggerFactory.Instance;
    private Timer? _exit;
    private volatile bool _hasFailed;

    public string Id => common.Id;

    public EventWriter Events => events;

    /// <summary>Cancelled by a signal or a failed output, and with <c>--once</c> by the loss of the session.</summary>
    public CancellationToken Stop => _stop.Token;

    /// <summary>
    /// Cancelled a little after <see cref="Stop"/>, for calls that are under way and may still be answered.
    /// </summary>
    public CancellationToken StopSoon => _stopSoon.Token;

    /// <summary>
    /// Cancelled if the end takes too long. Work that must not outlive the process ends inside the callback.
    /// </summary>
    public CancellationToken LastMoment => _lastMoment.Token;

    public void OnSignal(PosixSignalContext signal)
    {
        signal.Cancel = true;
        _exit ??= new Timer(_ => Exit(), null, EndLimits.LastMoment, Timeout.InfiniteTimeSpan);
        _stop.Cancel();
    }

    public async Task<int> RunAsync(RecipeCommand command)
    {
        events.Failed += OnOutputFailed;
        using CancellationTokenRegistration soon =
            _stop.Token.Register(() => _stopSoon.CancelAfter(EndLimits.LastAnswer));
        await using InMemoryEnsemble? own = common.Connect is null ? InMemoryEnsemble.Start() : null;
        await using CoordinationClient client = Connect(own);
        try
        {
            var late = Task.Delay(Promptly);
            Task<bool> connecting = IsConnectedAsync(client);
            bool isPrompt = await Task.WhenAny(connecting, late) == connecting && await connecting;
            if (!isPrompt && !_stop.IsCancellationRequested)
                await command.RunOfflineAsync(this, client);
            if (!await connecting)
                return _stop.IsCancellationRequested ? 0 : Unreachable;
            events.Write(new RecipeEvent { Event = "ready" });
            int code = await FollowedAsync(client, command);
            return _hasFailed ? Failed : code;
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            return _hasFailed ? Failed : 0;
        }
        catch (Exception error) when (error is CoordinationException or InvalidOperationException or IOException)
        {
            TryTell(error);
            return Failed;
        }
    }

    /// <summary>Waits for a time. Returns false if the process is told to stop first.</summary>
    public async Task<bool> PauseAsync(TimeSpan time, CancellationToken cancellationToken)
    {
        try
        {
            await Task.Delay(time <= TimeSpan.Zero ? Timeout.InfiniteTimeSpan : time, cancellationToken);
            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    public async ValueTask DisposeAsync()
    {
        // If the last moment has come, the process ends there, and not here.
        if (_exit is not null)
            await _exit.DisposeAsync();
        _lastMoment.Dispose();
        _stop.Dispose();
        _stopSoon.Dispose();
        _logs.Dispose();
    }

    // The writer holds its lock here, so the callbacks of the token run on another thread.
    private void OnOutputFailed(Exception failure)
    {
        _hasFailed = true;
        _ = _stop.CancelAsync();
        TryTell(failure);
    }

    private static void TryTell(Exception failure)
    {
        try
        {
            Console.Error.WriteLine(failure.Message);
        }
        catch (Exception closed) when (closed is IOException or UnauthorizedAccessException)
        {
            // Standard error has failed too, as when the terminal was closed. The exit code tells.
        }
    }

    // No release is reported while a command still runs under the lease.
    private void Exit()
    {
        _lastMoment.Cancel();
        // A reader that does not read, or has gone, is not waited for.
        Task.WaitAny([Task.Run(events.Finish)], EndLimits.LastWord);
        Environment.Exit(0);
    }

    private CoordinationClient Connect(InMemoryEnsemble? own)
    {
        var options = new CoordinationClientOptions
        {
            SessionTimeout = common.SessionTimeout,
            CloseTimeout = EndLimits.Close,
            MaxReconnectDelay = MaxReconnectDelay,
            LoggerFactory = _logs,
        };
        var tcp = new TcpClientOptions { LoggerFactory = _logs };
        return CoordinationClient.Start([own?.Transport ?? new TcpTransport(common.Connect!, tcp)], options);
    }

    private async Task<bool> IsConnectedAsync(CoordinationClient client)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        if (common.Wait > TimeSpan.Zero)
            late.CancelAfter(common.Wait);
        try
        {
            await client.WaitForConnectionAsync(late.Token);
            return true;
        }
        catch (OperationCanceledException)
        {
            if (!_stop.IsCancellationRequested)
                Console.Error.WriteLine($"No server of '{common.Connect}' answers within {common.Wait}.");
            return false;
        }
    }

    // Connection events are printed only while the command runs. The end of the process needs none.
    private async Task<int> FollowedAsync(ICoordinationClient client, RecipeCommand command)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        Task following = FollowConnectionAsync(client, over.Token);
        try
        {
            return await command.RunAsync(this, client);
        }
        finally
        {
            await over.CancelAsync();
            await following;
        }
    }

    private async Task FollowConnectionAsync(ICoordinationClient client, CancellationToken cancellationToken)
    {
        ConnectionState seen = ConnectionState.Connected;
        try
        {
            await foreach (ConnectionChange change in client.WatchConnectionAsync(cancellationToken))
            {
                if (change.State == seen || Describe(change.State) is not { } state)
                    continue;
                seen = change.State;
                events.Write(new RecipeEvent { Event = "connection", State = state });
                if (seen == ConnectionState.Lost && common.Once)
                {
                    _hasFailed = true;
                    _stop.Cancel();
                }
            }
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
        {
            // The process ends.
        }
    }

    private static string? Describe(ConnectionState state) => state switch
    {
        ConnectionState.Connected or ConnectionState.ConnectedReadOnly => "connected",
        ConnectionState.Suspended => "suspended",
        ConnectionState.Lost => "lost",
        _ => null,
    };
}
