using System.Buffers;
using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Transports.Tcp.Client;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Sends messages to one other replica, which uses its own connection for the other direction. The link connects when
/// there is something to send, and does not delay other links.
/// </summary>
/// <param name="peer">The number of the other replica.</param>
/// <param name="addresses">The possible addresses of the other replica, tried in turn.</param>
/// <param name="links">The common parts of all links.</param>
/// <param name="scheduler">The scheduler that runs the link.</param>
/// <param name="fail">Called if the link fails with an unexpected exception.</param>
internal sealed class PeerLink(
    byte peer, IReadOnlyList<string> addresses, PeerLinks links, IWorkScheduler scheduler, Action<Exception> fail)
    : Actor<PeerMessage>(scheduler, fail)
{
    private const long MostWaitingBytes = 64 << 20;
    private const int PieceBytes = 256 << 10;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Idle = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan GraceOfDns = TimeSpan.FromMilliseconds(250); // Half a usual election time-out.

    // If a connection outlasts a move by this time, only the address of a proxy has changed.
    private static readonly TimeSpan FreshMove = TimeSpan.FromSeconds(10);

    private readonly IWorkScheduler _scheduler = scheduler;
    private readonly PeerOutage _outage = new(links.Time);
    private readonly BriefConnections _brief = new(links.Time, links.Tick);
    private readonly HostLookups _lookups = new(scheduler, links.Time, Dns.GetHostAddresses, GraceOfDns);
    private byte[]? _buffer; // Made by the first send, where a full heap costs only that attempt.
    private Socket? _socket;
    private Stream? _stream;
    private long _waiting;
    private long _refusedAt;
    private volatile Sighting? _seen;
    private volatile StrongBox<Guid>? _met;
    private string _address = addresses[0];
    private long _turn;
    private long _losses;
    private string? _found;
    private BlockingCall<string?>? _finding;
    private string? _answer; // The last one of FindAddress.
    private long _usedAt;
    private bool _hasDialledBeforeJoining;
    private bool _isDoubted;
    private long _movedAt; // When Seen got another address; 0 once that was tried.
    private volatile string? _dialled; // The IP address and port of the running attempt to connect.

    /// <summary>How the other replica has dialled. That address is tried as well.</summary>
    public Sighting? Seen
    {
        get => _seen;
        set => _seen = value;
    }

    /// <summary>Whether the link's addresses were configured. If not, they are from <see cref="Seen"/>.</summary>
    public bool IsConfigured { get; init; } = true;

    /// <summary>
    /// Sets <see cref="Seen"/>. A changed address is tried next, because the old one of a pod is silent. The first
    /// sighting counts only if it confirms a later one of the link's addresses: any other may be that of a proxy. A
    /// change ends an attempt to connect, but not an established connection.
    /// </summary>
    public void OnDialled(Sighting seen)
    {
        Sighting? before = _seen;
        _seen = seen;
        if (before is null ? !addresses.Skip(1).Contains(seen.Address) : before.Address == seen.Address)
            return;
        Volatile.Write(ref _movedAt, links.Time.GetTimestamp());
        if (_dialled is { } dialled && dialled != seen.Address)
            Abort();
    }

    /// <summary>Queues a message. If too much is waiting, the message is dropped: any message may be lost.</summary>
    public void Send(PeerMessage message)
    {
        int bytes = PeerCodec.MostBytesOf(message);
        if (Interlocked.Add(ref _waiting, bytes) <= MostWaitingBytes)
        {
            Post(message);
            return;
        }

        Interlocked.Add(ref _waiting, -bytes);
        links.Receiver.OnUnreachable(peer);
    }

    /// <summary>Whether exactly these addresses were configured.</summary>
    public bool HasAddresses(string[] wanted) => IsConfigured && addresses.SequenceEqual(wanted);

    /// <summary>Whether the latest connection has led to a replica. One without a cluster does not count.</summary>
    public bool HasMet(ReplicaIdentity replica) => _met?.Value == replica.Incarnation;

    /// <summary>Lets the next message use a new connection.</summary>
    public void Renew() => Volatile.Write(ref _isDoubted, true);

    /// <summary>Closes the socket, which ends any blocking call.</summary>
    public void Abort() => _socket?.Dispose();

    protected override bool IsBrief => true;

    protected override bool MayBlock => _stream is null;

    protected override void On(List<PeerMessage> messages)
    {
        long bytes = messages.Sum(static message => (long)PeerCodec.MostBytesOf(message));
        try
        {
            if (HasEnded())
                OnClosed();
            if (Interlocked.Exchange(ref _isDoubted, false) || HasJoinedSince())
                HangUp();
            if (_stream is not null || TryDial())
                Send(messages);
        }
        catch (Exception error)
        {
            // The top of the loop of one connection. The next message dials again, or the two would be apart for good.
            Lose(error);
        }

        Interlocked.Add(ref _waiting, -bytes);
        if (IsOver)
            Abort(); // It may have connected after it was stopped.
    }

    /// <summary>
    /// Whether the other side has closed the idle connection, for example because its process was restarted. A message
    /// that is sent then is lost without an error. It may be a vote, or commands for a new leader.
    /// </summary>
    private bool HasEnded() => _stream is not null && _socket is { } socket
        && links.Time.GetElapsedTime(_usedAt) > Idle
        && socket.Poll(0, SelectMode.SelectRead)
        && socket.Available == 0; // Readable without data: closed.

    /// <summary>
    /// Whether this replica has joined a cluster since it dialled. The other side knows it by its hello, and would
    /// never tell a replica without a cluster that it was removed.
    /// </summary>
    private bool HasJoinedSince() => _hasDialledBeforeJoining && links.Self().Replica.HasJoined;

    private bool TryDial()
    {
        long movedAt = Interlocked.Exchange(ref _movedAt, 0);
        bool hasMoved = movedAt != 0 && links.Time.GetElapsedTime(movedAt) < FreshMove;
        if (!hasMoved && _refusedAt != 0 && links.Time.GetElapsedTime(_refusedAt) < Pause)
            return false;
        _outage.Try();
        using ActorThread.Absence absence = ActorThread.Leave(); // Connecting blocks, and waits for the application.
        string[] known = KnownAddresses();
        long turn = hasMoved ? known.Length - 1 : _turn++ % known.Length;
        _address = known[turn];
        IPEndPoint endPoint =
            PeerAddress.Resolve(_address, _losses / known.Length, host => _lookups.Find(host, links.Patience));
        Socket socket = _socket = PeerAddress.SocketFor(endPoint);
        if (IsOver)
            return false;
        _dialled = endPoint.ToString();
        links.Dialling?.Invoke(peer, endPoint);
        socket.NoDelay = true;
        PeerDialling.Connect(socket, endPoint, links.Patience);
        socket.SendTimeout = socket.ReceiveTimeout = (int)links.Patience.TotalMilliseconds;
        PeerHello self = links.Self();
        _hasDialledBeforeJoining = !self.Replica.HasJoined;
        _stream = IsConfigured && addresses.Contains(_address)
            ? links.Security.Dial(socket, self, peer, _address, isStranger: Refuses)
            : links.Security.Dial(socket, self, peer, addresses[0], IsKnown, Refuses);
        socket.Blocking = false; // The link only writes from here on, and must not block other actors.
        (_refusedAt, _dialled) = (0, null);
        _turn = turn; // The address works, so the next connection tries it first.
        _brief.OnConnected();
        if (!_brief.AreRefusals)
            EndOutage();
        links.Receiver.OnConnected(peer);
        return true;
    }

    private void EndOutage()
    {
        _outage.End();
        PeerLog.Connected(links.Logger, links.Self().Replica.ReplicaId, peer, _address);
    }

    /// <summary>
    /// Whether a certificate counts at an address that was not configured, although it lacks the configured host. The
    /// other replica must have dialled with it, or it must have the host that <c>FindPeers</c> has named.
    /// </summary>
    private bool IsKnown(X509Certificate2 certificate) =>
        certificate.RawDataMemory.Span.SequenceEqual(_seen?.Certificate)
        || (_address == links.Discovered(peer) && certificate.MatchesHostname(PeerAddress.HostOf(_address)));

    /// <summary>
    /// Notes the replica that answers, and returns whether it is refused. A stranger with a cluster is accepted: it may
    /// have replaced the member, unknown to this replica.
    /// </summary>
    private bool Refuses(ReplicaIdentity other)
    {
        _met = other.HasJoined ? new StrongBox<Guid>(other.Incarnation) : null;
        if (other.HasJoined)
            return false;
        links.Reached?.Invoke(other, _address);
        return links.IsStranger(other);
    }

    /// <summary>
    /// The possible addresses of the other replica. A new address from <c>FindAddress</c> is tried first. That of
    /// <see cref="Seen"/> is the last in the list.
    /// </summary>
    private string[] KnownAddresses()
    {
        string? found = Find() ?? links.Discovered(peer);
        if (found != _found)
            _turn = 0;
        _found = found;
        string[] known = [.. addresses, _seen?.Address ?? addresses[0]];
        return found is null ? known : [found, .. known];
    }

    // FindAddress is the application's code, and may hang or throw any exception. Only one attempt waits for a call.
    // A later one uses its result.
    private string? Find()
    {
        if (links.FindAddress is not { } find)
            return null;
        TimeSpan patience = _finding is null ? links.Patience : TimeSpan.Zero;
        BlockingCall<string?> call = _finding ??= new(_scheduler, () => find(peer));
        if (!call.HasEnded(patience))
        {
            Complain("the address from FindAddress", "the function has not returned");
            return _answer;
        }

        _finding = null;
        try
        {
            return _answer = call.TakeResult();
        }
        catch (Exception error)
        {
            Complain("the address from FindAddress", error.Message.TrimEnd('.'));
            return null;
        }
    }

    private void Send(List<PeerMessage> messages)
    {
        Stream stream = _stream!; // Not null: the link is connected.
        _usedAt = links.Time.GetTimestamp(); // Before the write: afterwards this thread may not run for a while.
        _buffer ??= new byte[PieceBytes];
        int length = 0;
        foreach (PeerMessage message in messages)
        {
            int most = PeerFrame.HeaderBytes + PeerCodec.MostBytesOf(message);
            if (length > 0 && length + most > _buffer.Length)
            {
                stream.Write(_buffer.AsSpan(0, length));
                length = 0;
            }

            if (most > _buffer.Length)
                SendLong(stream, message, most);
            else
                length += PeerFrame.Write(message, _buffer.AsSpan(length));
        }

        stream.Write(_buffer.AsSpan(0, length));
        if (_brief.TakeAcceptance())
            EndOutage();
    }

    private static void SendLong(Stream stream, PeerMessage message, int most)
    {
        using IMemoryOwner<byte> rented = MemoryPool<byte>.Shared.Rent(most);
        Span<byte> frame = rented.Memory.Span;
        stream.Write(frame[..PeerFrame.Write(message, frame)]);
    }

    private void HangUp()
    {
        _stream?.Dispose();
        _socket?.Dispose();
        (_stream, _socket, _dialled) = (null, null, null);
    }

    private void OnClosed()
    {
        HangUp();
        if (!links.HasRival)
            _brief.OnClosed();
        if (_brief.AreRefusals)
            Complain(_address, "it closes each connection after the handshake, see its log", isRefused: true);
    }

    private void Lose(Exception error)
    {
        // Messages are dropped during the pause. After a broken connection they are the ones that make up for the loss.
        if (_stream is null)
            _refusedAt = Math.Max(1, links.Time.GetTimestamp());
        if (_stream is not null && error is (IOException or SocketException))
            OnClosed();
        else
            HangUp();
        _losses++;
        // The hello or the certificate of the other side was wrong. A broken connection has another exception inside.
        bool isRefused = error is IOException { InnerException: null or AuthenticationException }
            and not EndOfStreamException;
        Complain(_address, links.Describe(error), isRefused);
        if (error is OtherClusterException)
            links.Receiver.OnOtherCluster(peer);
        links.Receiver.OnUnreachable(peer);
    }

    private void Complain(string address, string reason, bool isRefused = false)
    {
        if (IsOver)
            return;
        byte self = links.Self().Replica.ReplicaId;
        if (_outage.Fail(address, reason, isRefused))
            PeerLog.Unreachable(links.Logger, LogLevel.Debug, self, peer, address, reason);
        if (_outage.TakeWarning())
            PeerLog.Unreachable(links.Logger, LogLevel.Warning, self, peer, _outage.Addresses, _outage.Reasons);
    }
}
