using System.Net.Sockets;
using Coordination.Work;

namespace Coordination.Recipes.VirtualIp.Balancing.Relaying;

/// <summary>
/// Relays the bytes between a client and a server. Each direction ends by itself, so a client can end its request and
/// still get the answer. Nothing is read before the bytes before it are sent, so a slow reader slows its writer down.
/// </summary>
internal sealed class Relay(Socket client, Socket server, RelayBuffers buffers, TimeProvider clock)
{
    /// <summary>The moves of one direction after which other connections get the thread.</summary>
    private const int MostInARow = 64;

    private long _movedAt = clock.GetTimestamp();
    private volatile bool _isHalfClosed;
    private volatile bool _isBroken;
    private int _sendCount; // Directions that send, and so do not notice a reset of their source.
    private long _arrivedBytes; // At the last call of StillDelivers; 0 if no reader was behind then.

    /// <summary>Whether one of the directions has ended, or will once its reader has taken the rest.</summary>
    public bool IsHalfClosed =>
        _isHalfClosed || (Volatile.Read(ref _sendCount) > 0 && (client.IsClosed() || server.IsClosed()));

    /// <summary>
    /// The time since something was read from one of the ends, or passed on to the other one, or an end has ended its
    /// side. What a slow reader takes from the buffers of the system does not count: see <see cref="StillDelivers"/>.
    /// </summary>
    public TimeSpan IdleTime => clock.GetElapsedTime(Volatile.Read(ref _movedAt));

    /// <summary>
    /// Returns whether a slow reader still takes what the system keeps for it. That can be megabytes, so a connection
    /// with a slow download looks idle. If it is not, its idle time begins anew. One thread at a time may call.
    /// </summary>
    public bool StillDelivers()
    {
        (bool HasRest, long ArrivedBytes) toClient = client.SeeSent();
        (bool HasRest, long ArrivedBytes) toServer = server.SeeSent();
        bool hasRest = toClient.HasRest || toServer.HasRest;
        long arrivedBytes = toClient.ArrivedBytes + toServer.ArrivedBytes;
        bool delivers = (hasRest || _arrivedBytes > 0) && arrivedBytes != _arrivedBytes;
        _arrivedBytes = hasRest ? arrivedBytes : 0;
        if (delivers)
            Volatile.Write(ref _movedAt, clock.GetTimestamp());
        return delivers;
    }

    /// <summary>Relays until both directions have ended. If one of them breaks, both ends see a reset.</summary>
    public async Task RunAsync()
    {
        Task requests = MoveAsync(client, server);
        await MoveAsync(server, client).ConfigureAwait(false);
        await requests.ConfigureAwait(false);
        if (_isBroken)
            Abort();
    }

    /// <summary>Ends the connection at once. Both ends see a reset.</summary>
    public void Abort()
    {
        _isBroken = true;
        client.Reset();
        server.Reset();
    }

    // One method for the whole life of a direction, because each asynchronous call of another one would allocate.
    private async Task MoveAsync(Socket from, Socket to)
    {
        byte[]? buffer = null;
        Socket used = from;
        try
        {
            for (int moves = 1; ; moves++)
            {
                if (buffer is null)
                {
                    // Waits without a buffer: an idle connection needs none.
                    await from.ReceiveAsync(Memory<byte>.Empty, SocketFlags.None).ConfigureAwait(false);
                    buffer = buffers.Rent();
                }

                int count = await from.ReceiveAsync(buffer.AsMemory(), SocketFlags.None).ConfigureAwait(false);
                Volatile.Write(ref _movedAt, clock.GetTimestamp());
                used = to;
                if (count == 0)
                    break;
                Interlocked.Increment(ref _sendCount);
                for (int sent = 0; sent < count;)
                {
                    ReadOnlyMemory<byte> rest = buffer.AsMemory(sent, count - sent);
                    sent += await to.SendAsync(rest, SocketFlags.None).ConfigureAwait(false);
                    Volatile.Write(ref _movedAt, clock.GetTimestamp());
                }

                Interlocked.Decrement(ref _sendCount);
                used = from;
                if (count < buffer.Length)
                {
                    buffers.Return(buffer);
                    buffer = null;
                }

                if (moves % MostInARow == 0)
                    await new LaterTurn(WorkScheduler.ThreadPool);
            }

            if (HasSendTakenReset(from))
                Abort();
            _isHalfClosed = true;
            if (!_isBroken)
                to.Shutdown(SocketShutdown.Send);
        }
        catch (Exception broken) when (broken is SocketException or ObjectDisposedException)
        {
            End(isReader: used == to);
        }
        finally
        {
            if (buffer is not null)
                buffers.Return(buffer);
        }
    }

    // Linux reports a reset once. If a send of the other direction has got the error, a receive finds a regular end.
    // If the error is still there, the reset came after such an end.
    private bool HasSendTakenReset(Socket from) => from.IsClosed() && !_isHalfClosed
        && from.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error) is 0;

    // If the reader is gone, the other direction still relays what it has sent before, and finds its end.
    private void End(bool isReader)
    {
        if (isReader)
            _isHalfClosed = _isBroken = true;
        else
            Abort();
    }
}
