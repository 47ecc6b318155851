using System.Net.Sockets;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Server.Polling;

/// <summary>
/// Accepts clients on the thread of a <see cref="SocketPoller"/>. If thousands connect at once, the thread serves those
/// that are ready in between.
/// </summary>
/// <param name="listener">The listener.</param>
/// <param name="stopping">Ends the polling.</param>
internal sealed class PolledListener(Socket listener, CancellationToken stopping)
{
    private const int MostInARow = 16;

    private PolledSocket? _polled; // Null until the first call that could begin to poll.
    private int _left; // How many clients may be accepted before others have their turn.

    /// <summary>
    /// Continues on the poller's thread. Elsewhere, an accept could end while it is being awaited. .NET would then
    /// continue on the thread pool, which may be full.
    /// </summary>
    public LaterTurn ToPoller() => new((_polled ??= Begin()).Scheduler);

    /// <summary>Accepts the next client.</summary>
    /// <exception cref="OperationCanceledException">It is stopping.</exception>
    public async ValueTask<Socket> AcceptAsync()
    {
        PolledSocket polled = _polled ??= Begin();
        int left = _left;
        _left = 0; // After a failure the caller comes from another thread, and must leave it.
        if (left == 0)
            polled.Yield();
        while (left == 0 || !listener.Poll(0, SelectMode.SelectRead))
        {
            await polled.WaitAsync().ConfigureAwait(false);
            stopping.ThrowIfCancellationRequested();
            left = MostInARow;
        }

        Socket client = listener.Accept();
        _left = left - 1;
        return client;
    }

    private PolledSocket Begin()
    {
        listener.Blocking = false;
        PolledSocket polled = SocketPoller.Poll(listener);
        stopping.UnsafeRegister(static state => End((PolledSocket)state!), polled); // Not null: handed over here.
        return polled;
    }

    private static void End(PolledSocket polled)
    {
        polled.Close();
        polled.Forget();
    }
}
