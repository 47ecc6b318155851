using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports.Tcp.Streams;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// One connection of a client to one server. A loop connects, shakes hands, reads answers and passes them to the
/// client. Requests are written on the threads that make them, and leave together if there are many. The loop begins on
/// a thread that may block, and continues on any thread that pumps its socket.
/// </summary>
internal sealed partial class ClientConnection : ITransportConnection, ISendOwner
{
    private readonly TcpTransport _transport;
    private readonly HostAddress _host;
    private readonly AddressFinder _find;
    private readonly IConnectionSink _sink;
    private readonly Lock _gate = new();
    private readonly ManualResetEventSlim _connecting = new();
    private readonly CancellationTokenSource _disposing = new();
    private readonly ReceiveBuffer _received = new();
    private readonly ClientConnectionRequests _asked = new(TimeProvider.System);
    private readonly List<Action> _early = [];
    private ConnectRequest _request;
    private ClientSocket? _socket;
    private Stream? _stream;
    private SendBuffer? _sends;
    private PostedFlush? _flush;
    private ConnectResponse _greeting;
    private WireDialect _dialect;
    private PeerLimits _limits;
    private CloseReason _why = CloseReason.Unreachable;
    private bool _isBroken; // A request could not be written.
    private volatile bool _isOver;

    public ClientConnection(TcpTransport transport, HostAddress host, AddressFinder find, IConnectionSink sink)
    {
        _transport = transport;
        _host = host;
        _find = find;
        _sink = sink;
        _limits = new PeerLimits(transport.Options.MaxRequestBytes, transport.Options.MaxAnswerBytes);
    }

    public void Start() => WorkScheduler.ThreadPool.PostApart(new Dialling(this));

    /// <summary>Connects on the caller's thread, then leaves the loop to the threads that pump the socket.</summary>
    public void Dial()
    {
        _ = RunAsync();
        _socket?.Serve();
    }

    public void Connect(in ConnectRequest request)
    {
        lock (_gate)
        {
            if (_connecting.IsSet)
                throw new InvalidOperationException("A connection can ask for a session only once.");
            _request = request;
            _connecting.Set();
        }
    }

    /// <summary>Returns false: only the server can answer.</summary>
    public bool TryExecute<T, R>(in RequestHeader header, in T request, out Answer<R> answer)
        where T : struct, IRequest<R>
        where R : Response
    {
        answer = default;
        return false;
    }

    public void Send<T>(in RequestHeader header, in T request)
        where T : struct, IRequest
    {
        SendBuffer sends;
        lock (_gate)
        {
            if (_isOver || _isBroken)
                return; // It stays unanswered. OnClosed tells the client.
            if (_sends is null)
            {
                // How it is written depends on the handshake.
                (RequestHeader ownHeader, T ownRequest) = (header, request);
                _early.Add(() => Send(ownHeader, ownRequest));
                return;
            }

            // The close of a session must not wait for a full pool, because the socket is closed soon.
            bool isAlone = _asked.ComeOneByOne || typeof(T) == typeof(CloseSessionRequest);
            Write(header, request);
            if (!isAlone)
            {
                _flush!.Post(); // Not null: it is there as long as the buffer.
                return;
            }

            sends = _sends;
        }

        // A caller that waits for each answer has its request sent at once. The requests of a caller that makes many
        // leave together.
        sends.Flush();
    }

    /// <summary>Another process cannot be asked without waiting.</summary>
    public bool TryProveAlive() => false;

    public void Dispose()
    {
        lock (_gate)
        {
            if (_isOver)
                return;
            _isOver = true;
            _connecting.Set();
        }

        CloseSoon(failure: null);
    }

    public void Pump()
    {
        _socket?.Pump();
        _sends?.Flush();
    }

    void ISendOwner.OnSendFailed(Exception error) => _stream?.Dispose();

    // The top of the loop of one connection. The client is told what has ended it.
    private async Task RunAsync()
    {
        try
        {
            await ServeAsync().ConfigureAwait(false);
        }
        catch (Exception error) when (error is IOException or SocketException or ObjectDisposedException
            or OperationCanceledException or AuthenticationException)
        {
            Log.Broken(_transport.Logger, _host, error.Message);
            if (_sends is null && (_isOver || _stream is not null)) // Otherwise the transport knows already.
                _transport.OnBroken(_host, _isOver ? null : error.Message);
        }
        catch (Exception error)
        {
            Log.Failed(_transport.Logger, error, _host);
        }
        finally
        {
            await EndAsync().ConfigureAwait(false);
        }
    }

    // Closing a socket that blocks a thread waits for that thread, and the caller may be the one thread that the
    // heartbeats of all clients need.
    private void CloseSoon(Exception? failure) => WorkScheduler.ThreadPool.PostApart(new ActionWorkItem(() =>
    {
        _disposing.Cancel();
        _stream?.Dispose();
        if (failure is not null)
            Log.Failed(_transport.Logger, failure, _host);
    }));

    private async Task EndAsync()
    {
        bool isTold;
        lock (_gate)
        {
            isTold = !_isOver;
            _isOver = true;
        }

        _stream?.Dispose();
        _received.Dispose();
        if (isTold)
            _sink.OnClosed(_why);
        if (_sends is { } sends)
            await sends.ReleaseAsync().ConfigureAwait(false); // Last: a send that is under way may need the pool.
    }

