using System.Net.Sockets;
using Coordination.Ensemble.Internal;
using Coordination.Transports.Tcp.Server.Polling;
using Coordination.Transports.Tcp.Streams;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Server;

/// <summary>
/// Accepts the connections of a listener, one after the other, until it is stopped; nothing else ends it. While
/// connections cannot be accepted, as in a process without free handles, it tries again less and less often.
/// </summary>
/// <param name="listener">The listener.</param>
/// <param name="time">The clock.</param>
/// <param name="serve">Takes a connection over. If it throws, only that connection ends.</param>
/// <param name="failed">Logs a failure, and how many before it were not logged.</param>
internal sealed class AcceptLoop(
    Socket listener, TimeProvider time, Action<Socket> serve, Action<Exception, long> failed)
{
    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(1);

    private readonly RareLine _failures = new(time, RareLine.Usual);

    /// <summary>Whether it runs on one of the server's own threads, and not on the thread pool.</summary>
    public bool IsPolled { get; init; }

    /// <summary>Runs until it is stopped.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        PolledListener? polled = IsPolled ? new PolledListener(listener, stopping) : null;
        var yields = new YieldCounter(most: Listening.Backlog);
        TimeSpan pause = ShortestPause;
        bool isElsewhere = true;
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                if (isElsewhere && polled is not null)
                    await polled.ToPoller();
                isElsewhere = false;
                ValueTask<Socket> accepting = polled is null ? listener.AcceptAsync(stopping) : polled.AcceptAsync();
                yields.Count(hasToWait: !accepting.IsCompleted);
                Serve(await accepting.ConfigureAwait(false));
                pause = ShortestPause;
                if (yields.IsDue)
                    await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            }
            catch (Exception) when (stopping.IsCancellationRequested)
            {
                return;
            }
            catch (Exception error)
            {
                Tell(error);
                await PauseAsync(pause, stopping).ConfigureAwait(false);
                isElsewhere = true;
                pause = pause * 2 < LongestPause ? pause * 2 : LongestPause;
            }
        }
    }

    private void Serve(Socket socket)
    {
        try
        {
            serve(socket);
        }
        catch (Exception error)
        {
            socket.Dispose();
            Tell(error);
        }
    }

    private void Tell(Exception error)
    {
        try
        {
            if (_failures.IsDue(out long omitted))
                failed(error, omitted);
        }
        catch (Exception)
        {
            // The application's clock may throw. The server accepts connections even without a log line.
        }
    }

    // A delay would continue on the thread pool, which may be full. So could an async method around the blocking work.
    private ValueTask PauseAsync(TimeSpan pause, CancellationToken stopping) => IsPolled && time.IsReal()
        ? BlockingWork.RunAsync(() => stopping.WaitHandle.WaitOne(pause))
        : DelayAsync(pause, stopping);

    private async ValueTask DelayAsync(TimeSpan pause, CancellationToken stopping)
    {
        try
        {
            await time.DelayAsync(pause, stopping).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // It is stopping, as the caller will see.
        }
        catch (Exception) when (time != TimeProvider.System)
        {
            await PauseWithoutClockAsync(pause, stopping).ConfigureAwait(false);
        }
    }

    // The application's clock throws. The system's clock keeps the loop from spinning.
    private static async ValueTask PauseWithoutClockAsync(TimeSpan pause, CancellationToken stopping)
    {
        try
        {
            await TimeProvider.System.DelayAsync(pause, stopping).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // As above.
        }
    }
}
