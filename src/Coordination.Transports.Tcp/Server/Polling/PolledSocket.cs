using System.Net.Sockets;
using System.Threading.Tasks.Sources;
using Coordination.Transports.Tcp.Streams;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Server.Polling;

/// <summary>
/// Receives from a socket on the thread of its <see cref="SocketPoller"/>. One loop receives, and each call allocates
/// nothing. That thread also goes on with what the socket could not send at once.
/// </summary>
internal sealed class PolledSocket(Socket socket, SocketPoller poller, long key)
    : IValueTaskSource<int>, IThreadPoolWorkItem, IRoomSignal
{
    // What is known since the last receive.
    private const int Quiet = 0;
    private const int Signalled = 1;
    private const int Awaited = 2;

    private ManualResetValueTaskSourceCore<int> _core;
    private Memory<byte> _room;
    private int _state;
    private bool _hasMore; // Whether to receive without waiting for a signal.
    private bool _hasYielded;
    private volatile bool _hasEnded;
    private TaskCompletionSource? _hasRoom; // Null if nobody waits to send.

    /// <summary>The thread that runs the loop.</summary>
    public IWorkScheduler Scheduler => poller;

    /// <inheritdoc cref="SocketPoller.SlowLane" />
    public IWorkScheduler SlowLane => poller.SlowLane;

    /// <summary>Receives what comes next. Without room it only waits until there is something.</summary>
    /// <exception cref="SocketException">The connection has broken.</exception>
    /// <exception cref="ObjectDisposedException">The socket was closed.</exception>
    public ValueTask<int> ReceiveAsync(Memory<byte> room)
    {
        _room = room;
        if (_hasYielded || (_hasMore && poller.HasUrgentWork))
            return ReceiveLater();
        if (_hasMore && TryReceive(out int count))
            return new ValueTask<int>(count);

        _core.Reset();
        while (!TryChange(Quiet, Awaited))
        {
            // It was signalled, and only this loop changes that. The poller must see the new state before the socket is
            // asked, so that no later signal is lost.
            Interlocked.Exchange(ref _state, Quiet);
            if (TryReceive(out count))
                return new ValueTask<int>(count);
        }

        return new ValueTask<int>(this, _core.Version);
    }

    /// <summary>Waits for the next change. This is for the loop of a listener, which asks the socket itself.</summary>
    public ValueTask<int> WaitAsync()
    {
        _hasMore = false;
        return ReceiveAsync(Memory<byte>.Empty);
    }

    /// <summary>
    /// Lets the loops of other sockets run before the next receive. That continues on the poller's thread.
    /// </summary>
    public void Yield() => _hasYielded = true;

    /// <summary>The socket was closed. Whoever waits for it finds that out at the next receive or send.</summary>
    public void Close() => poller.Post(this);

    /// <summary>The loop has ended.</summary>
    public void Forget() => poller.Forget(key);

    /// <inheritdoc />
    public Task WaitForRoomAsync()
    {
        var hasRoom = new TaskCompletionSource();
        Interlocked.Exchange(ref _hasRoom, hasRoom);
        return hasRoom.Task;
    }

    /// <summary>
    /// The socket has changed. If something has arrived and the loop waits, receives it and runs the loop. Called on
    /// the poller's thread.
    /// </summary>
    /// <param name="events">See <see cref="Epoll"/>.</param>
    public void Signal(uint events)
    {
        if ((events & Epoll.End) != 0)
            _hasEnded = true;
        if (_hasRoom is not null && (events & (Epoll.Room | Epoll.End)) != 0)
            Interlocked.Exchange(ref _hasRoom, null)?.SetResult();
        if ((events & (Epoll.Input | Epoll.End)) == 0)
            return;
        if (!TryChange(Quiet, Signalled) && Volatile.Read(ref _state) == Awaited)
            Complete();
    }

    void IThreadPoolWorkItem.Execute() => Signal(Epoll.Input | Epoll.Room);

    int IValueTaskSource<int>.GetResult(short token) => _core.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource<int>.GetStatus(short token) => _core.GetStatus(token);

    void IValueTaskSource<int>.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags)
    {
        if (poller.IsCurrent)
            _core.OnCompleted(continuation, state, token, flags);
        else
            AwaitOnPoller(continuation, state, token, flags);
    }

    // A loop may begin on another thread, and the poller may complete the receive before that thread has awaited it.
    // .NET would then continue the loop on the thread pool, which may be full.
    private void AwaitOnPoller(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        poller.Post(new ActionWorkItem(() =>
        {
            if (_core.GetStatus(token) == ValueTaskSourceStatus.Pending)
                _core.OnCompleted(continuation, state, token, flags);
            else
                continuation(state);
        }));

    // Signals until now do not matter: the poller receives in any case.
    private ValueTask<int> ReceiveLater()
    {
        _hasYielded = false;
        _core.Reset();
        Interlocked.Exchange(ref _state, Awaited);
        poller.Post(this);
        return new ValueTask<int>(this, _core.Version);
    }

    private bool TryChange(int from, int to) => Interlocked.CompareExchange(ref _state, to, from) == from;

    // Nobody else changes the state, as the loop waits.
    private void Complete()
    {
        try
        {
            if (!TryReceive(out int count))
                return; // The loop has received it already, and still waits.
            Volatile.Write(ref _state, Quiet);
            _core.SetResult(count);
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            Volatile.Write(ref _state, Quiet);
            _core.SetException(error);
        }
    }

    private bool TryReceive(out int count)
    {
        count = 0;
        _hasMore = true;
        if (_room.Length == 0)
            return true;

        count = socket.Receive(_room.Span, SocketFlags.None, out SocketError error);
        if (error is not (SocketError.Success or SocketError.WouldBlock))
            throw new SocketException((int)error);
        // The end of the stream is signalled only once, perhaps together with its last bytes.
        _hasMore = error == SocketError.Success && (count == _room.Length || _hasEnded);
        return error == SocketError.Success;
    }
}
