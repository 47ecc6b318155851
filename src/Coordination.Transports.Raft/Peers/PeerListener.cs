using System.Net;
using System.Net.Sockets;
using Coordination.Ensemble.Internal;
using Coordination.Internal;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Accepts the connections of other replicas and reads their messages. Only the latest connection of each replica
/// counts. Each connection has a thread of its own, so that elections do not depend on the application's thread pool.
/// </summary>
internal sealed class PeerListener : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    private readonly Lock _gate = new();
    private readonly Dictionary<Guid, Socket> _current = []; // By incarnation: two replicas may claim one number.
    private readonly HashSet<Socket> _open = [];
    private readonly byte _self;
    private readonly PeerLinks _links;
    private readonly IWorkScheduler _scheduler;
    private readonly Socket _socket;
    private readonly RefusedConnections _refused;
    private readonly ManualResetEventSlim _ended = new();
    private volatile bool _isOver;

    /// <exception cref="SocketException">The address is in use, or does not belong to this machine.</exception>
    public PeerListener(byte self, IPEndPoint address, PeerLinks links, IWorkScheduler scheduler)
    {
        (_self, _links, _scheduler) = (self, links, scheduler);
        _refused = new RefusedConnections(links.Time);
        _socket = PeerAddress.SocketFor(address);
        try
        {
            _socket.Bind(address);
            _socket.Listen();
        }
        catch
        {
            _socket.Dispose();
            throw;
        }
    }

    public void Start() => _scheduler.PostApart(new ActionWorkItem(Listen));

    public void Dispose()
    {
        Socket[] open;
        lock (_gate)
        {
            _isOver = true;
            open = [.. _open];
        }

        _ended.Set();
        _socket.Dispose();
        foreach (Socket socket in open)
            socket.Dispose();
    }

    private void Listen()
    {
        using SharedThread.Marking shared = SharedThread.MarkForNow();
        var failures = new RareLine(_links.Time, RareLine.Usual);
        while (!_isOver)
        {
            try
            {
                Socket accepted = _socket.Accept();
                if (TryAdd(accepted))
                    _scheduler.PostApart(new ActionWorkItem(() => Serve(accepted)));
                else
                    accepted.Dispose();
            }
            catch (ArgumentException) when (OperatingSystem.IsMacOS())
            {
                // A connection that was reset meanwhile has no address (dotnet/runtime#121848).
            }
            catch (Exception error) when (error is SocketException or ObjectDisposedException)
            {
                if (_isOver)
                    return;
                if (failures.IsDue(out _))
                    PeerLog.NotAccepted(_links.Logger, _self, error.Message);
                _ended.Wait(Pause); // Perhaps no handles are left. Without a pause the loop would spin.
            }
        }
    }

    private bool TryAdd(Socket socket)
    {
        lock (_gate)
            return !_isOver && _open.Add(socket);
    }

    private void Serve(Socket socket)
    {
        using SharedThread.Marking shared = SharedThread.MarkForNow();
        ReplicaIdentity peer = default;
        IPAddress? from = null;
        Stream? stream = null;
        ITimer? watch = null;
        string dialler = "an unknown address";
        PeerInput input;
        try
        {
            dialler = $"{socket.RemoteEndPoint}";
            from = (socket.RemoteEndPoint as IPEndPoint)?.Address;
            socket.NoDelay = true;
            socket.ReceiveTimeout = socket.SendTimeout = (int)_links.Patience.TotalMilliseconds;
            RequireWord(socket);
            stream = _links.Security.Accept(socket, _links.Self(), out PeerHello hello);
            socket.ReceiveTimeout = 0;
            KeepAlive.TurnOn(socket); // This side never writes, and a lost machine never connects again.
            Admit(socket, hello, PeerSecurity.CertificateOf(stream));
            peer = hello.Replica;
            dialler = $"replica {peer.ReplicaId} at {dialler}";
            var slow = new SlowMessages(_self, peer.ReplicaId, _links.Tick, _links.Time, _links.Logger);
            input = new PeerInput(
                new PeerReader(stream, slow), message => Hand(socket, peer, message), Close, _scheduler);
            watch = _links.Time.CreateOwnTimer(_ => input.Watch(), null, _links.Tick, _links.Tick, TickThread.Instance);
        }
        catch (Exception error)
        {
            Close(error); // The top of the loop of one connection.
            return;
        }

        input.Execute();

        void Close(Exception error)
        {
            watch?.Dispose();
            stream?.Dispose();
            // A replica may close the connection, but not say what nobody can read.
            bool isClosed = error is SocketException or ObjectDisposedException or EndOfStreamException
                or IOException { InnerException: SocketException or ObjectDisposedException };
            // Health checks connect and leave, and so does a replica that stops or gets new members just then.
            LogLevel level = HasLeft(error) ? LogLevel.Debug : LogLevel.Warning;
            string reason = _links.Describe(error);
            if ((peer == default || !isClosed) && !_isOver && (level == LogLevel.Debug || _refused.IsDue(from, reason)))
                PeerLog.Refused(_links.Logger, level, _self, dialler, reason);
            End(socket, peer);
        }
    }

    private static bool HasLeft(Exception error) => error is EndOfStreamException
        || (error.GetBaseException() as SocketException)?.SocketErrorCode
            is SocketError.ConnectionReset or SocketError.ConnectionAborted or SocketError.Shutdown;

    /// <exception cref="EndOfStreamException">The other side has left before its first byte.</exception>
    private static void RequireWord(Socket socket)
    {
        if (socket.Receive(stackalloc byte[1], SocketFlags.Peek, out SocketError error) > 0)
            return;
        throw error is SocketError.Success or SocketError.ConnectionReset or SocketError.ConnectionAborted
            ? new EndOfStreamException("the connection was closed")
            : new SocketException((int)error);
    }

    /// <summary>Makes a connection the one that counts for its replica.</summary>
    private void Admit(Socket socket, PeerHello hello, byte[]? certificate)
    {
        var remote = (IPEndPoint)socket.RemoteEndPoint!; // Not null: it is connected.
        // The socket shows IPv4 addresses in their IPv6 form, which the options do not use.
        IPAddress address = remote.Address.IsIPv4MappedToIPv6 ? remote.Address.MapToIPv4() : remote.Address;
        _links.Dialled(hello.Replica, new IPEndPoint(address, hello.Port), certificate);
        lock (_gate)
        {
            if (_current.Remove(hello.Replica.Incarnation, out Socket? earlier))
                earlier.Dispose();
            _current.Add(hello.Replica.Incarnation, socket);
        }
    }

    private void Hand(Socket socket, ReplicaIdentity peer, PeerMessage message)
    {
        lock (_gate)
        {
            // Messages of an earlier connection are dropped once a later one has begun.
            if (!_isOver && _current.GetValueOrDefault(peer.Incarnation) == socket)
                _links.Receiver.OnMessage(peer, message);
        }
    }

    private void End(Socket socket, ReplicaIdentity peer)
    {
        bool wasCurrent;
        lock (_gate)
        {
            _open.Remove(socket);
            wasCurrent = _current.GetValueOrDefault(peer.Incarnation) == socket && _current.Remove(peer.Incarnation);
        }

        socket.Dispose();
        if (wasCurrent && !_isOver && !_links.IsStranger(peer))
            _links.Receiver.OnUnreachable(peer.ReplicaId); // The peer's process has probably ended.
    }
}
