using System.Net.Sockets;
using System.Threading.Tasks.Sources;
using Coordination.Transports.Tcp.Client.Polling;
using Coordination.Transports.Tcp.Streams;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// A client's socket as a stream that needs no particular thread. While it connects, it blocks the thread that connects
/// it. After <see cref="Serve"/>, a waiting read is completed by the first thread that looks for data: the
/// <see cref="ArrivalPoller"/>, a thread of the pool that the data has woken, or the library's own thread if the pool
/// is full. The code that awaits the read, such as TLS and the connection's loop, continues on that thread before
/// another one may look.
/// </summary>
internal sealed class ClientSocket : Stream, IValueTaskSource<int>, IThreadPoolWorkItem
{
    /// <summary>
    /// The most reads that one thread completes in a row. It leaves the rest to the pool, because it may be the thread
    /// that all clients share.
    /// </summary>
    private const int MostReads = 64;

    private static long _lastKey;

    private readonly Socket _socket;
    private readonly ArrivalPoller? _poller;
    private readonly SocketAsyncEventArgs _arrival = new(true); // Without the execution context.
    private readonly Lock _reading = new();

    // Continuations run inside Pump on purpose. A read is not completed before its reader waits for it.
    private ManualResetValueTaskSourceCore<int> _read;
    private Memory<byte> _room;
    private bool _isDialled;
    private bool _isServed;

    // Whether a read waits; whether the last read took all there was; whether OnArrival will be called. If a read waits
    // and no thread pumps, OnArrival will always be called.
    private bool _isAwaited;
    private bool _isDrained;
    private bool _isWatched;

    // Whether the poller watches the socket; null before the first wait. And whether the connection has ended: the
    // poller reports that only once, perhaps together with the last bytes.
    private bool? _isPolled;
    private volatile bool _hasEnded;

    /// <param name="socket">The connected socket.</param>
    /// <param name="poller">Reports arrivals; null to let .NET wait for them.</param>
    public ClientSocket(Socket socket, ArrivalPoller? poller = null)
    {
        _socket = socket;
        _poller = poller;
        _arrival.Completed += (_, _) => OnArrival();
        _arrival.SetBuffer(Memory<byte>.Empty);
    }

    /// <summary>Its key in the poller.</summary>
    public long Key { get; } = Interlocked.Increment(ref _lastKey);

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Ends the blocking mode. Called by the thread that has connected the socket.</summary>
    public void EndDialling()
    {
        _socket.Blocking = false;
        _isDialled = true;
    }

    /// <summary>The thread that has connected the socket leaves it. From now on other threads may pump it.</summary>
    public void Serve()
    {
        lock (_reading)
            _isServed = true;
        Pump();
    }

    /// <summary>Completes the waiting read, and those that follow it, with the data that has come.</summary>
    public void Pump()
    {
        if (!_reading.TryEnter())
            return; // Another thread pumps, until nothing is left.
        try
        {
            _isDrained = false;
            for (int reads = 0; _isServed && _isAwaited; reads++)
            {
                if (reads == MostReads)
                {
                    PumpOnPool();
                    return;
                }

                if ((_isDrained || !TryComplete()) && (_isWatched || !HasArrived()))
                    return;
            }
        }
        finally
        {
            _reading.Exit();
        }
    }

    /// <summary>The poller has seen data arrive, or the connection end.</summary>
    public void OnPolled(bool hasEnded)
    {
        if (hasEnded)
            _hasEnded = true;
        OnArrival();
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (!_isDialled)
            return new ValueTask<int>(Read(buffer.Span));
        bool isPumping = _reading.IsHeldByCurrentThread;
        lock (_reading)
        {
            _read.Reset();
            _room = buffer;
            _isAwaited = true;
            if (_isServed && !isPumping)
                PumpOnPool();
            return new ValueTask<int>(this, _read.Version);
        }
    }

