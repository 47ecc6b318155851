using Coordination.Samples.Recipes;
using Coordination.Samples.Recipes.CommandLine;
using Coordination.Transports.Tcp.Client;
using Microsoft.Extensions.Options;

namespace Coordination.Samples.ContainerAgent;

/// <summary>A sub-command that is a client of the tree.</summary>
internal abstract class ClientCommand : SubCommand
{
    private const int Failed = 1;
    private const int WrongArgument = 2;
    private const int Unreachable = 3;
    private const int DefaultSessionMs = 10_000;
    private const int LeastSessionMs = 50;
    private const int MostSessionMs = 24 * 60 * 60 * 1_000;

    // Short, so that clients are soon back when the tree was restarted.
    private static readonly TimeSpan MaxReconnectDelay = TimeSpan.FromMilliseconds(250);

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly ConnectionString _connect;
    private readonly ZPath _root;
    private readonly TimeSpan _sessionTimeout;

    protected ClientCommand(Arguments arguments)
    {
        string servers = arguments.TakeRequired("--connect");
        _connect = ConnectionString.TryParse(servers, out ConnectionString? connect)
            ? connect : throw new UsageException($"--connect: '{servers}' is no connection string");
        _root = arguments.TakeRequiredTree("--root");
        _sessionTimeout = TimeSpan.FromMilliseconds(
            arguments.TakeNumber("--session-ms", DefaultSessionMs, LeastSessionMs, MostSessionMs));
    }

    /// <summary>The znode below which the containers are registered.</summary>
    protected ZPath ContainersPath => _root / "services";

    /// <summary>The znode of the resource pool.</summary>
    protected ZPath PoolPath => _root / "pool";

    /// <summary>The file that keeps the session for the next process; null for none.</summary>
    protected string? StateFile { get; init; }

    /// <summary>Whether the command ends by itself. Then it does not wait for the tree for ever.</summary>
    protected virtual bool EndsByItself => false;

    public sealed override async Task<int> RunAsync(Shell shell)
    {
        try
        {
            return await ConnectAsync(shell);
        }
        catch (Exception over) when (shell.IsEnding && IsOrdinary(over))
        {
            return 0;
        }
        catch (Exception wrong) when (wrong is ArgumentException or OptionsValidationException)
        {
            Console.Error.WriteLine(wrong.Message);
            return WrongArgument;
        }
        catch (Exception error) when (IsOrdinary(error))
        {
            Console.Error.WriteLine(error.Message);
            return Failed;
        }
    }

    /// <summary>Does the work. The session stands when it begins.</summary>
    protected abstract Task<int> RunAsync(Shell shell, CoordinationClient client);

    private async Task<int> ConnectAsync(Shell shell)
    {
        SessionFile? kept = StateFile is { } path ? new SessionFile(path) : null;
        var options = new CoordinationClientOptions
        {
            SessionTimeout = _sessionTimeout,
            CloseTimeout = EndLimits.Close,
            MaxReconnectDelay = MaxReconnectDelay,
            Resume = kept?.Read(),
            LoggerFactory = shell.Logs,
        };
        var transport = new TcpTransport(_connect, new TcpClientOptions { LoggerFactory = shell.Logs });
        await using var client = CoordinationClient.Start([transport], options);

        // The end of the session removes all that this process has in the tree, in one step. So it comes first.
        shell.Ending = () => _ = client.DisposeAsync().AsTask();
        if (!await IsConnectedAsync(shell, client))
            return Unreachable;
        kept?.Write(client.Session.Ticket);
        Task keeping = kept?.FollowAsync(client) ?? Task.CompletedTask;
        int code = await RunAsync(shell, client);
        await client.DisposeAsync();
        await keeping;
        return code;
    }

    private async Task<bool> IsConnectedAsync(Shell shell, CoordinationClient client)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(shell.Stop);
        if (EndsByItself)
            late.CancelAfter(Patience);
        try
        {
            await client.WaitForConnectionAsync(late.Token);
            return true;
        }
        catch (OperationCanceledException) when (!shell.Stop.IsCancellationRequested)
        {
            Console.Error.WriteLine($"No server of '{_connect}' answers within {Patience}.");
            return false;
        }
    }

    private static bool IsOrdinary(Exception error) => error is CoordinationException or OperationCanceledException
        or InvalidOperationException or InvalidDataException or IOException or UnauthorizedAccessException;
}