    private async Task ServeAsync()
    {
        IPEndPoint address = await DialAsync(_find).ConfigureAwait(false);
        _connecting.Wait();
        PlainRetries retries = _transport.PlainRetriesOf(_host);
        if (!await retries.RunAsync(isPlain => TryShakeHandsAsync(address, isPlain)).ConfigureAwait(false))
        {
            _why = CloseReason.Refused;
            _transport.OnRefused(_host, isGivenUp: _isOver);
            return;
        }

        _transport.OnGreeted();
        if (!await TryLogInAsync().ConfigureAwait(false))
        {
            Log.LoginRefused(_transport.Logger, _host);
            _why = CloseReason.AuthFailed;
            return;
        }

        OpenForRequests();
        await RelayAsync().ConfigureAwait(false);
    }

    private async Task<IPEndPoint> DialAsync(AddressFinder find)
    {
        _received.Skip(_received.Waiting.Length);
        (_socket, _stream, IPEndPoint address) =
            await _transport.DialAsync(_host, find, _disposing.Token).ConfigureAwait(false);
        if (_isOver)
            await _stream.DisposeAsync().ConfigureAwait(false);
        return address;
    }

    /// <summary>Shakes hands. False if the server closes the connection without an answer.</summary>
    private async Task<bool> TryShakeHandsAsync(IPEndPoint address, bool isPlain)
    {
        if (isPlain)
        {
            Log.RetriedPlain(_transport.Logger, _host);
            // Another address of the host may be another server, which would take the longer form.
            await DialAsync((_, _) => [(address, IsLast: true)]).ConfigureAwait(false);
        }

        using (var writer = new JuteWriter())
        {
            WireExtension? extension =
                isPlain ? null : WireExtension.Current.Taking(_limits.MaxAnswerBytes).With(WireExtension.PingReceipts);
            HandshakeCodec.Write(writer, new ConnectFrame(_request, Extension: extension));
            await _stream!.WriteAsync(writer.WrittenMemory).ConfigureAwait(false); // Not null: it was dialled.
        }

        try
        {
            while (await ReceiveAsync().ConfigureAwait(false))
            {
                if (TryTakeGreeting())
                    return true;
            }
        }
        catch (IOException) when (!_isOver)
        {
            // A reset counts as an end here.
        }

        await _stream!.DisposeAsync().ConfigureAwait(false); // Not null: it was dialled.
        return false;
    }

    private async ValueTask<bool> ReceiveAsync()
    {
        int count = await _stream!.ReadAsync(_received.MakeRoom()).ConfigureAwait(false); // Not null: it was dialled.
        _received.Add(count);
        return count > 0;
    }

    private bool TryTakeGreeting()
    {
        FrameStatus status = _received.TryTake(_transport.Options.MaxAnswerBytes, out ReadOnlySpan<byte> frame);
        if (status == FrameStatus.NeedMore)
            return false;
        ConnectAnswerFrame answer = default;
        if (status == FrameStatus.Malformed || HandshakeCodec.Read(frame, out answer) != DecodeFault.None)
            throw new IOException("The server does not speak ZooKeeper's protocol.");

        _limits = PeerLimits.OfClient(_limits, answer.Extension);
        _greeting = answer.Response with { MaxRequestBytes = _limits.MaxRequestBytes };
        _dialect = WireExtension.DialectOf(answer.Extension);
        return true;
    }

    private async ValueTask<bool> TryLogInAsync() =>
        _transport.Options.Sasl is not { } credentials || _greeting.IsExpired
        || await new SaslLogin(_stream!, _received, _dialect) // Not null: it was dialled.
            .TryRunAsync(credentials).ConfigureAwait(false);

    private void OpenForRequests()
    {
        _socket!.EndDialling(); // Not null: it was dialled.
        _why = _greeting.IsExpired ? CloseReason.SessionExpired : CloseReason.Disconnected;
        lock (_gate)
        {
            _sends = new SendBuffer(this, _gate, _stream!); // Not null: it was dialled.
            _flush = new PostedFlush(_sends);
            foreach (Action send in _early)
                send(); // Inside the gate, so that none is overtaken.
            _early.Clear();
        }

        Tell(_greeting);
    }

    private void Write<T>(in RequestHeader header, in T request)
        where T : struct, IRequest
    {
        JuteWriter writer = _sends!.Writer; // Not null: the caller has checked.
        var entry = new ClientConnectionRequests.Entry(header.Xid, AskedRequest.Of(_dialect, request));
        int start = writer.Length;
        try
        {
            int bytes = RequestWriter.Write(writer, _dialect, header, request, _limits.MaxRequestBytes);
            if (bytes <= _limits.MaxRequestBytes)
            {
                _asked.Add(entry);
                return;
            }

            writer.Truncate(start);
            _asked.Refuse(entry, CallFailures.RequestTooLong(bytes, _limits.MaxRequestBytes), writer, _dialect);
        }
        catch (OutOfMemoryException error)
        {
            // No later request may take effect without this one. The client treats them as after any lost connection.
            _isBroken = true;
            writer.Truncate(start);
            CloseSoon(error);
        }
    }

    /// <summary>Passes answers and events to the client, until the connection ends.</summary>
    private async Task RelayAsync()
    {
        var intake = new AnswerIntake(_dialect, _limits.MaxAnswerBytes, _transport.Limits);
        var relay = new AnswerRelay(intake, _asked, _gate, _sink, () => _isOver);
        Stream stream = _stream!; // Not null: it was dialled.
        while (await stream.ReadAsync(_received.MakeRoom()).ConfigureAwait(false) is > 0 and var count)
        {
            _received.Add(count);
            DecodeFault fault = relay.Take(_received);
            _why = relay.Ending ?? _why;
            if (fault != DecodeFault.None)
            {
                Log.Malformed(_transport.Logger, _host, fault);
                return;
            }

            _sink.OnBatchEnd();
        }
    }

    private void Tell(in ConnectResponse answer)
    {
        if (!_isOver)
            _sink.OnConnected(answer);
    }
}