    /// <summary>
    /// Writes what the socket takes at once. A thread of the library waits for the rest, not one of the pool, because
    /// heartbeats may wait behind this write.
    /// </summary>
    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        int sent = Send(buffer.Span);
        return sent == buffer.Length ? default : SendLaterAsync(buffer[sent..]);
    }

    public override int Read(Span<byte> buffer)
    {
        int count = _socket.Receive(buffer, SocketFlags.None, out SocketError error);
        return error == SocketError.Success ? count : throw Broken(error);
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override void Write(byte[] buffer, int offset, int count) =>
        _socket.Send(buffer.AsSpan(offset, count), SocketFlags.None);

    public override void Flush()
    {
        // Nothing is buffered.
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    int IValueTaskSource<int>.GetResult(short token) => _read.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource<int>.GetStatus(short token) => _read.GetStatus(token);

    void IValueTaskSource<int>.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _read.OnCompleted(continuation, state, token, flags);

    void IThreadPoolWorkItem.Execute() => OnArrival();

    protected override void Dispose(bool disposing)
    {
        try
        {
            // Without this, the server would see a broken connection if a read waits.
            _socket.Shutdown(SocketShutdown.Send);
        }
        catch (Exception gone) when (gone is SocketException or ObjectDisposedException)
        {
            // The server has closed the connection before.
        }

        _socket.Dispose();
        _arrival.Dispose();
        if (_poller is not null)
        {
            // The poller hears nothing of a closed socket, but a waiting read must end.
            _poller.Forget(this);
            _hasEnded = true;
            WorkScheduler.ThreadPool.Post(this);
        }

        base.Dispose(disposing);
    }

    private ValueTask SendLaterAsync(ReadOnlyMemory<byte> rest) => BlockingWork.RunAsync(() =>
    {
        while (!rest.IsEmpty)
        {
            _socket.Poll(Timeout.InfiniteTimeSpan, SelectMode.SelectWrite);
            rest = rest[Send(rest.Span)..];
        }
    });

    private int Send(ReadOnlySpan<byte> bytes)
    {
        int sent = _socket.Send(bytes, SocketFlags.None, out SocketError error);
        return error switch
        {
            SocketError.Success => sent,
            SocketError.WouldBlock => 0,
            _ => throw Broken(error),
        };
    }

    private static IOException Broken(SocketError error)
    {
        var reason = new SocketException((int)error);
        return new IOException(reason.Message, reason);
    }

    /// <summary>Completes the waiting read, if data has come or the connection is gone.</summary>
    private bool TryComplete()
    {
        int count = 0;
        Exception? failure = null;
        try
        {
            count = _socket.Receive(_room.Span, SocketFlags.None, out SocketError error);
            if (error == SocketError.WouldBlock)
                return false;
            if (error != SocketError.Success)
                failure = Broken(error);
        }
        catch (ObjectDisposedException gone)
        {
            failure = gone;
        }

        _isDrained = count < _room.Length;
        _isAwaited = false;
        _room = default;
        if (failure is null)
            _read.SetResult(count);
        else
            _read.SetException(failure);
        return true;
    }

    /// <summary>Whether data is there. If not, <see cref="OnArrival"/> is called when it comes.</summary>
    private bool HasArrived()
    {
        _isDrained = false;
        _isPolled ??= _poller?.TryWatch(this, _socket) ?? false;
        _isWatched = _isPolled.Value ? !_hasEnded : TryAwaitArrival();
        return !_isWatched;
    }

    private bool TryAwaitArrival()
    {
        try
        {
            return _socket.ReceiveAsync(_arrival);
        }
        catch (ObjectDisposedException)
        {
            return false; // The next read reports that.
        }
    }

    private void PumpOnPool()
    {
        if (_isWatched)
            return; // OnArrival will pump.
        _isWatched = true;
        WorkScheduler.ThreadPool.Post(this);
    }

    private void OnArrival()
    {
        lock (_reading)
            _isWatched = false;
        Pump();
    }
}
