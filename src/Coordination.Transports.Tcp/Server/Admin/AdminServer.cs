using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Coordination.Ensemble.Internal;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Tcp.Server.Admin;

/// <summary>
/// The HTTP port of a server, on the loopback address only. It has metrics for Prometheus at <c>/metrics</c>, and the
/// commands of ZooKeeper's AdminServer at <c>/commands</c>, as far as they apply.
/// </summary>
/// <remarks>
/// It uses no HttpListener, because that waits for the end of a request for ever, and keeps everything that arrives.
/// Kestrel would be larger than the rest of an application that only coordinates.
/// </remarks>
public sealed partial class AdminServer : IAsyncDisposable
{
    /// <summary>The most connections that are answered at a time. A further one is closed at once.</summary>
    internal const int MaxConnections = 32;

    /// <summary>The longest head of a request, bytes. If it is longer, the connection is closed.</summary>
    internal const int MaxHeadBytes = 8 * 1024;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<Socket, Task> _connections = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly CoordinationServer _server;
    private readonly ILogger _logger;
    private readonly Socket _listener;
    private readonly AdminRoutes _routes;
    private readonly RareLine _failures;
    private readonly Task _accepting;

    private AdminServer(CoordinationServer server, int port)
    {
        _server = server;
        _logger = server.Logger;
        _listener = Listening.Listen(new IPEndPoint(IPAddress.Loopback, port));
        EndPoint = (IPEndPoint)_listener.LocalEndPoint!; // Not null: it is bound.
        Log.Listening(_logger, EndPoint);
        _routes = new AdminRoutes(server);
        _failures = new RareLine(server.Options.TimeProvider, RareLine.Usual);
        _accepting = new AcceptLoop(
            _listener,
            server.Options.TimeProvider,
            Serve,
            (error, omitted) => Log.Failed(_logger, error, omitted)).RunAsync(_stopping.Token);
    }

    /// <summary>The address and the port. If port 0 was asked for, it has the port that was taken.</summary>
    public IPEndPoint EndPoint { get; }

    /// <summary>Begins to listen.</summary>
    /// <param name="server">The server to report on.</param>
    /// <param name="port">The port; 0 takes a free one.</param>
    /// <exception cref="SocketException">The port is not available.</exception>
    public static AdminServer Start(CoordinationServer server, int port)
    {
        ArgumentNullException.ThrowIfNull(server);
        ArgumentOutOfRangeException.ThrowIfNegative(port);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(port, IPEndPoint.MaxPort);
        return new AdminServer(server, port);
    }

    /// <summary>Stops listening, and ends all connections.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_stopping.IsCancellationRequested)
            return;
        _stopping.Cancel();
        _listener.Dispose();
        await _accepting.ConfigureAwait(false);
        foreach ((Socket socket, Task answering) in _connections)
        {
            socket.Dispose();
            await answering.ConfigureAwait(false);
        }

        _stopping.Dispose();
    }

    /// <summary>Takes a connection over, and answers its request.</summary>
    internal void Serve(Socket socket)
    {
        if (_connections.Count >= MaxConnections || !_connections.TryAdd(socket, Task.CompletedTask))
        {
            socket.Dispose();
            return;
        }

        Task answering = AnswerAsync(socket);
        if (!answering.IsCompleted)
            _connections.TryUpdate(socket, answering, Task.CompletedTask);
    }

    // An answer may walk the whole tree, which takes seconds. The accepting thread must not do that. Nor must the
    // thread that polls sockets, on which a receive or a send continues if the host asks for it (Listening.IsInline).
    private static ConfiguredTaskAwaitable ToThreadPool() =>
        Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);

    // The top of one connection: an error ends this connection, and nothing else.
    private async Task AnswerAsync(Socket socket)
    {
        try
        {
            using var late = new CancellationTokenSource(Patience, _server.Options.TimeProvider);
            HttpRequest? request = await HttpReader.ReadAsync(socket, late.Token).ConfigureAwait(false);
            await ToThreadPool();
            HttpAnswer answer = _routes.Answer(request);
            await SendAsync(socket, answer, hasBody: request?.Head.Method != "HEAD").ConfigureAwait(false);
            socket.Shutdown(SocketShutdown.Send);
            if (request is { HasUnread: true })
                await SkipAsync(socket).ConfigureAwait(false);
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException or OperationCanceledException)
        {
            // The client has disconnected, or was too slow.
        }
        catch (Exception error)
        {
            if (_failures.IsDue(out long omitted))
                Log.Failed(_logger, error, omitted);
        }
        finally
        {
            socket.Dispose();
            _connections.TryRemove(socket, out _);
        }
    }

    private async ValueTask SendAsync(Socket socket, HttpAnswer answer, bool hasBody)
    {
        try
        {
            await SendAsync(socket, answer.Encode(hasBody)).ConfigureAwait(false);
            if (answer.Snapshot is not { } snapshot)
                return;
            await ToThreadPool();
            foreach (ReadOnlyMemory<byte> piece in snapshot.Pieces())
            {
                await SendAsync(socket, piece).ConfigureAwait(false);
                await ToThreadPool(); // The loop writes the next piece.
            }
        }
        finally
        {
            answer.Snapshot?.End(); // Its client may have gone.
        }
    }

    // Each piece has a time limit of its own, because a whole snapshot may take long.
    private async ValueTask SendAsync(Socket socket, ReadOnlyMemory<byte> bytes)
    {
        using var late = new CancellationTokenSource(Patience, _server.Options.TimeProvider);
        while (!bytes.IsEmpty)
        {
            int sent = await socket.SendAsync(bytes, late.Token).ConfigureAwait(false);
            bytes = bytes[sent..];
        }
    }

    // This has a time limit of its own too, because a snapshot may have used up that of the request.
    private async ValueTask SkipAsync(Socket socket)
    {
        using var late = new CancellationTokenSource(Patience, _server.Options.TimeProvider);
        await HttpReader.SkipAsync(socket, late.Token).ConfigureAwait(false);
    }
}
