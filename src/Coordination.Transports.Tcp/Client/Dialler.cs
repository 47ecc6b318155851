using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Coordination.Transports.Tcp.Client.Polling;
using Coordination.Transports.Tcp.Tls;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// Connects to one server. It tries its addresses one after the other. It blocks the caller's thread, and needs no
/// other thread of the application.
/// </summary>
internal static class Dialler
{
    // How long an address may take to accept a connection if the host has another one to try. Packets to an outdated
    // address, or over a broken IPv6 route, get no answer at all.
    private static readonly TimeSpan FirstPatience = TimeSpan.FromSeconds(1);

    /// <summary>Connects; the caller owns what it gets.</summary>
    /// <exception cref="AuthenticationException">The server has the wrong identity, or refuses the client.</exception>
    /// <exception cref="IOException">The server broke off the TLS handshake.</exception>
    /// <exception cref="SocketException">No address could be reached, or the name has none.</exception>
    /// <exception cref="OperationCanceledException">The time limit has passed, or the token was cancelled.</exception>
    public static async Task<DialledServer> DialAsync(
        HostAddress host, AddressFinder find, TcpClientOptions options, CancellationToken cancellationToken)
    {
        using CancellationTokenSource deadline = options.TimeProvider.CancelledAfter(options.ConnectTimeout);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        SocketException? last = null;
        Queue<(IPEndPoint Address, TimeSpan Patience)> silent = [];
        foreach ((IPEndPoint one, TimeSpan? patience) in Attempts(find(host, either.Token), silent))
        {
            Socket? socket = null;
            try
            {
                socket = new Socket(one.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
                using CancellationTokenRegistration end = CloseOn(socket, either.Token);
                if (patience is null)
                    socket.Connect(one);
                else if (!TryConnect(socket, one, patience.Value, options.TimeProvider))
                {
                    silent.Enqueue((one, 2 * patience.Value));
                    throw new SocketException((int)SocketError.TimedOut);
                }

                return await OpenAsync(socket, one, options.Tls, host.Host).ConfigureAwait(false);
            }
            catch (Exception error)
            {
                socket?.Dispose();
                either.Token.ThrowIfCancellationRequested();
                last = error as SocketException;
                if (last is null)
                    throw;
            }
        }

        throw last ?? new SocketException((int)SocketError.HostNotFound);
    }

    // A silent address may only be slow, so it has another turn after the others. The only one left has no limit.
    private static IEnumerable<(IPEndPoint Address, TimeSpan? Patience)> Attempts(
        IEnumerable<(IPEndPoint, bool)> addresses, Queue<(IPEndPoint Address, TimeSpan Patience)> silent)
    {
        foreach ((IPEndPoint address, bool isLast) in addresses)
            yield return (address, isLast && silent.Count == 0 ? null : FirstPatience);
        while (silent.TryDequeue(out (IPEndPoint Address, TimeSpan Patience) next))
            yield return (next.Address, silent.Count == 0 ? null : next.Patience);
    }

    private static CancellationTokenRegistration CloseOn(Socket socket, CancellationToken end) => end.UnsafeRegister(
        // Not null: it is the state handed over. Apart, as closing waits for the thread that connects.
        static state => WorkScheduler.ThreadPool.PostApart(new ActionWorkItem(((Socket)state!).Dispose)),
        socket);

    private static bool TryConnect(Socket socket, IPEndPoint endPoint, TimeSpan limit, TimeProvider time)
    {
        using CancellationTokenSource patience = time.CancelledAfter(limit);
        try
        {
            using CancellationTokenRegistration end = CloseOn(socket, patience.Token);
            socket.Connect(endPoint);
        }
        catch (Exception error)
            when (error is ObjectDisposedException or SocketException && patience.IsCancellationRequested)
        {
            return false;
        }

        return !patience.IsCancellationRequested;
    }

    private static async Task<DialledServer> OpenAsync(
        Socket socket, IPEndPoint endPoint, TlsClientOptions? tls, string host)
    {
        var plain = new ClientSocket(socket, ArrivalPoller.Find());
        if (tls is null)
            return new DialledServer(plain, plain, endPoint);
        var secure = new SslStream(plain, leaveInnerStreamOpen: false);
        try
        {
            await secure.AuthenticateAsClientAsync(TlsHandshake.For(tls, host)).ConfigureAwait(false);
            return new DialledServer(plain, secure, endPoint);
        }
        catch
        {
            await secure.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }
}
