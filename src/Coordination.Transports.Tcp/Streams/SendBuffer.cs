using System.Net.Sockets;
using Coordination.Protocol;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Streams;

/// <summary>
/// The outgoing frames of one connection. They are written into one buffer while another is being sent, so that all
/// frames made in the meantime leave in one piece. At most one send is under way.
/// </summary>
internal sealed class SendBuffer
{
    // The target: one of the two is set.
    private readonly Stream? _stream;
    private readonly Socket? _socket;
    private readonly IRoomSignal? _room; // Null if .NET waits until the socket has room.
    private readonly ISendOwner _owner;

    // The buffer that is written and the one that is sent. Null until needed, as most connections of a server are
    // silent.
    private JuteWriter? _filling;
    private JuteWriter? _leaving;
    private bool _isSending;
    private bool _isCompleted;
    private bool _isBroken;
    private Task _sending = Task.CompletedTask;

    /// <summary>Sends into a stream.</summary>
    /// <param name="owner">The connection, which is told when frames have left or a send has failed.</param>
    /// <param name="gate">Guards the buffer.</param>
    /// <param name="stream">The stream.</param>
    public SendBuffer(ISendOwner owner, Lock gate, Stream stream)
    {
        _owner = owner;
        Gate = gate;
        _stream = stream;
    }

    /// <summary>
    /// Sends into a socket that does not block. Bytes that the socket takes at once cost one call, and no waiting.
    /// </summary>
    /// <param name="owner">The connection, which is told when frames have left or a send has failed.</param>
    /// <param name="gate">Guards the buffer.</param>
    /// <param name="socket">The socket.</param>
    /// <param name="room">Tells when the socket has room again; null to let .NET wait for that.</param>
    public SendBuffer(ISendOwner owner, Lock gate, Socket socket, IRoomSignal? room)
    {
        _owner = owner;
        Gate = gate;
        _socket = socket;
        _room = room;
    }

    /// <summary>Guards the buffer, and everything that depends on the order of what is written.</summary>
    public Lock Gate { get; }

    /// <summary>Takes frames; inside <see cref="Gate"/> only.</summary>
    public JuteWriter Writer => _filling ??= new();

    /// <summary>Whether it keeps no buffers while nothing is to be sent; inside <see cref="Gate"/>.</summary>
    public bool IsFrugal { get; set; }

    /// <summary>Bytes that no send has taken yet; inside <see cref="Gate"/>.</summary>
    public int WaitingBytes => _filling?.Length ?? 0;

    /// <summary>Those bytes, and those of the send under way; inside <see cref="Gate"/>.</summary>
    public long HeldBytes => (long)WaitingBytes + (_leaving?.Length ?? 0);

    private ReadOnlyMemory<byte> Leaving => _leaving!.WrittenMemory; // Not null: something was written.

    /// <summary>
    /// Sends what waits, unless a send is under way. Does not block: what the socket does not take at once is sent
    /// later by itself.
    /// </summary>
    public void Flush()
    {
        lock (Gate)
        {
            if (_isSending || _isBroken)
                return;
            if (WaitingBytes == 0)
            {
                if (IsFrugal)
                    GiveBack();
                return;
            }

            _isSending = true;
            Swap();
            _sending = SendAsync();
        }
    }

    /// <summary>Drops the frames that no send has taken; inside <see cref="Gate"/>.</summary>
    public void DropWaiting() => _filling?.Clear();

    /// <summary>Nothing more will be written: the owner is told when all has left.</summary>
    public void Complete()
    {
        bool isIdle;
        lock (Gate)
        {
            _isCompleted = true;
            isIdle = !_isSending && WaitingBytes == 0;
        }

        if (isIdle)
            _owner.OnAllSent();
        else
            Flush();
    }

    /// <summary>
    /// If the buffer is complete, waits until everything has left, or until it cannot leave any more.
    /// </summary>
    public async ValueTask WaitForEndAsync()
    {
        Task sending;
        lock (Gate)
        {
            sending = _isCompleted ? _sending : Task.CompletedTask;
        }

        await sending.ConfigureAwait(false);
    }

    /// <summary>Gives the buffers back once nothing is under way; the stream must have been disposed.</summary>
    public async ValueTask ReleaseAsync()
    {
        Task sending;
        lock (Gate)
        {
            _isBroken = true;
            sending = _sending;
        }

        await sending.ConfigureAwait(false);
        lock (Gate)
        {
            GiveBack();
        }
    }

    // An error ends the connection, and nothing else. Usually the socket takes everything at once.
    private Task SendAsync()
    {
        try
        {
            int sent = 0;
            while (_socket is not null && (sent = SendNow(_socket, Leaving.Span)) == Leaving.Length)
            {
                if (!TakeMore())
                    return Task.CompletedTask;
            }

            return SendAsync(sent);
        }
        catch (Exception error)
        {
            Fail(error);
            return Task.CompletedTask;
        }
    }

    private async Task SendAsync(int sent)
    {
        try
        {
            // On the signalling thread no wait can end while it is being awaited. .NET would continue such a wait on
            // the thread pool, which may be full.
            if (_room is not null)
                await new LaterTurn(_room.Scheduler);
            do
            {
                ReadOnlyMemory<byte> left = Leaving[sent..];
                sent = 0;
                if (_room is not null)
                    await SendInPartsAsync(_room, left).ConfigureAwait(false);
                else if (_socket is not null)
                    await _socket.SendAsync(left, SocketFlags.None).ConfigureAwait(false);
                else
                    await _stream!.WriteAsync(left).ConfigureAwait(false); // Not null: the other is.
            }
            while (TakeMore());
        }
        catch (Exception error)
        {
            Fail(error);
        }
    }

    private async ValueTask SendInPartsAsync(IRoomSignal room, ReadOnlyMemory<byte> left)
    {
        while (true)
        {
            Task hasRoom = room.WaitForRoomAsync();
            left = left[SendNow(_socket!, left.Span)..]; // Not null: the signal comes with it.
            if (left.IsEmpty)
                return;
            await hasRoom.ConfigureAwait(false);
        }
    }

    private void Fail(Exception error)
    {
        lock (Gate)
        {
            _isBroken = true;
            _isSending = false;
        }

        _owner.OnSendFailed(error);
    }

    // Writes what the socket takes at once. Returns the number of bytes.
    private static int SendNow(Socket socket, ReadOnlySpan<byte> bytes)
    {
        int sent = socket.Send(bytes, SocketFlags.None, out SocketError error);
        return error switch
        {
            SocketError.Success => sent,
            SocketError.WouldBlock => 0,
            _ => throw new SocketException((int)error),
        };
    }

    private bool TakeMore()
    {
        bool isDone;
        bool hasMore;
        lock (Gate)
        {
            _leaving!.Clear(); // Not null: it was sent.
            hasMore = WaitingBytes > 0 && !_isBroken;
            isDone = !hasMore && _isCompleted && !_isBroken;
            _isSending = hasMore;
            if (hasMore)
                Swap();
            else if (IsFrugal)
                GiveBack();
        }

        _owner.OnDrained();
        if (hasMore)
            return true;
        if (isDone)
            _owner.OnAllSent();
        return false;
    }

    private void GiveBack()
    {
        _filling?.Dispose();
        _leaving?.Dispose();
        _filling = _leaving = null;
    }

    private void Swap() => (_filling, _leaving) = (_leaving, _filling);
}
