using System.Buffers.Binary;
using System.Diagnostics;
using System.Net;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Load.Raw;

/// <summary>
/// One session on one non-blocking socket. It reads and writes frames without allocating an object for either. It uses
/// ZooKeeper's own protocol with every server.
/// </summary>
internal sealed class RawConnection : IDisposable
{
    private const int LeastBytes = 16 * 1024;
    private const int MaxFrameBytes = 16 * 1024 * 1024;
    private const int XidOffset = sizeof(int);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly Queue<long> _sentAt = new();
    private byte[] _received;
    private int _start;
    private int _end;
    private byte[] _sending = new byte[1024];
    private int _sendStart;
    private int _sendEnd;
    private int _nextXid = 1;
    private int _oldestXid = 1;
    private bool _isStamped;

    private RawConnection(RawSocket socket, int receiveBytes)
    {
        Socket = socket;
        _received = new byte[receiveBytes];
    }

    public RawSocket Socket { get; }

    /// <summary>The key in the loop, which is also the index in its list.</summary>
    public int Key { get; set; }

    /// <summary>The arrival time of the newest received bytes, if arrivals are stamped; otherwise 0.</summary>
    public long ArrivedAt { get; private set; }

    /// <summary>The number of unanswered requests.</summary>
    public int InFlight => _nextXid - _oldestXid;

    /// <summary>The times of the unanswered requests.</summary>
    public IEnumerable<long> Unanswered => _sentAt;

    /// <summary>Whether the socket has not accepted all bytes yet.</summary>
    public bool IsBlocked => _sendStart < _sendEnd;

    /// <summary>Connects and requests a session. The answer is the first frame.</summary>
    public static RawConnection Open(IPEndPoint server, ReadOnlySpan<byte> greeting, int receiveBytes = LeastBytes)
    {
        RawSocket socket = RawSocket.Connect(server);
        socket.Send(greeting);
        return new RawConnection(socket, receiveBytes);
    }

    /// <summary>Connects, and waits until the session is open.</summary>
    /// <exception cref="IOException">The server refused the session or ended the connection.</exception>
    public static RawConnection OpenSession(
        IPEndPoint server, ReadOnlySpan<byte> greeting, int receiveBytes = LeastBytes, TimeSpan? patience = null)
    {
        RawConnection connection = Open(server, greeting, receiveBytes);
        try
        {
            ReadOnlySpan<byte> frame;
            while (!connection.TryTake(out frame))
            {
                if (!connection.Socket.WaitToReceive(patience ?? Patience) || !connection.Receive())
                    throw new IOException("The server did not answer the handshake.");
            }

            if (HandshakeCodec.Read(frame, out ConnectAnswerFrame answer) != DecodeFault.None
                || answer.Response.IsExpired)
            {
                throw new IOException("The server refused the session.");
            }

            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>The request for a new session.</summary>
    public static byte[] Greeting()
    {
        const int TimeoutMs = 40_000; // The longest that ZooKeeper grants by default: nobody pings here.
        using var writer = new JuteWriter();
        var request = new ConnectRequest(SessionId.None, default, TimeoutMs, Zxid.None, AcceptsReadOnly: false);
        HandshakeCodec.Write(writer, new ConnectFrame(request));
        return writer.WrittenSpan.ToArray();
    }

    /// <summary>A request as one frame, without its number.</summary>
    public static byte[] Frame<T>(in T request)
        where T : struct, IRequest
    {
        using var writer = new JuteWriter();
        RequestEncoder.Write(writer, WireDialect.Apache, default, request);
        return writer.WrittenSpan.ToArray();
    }

    /// <summary>Makes the kernel stamp everything that arrives from now on.</summary>
    public void StampArrivals()
    {
        ArrivalStamps.Begin(Socket);
        _isStamped = true;
    }

    /// <summary>Reads the received bytes. Returns false if the server has ended the connection.</summary>
    public bool Receive()
    {
        if (_start == _end)
            _start = _end = 0;
        else if (_end == _received.Length)
            MakeRoom();
        int count = _isStamped ? ReceiveStamped() : Socket.Receive(_received.AsSpan(_end));
        if (count < 0)
            return false;
        _end += count;
        return true;
    }

    /// <summary>Takes the next complete frame. It is valid until the next receive.</summary>
    public bool TryTake(out ReadOnlySpan<byte> frame)
    {
        ReadOnlySpan<byte> waiting = Received;
        frame = default;
        switch (FrameScanner.Scan(waiting, MaxFrameBytes, out int length))
        {
            case FrameStatus.NeedMore:
                return false;
            case FrameStatus.Malformed:
                throw new IOException("The server sent an invalid frame.");
            default:
                frame = waiting.Slice(FrameScanner.PrefixBytes, length);
                _start += FrameScanner.PrefixBytes + length;
                return true;
        }
    }

    /// <summary>The unread bytes. Another protocol continues from them.</summary>
    public ReadOnlySpan<byte> Received => _received.AsSpan(_start, _end - _start);

    /// <summary>Takes received bytes. They are valid until the next receive.</summary>
    public void Skip(int length) => _start += length;

    /// <summary>Adds a request to the next flush.</summary>
    public void Ask(ReadOnlySpan<byte> request, long now)
    {
        Span<byte> place = Reserve(request.Length);
        request.CopyTo(place);
        BinaryPrimitives.WriteInt32BigEndian(place[XidOffset..], _nextXid++);
        _sentAt.Enqueue(now);
    }

    /// <summary>Adds bytes to the next flush.</summary>
    public void Put(ReadOnlySpan<byte> bytes) => bytes.CopyTo(Reserve(bytes.Length));

    /// <summary>Reserves room in the next flush.</summary>
    public Span<byte> Reserve(int length)
    {
        if (_sendEnd + length > _sending.Length)
            Array.Resize(ref _sending, Math.Max(2 * _sending.Length, _sendEnd + length));
        _sendEnd += length;
        return _sending.AsSpan(_sendEnd - length, length);
    }

    /// <summary>Sends the pending bytes. The socket may leave some for later.</summary>
    public void Flush()
    {
        while (IsBlocked)
        {
            ReadOnlySpan<byte> waiting = _sending.AsSpan(_sendStart, _sendEnd - _sendStart);
            int count = Socket.Send(waiting);
            if (count == 0)
                return;
            _sendStart += count;
        }

        _sendStart = _sendEnd = 0;
    }

    /// <summary>
    /// Matches an answer with the oldest request, and returns the time of the request. Returns false if it answers
    /// another one.
    /// </summary>
    public bool TryMatch(in ReplyHeader header, out long sentAt)
    {
        if (!_sentAt.TryDequeue(out sentAt))
            return false;
        return header.Xid == _oldestXid++;
    }

    public void Dispose() => Socket.Dispose();

    private int ReceiveStamped()
    {
        (int count, TimeSpan age) = ArrivalStamps.Receive(Socket, _received.AsSpan(_end));
        ArrivedAt = Stopwatch.GetTimestamp() - (long)(age.TotalSeconds * Stopwatch.Frequency);
        return count;
    }

    private void MakeRoom()
    {
        byte[] target = _start == 0 ? new byte[2 * _received.Length] : _received;
        _received.AsSpan(_start, _end - _start).CopyTo(target);
        _end -= _start;
        _start = 0;
        _received = target;
    }
}
