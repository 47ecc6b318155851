using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Coordination.Ensemble;
using Coordination.Protocol;
using Coordination.Transports.Tcp.Server.Polling;
using Coordination.Transports.Tcp.Streams;
using Coordination.Transports.Tcp.Tls;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Server;

/// <summary>
/// The socket of one connection. It works on the server's own threads, on the thread pool, or through TLS. It also
/// knows which threads run the loop of the connection.
/// </summary>
internal sealed class ConnectionSocket
{
    private readonly Socket _socket;
    private readonly SslStream? _secure; // Null without TLS.
    private readonly PolledSocket? _polled; // Null if the server has no threads of its own.
    private readonly TlsServerOptions? _tls;
    private int _isClosed;

    /// <param name="socket">The socket.</param>
    /// <param name="tls">The options for TLS; null without TLS.</param>
    /// <param name="isPolled">Whether to receive on the server's own threads; not with TLS.</param>
    public ConnectionSocket(Socket socket, TlsServerOptions? tls, bool isPolled)
    {
        (_socket, _tls) = (socket, tls);
        socket.NoDelay = true;
        _secure = tls is null ? null : new SslStream(new NetworkStream(socket, ownsSocket: false));
        socket.Blocking = false; // Only now: the stream needs a socket that blocks.
        if (isPolled)
            _polled = SocketPoller.Poll(socket);
    }

    /// <summary>
    /// Whether the loop of the connection may begin on the thread that accepts. It soon leaves that thread by itself,
    /// or that thread polls the sockets: to leave it costs as much as the handshake.
    /// </summary>
    public bool MayBeginAtOnce => _polled is not null || (_secure is null && Listening.IsInline);

    /// <summary>Continues the loop of the connection after a pause.</summary>
    public IWorkScheduler Scheduler => _polled?.Scheduler ?? WorkScheduler.ThreadPool;

    /// <summary>Continues the loop when a long request has its turn; null on the thread pool.</summary>
    public IWorkScheduler? SlowLane => _polled?.SlowLane;

    /// <summary>Whether bytes have arrived that were not received yet.</summary>
    public bool HasUnread => _socket.HasUnread();

    /// <summary>Whether the loop has to call <see cref="SendAlertAsync"/>.</summary>
    public bool OwesAlert { get; private set; }

    /// <summary>Makes the buffer that sends on this socket.</summary>
    public SendBuffer MakeSendBuffer(ISendOwner owner) =>
        _secure is null ? new(owner, new Lock(), _socket, _polled) : new(owner, new Lock(), _secure);

    /// <summary>Makes the handshake of TLS, if the port has TLS.</summary>
    public Task AuthenticateAsync() => _secure is null || _tls is null
        ? Task.CompletedTask : _secure.AuthenticateAsServerAsync(TlsHandshake.For(_tls));

    public ConnectionOrigin OriginOf(IPEndPoint? peer, WireDialect dialect) => PeerOrigin.Of(peer, _secure, dialect);

    /// <summary>Receives what comes next. Without room it only waits until there is something.</summary>
    public ValueTask<int> ReceiveAsync(Memory<byte> room)
    {
        if (_polled is not null)
            return _polled.ReceiveAsync(room);
        return _secure is null ? _socket.ReceiveAsync(room, SocketFlags.None) : _secure.ReadAsync(room);
    }

    /// <summary>Sends soon what waits in the buffer: now, or with the answers of other connections.</summary>
    public void Flush(SendBuffer sends)
    {
        if (_polled is null)
            sends.Flush();
        else
            SocketPoller.Flush(sends);
    }

    /// <summary>Lets the loops of other connections run.</summary>
    public async ValueTask YieldAsync()
    {
        if (_polled is not null)
            _polled.Yield();
        else
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
    }

    /// <summary>Tells the client that nothing more will be sent, unless an alert has to go first.</summary>
    public void EndSending()
    {
        if (!OwesAlert)
            _socket.Shutdown(SocketShutdown.Send);
    }

    /// <summary>Lets TLS end with close_notify. Without it, OpenSSL reports a truncation (RFC 8446 §6.1).</summary>
    public void OweAlert() => OwesAlert = _secure is not null;

    /// <summary>
    /// Sends the alert that is owed, after all other bytes. Only the loop may call this, between two receives:
    /// <see cref="SslStream"/> does not guard its shutdown against a read.
    /// </summary>
    public async Task SendAlertAsync(SendBuffer sends)
    {
        await sends.WaitForEndAsync().ConfigureAwait(false);
        await _secure!.ShutdownAsync().ConfigureAwait(false); // Not null: only TLS owes an alert.
        OwesAlert = false;
        EndSending();
    }

    /// <summary>Closes the socket, which ends a receive. False if it was closed before.</summary>
    public bool TryClose()
    {
        if (Interlocked.Exchange(ref _isClosed, 1) != 0)
            return false;
        _secure?.Dispose();
        _socket.Dispose();
        _polled?.Close();
        return true;
    }

    /// <summary>Nothing more will be received.</summary>
    public void End() => _polled?.Forget();
}
