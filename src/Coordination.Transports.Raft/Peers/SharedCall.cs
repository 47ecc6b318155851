using Coordination.Transports.Tcp.Client;
using Coordination.Work;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// A function of the application that may hang. Callers share one call, and wait for it only for a while. A call that
/// hangs is replaced, each time after twice as long. So it keeps few threads, however often the other members dial.
/// </summary>
/// <param name="name">The name of the function, for the message.</param>
/// <param name="function">The function.</param>
/// <param name="patience">How long a caller waits, and how long the first call that hangs is kept.</param>
/// <param name="time">The clock for the age of a call.</param>
internal sealed class SharedCall<T>(string name, Func<T> function, TimeSpan patience, TimeProvider time)
{
    private readonly Lock _gate = new();
    private Pending? _pending;

    /// <summary>Returns the function's result, or throws its exception.</summary>
    /// <exception cref="TimeoutException">The function has not returned in time.</exception>
    public T Invoke()
    {
        Pending joined = Join();
        if (!joined.Call.HasEnded(patience))
            throw new TimeoutException($"{name} has not returned.");
        Interlocked.CompareExchange(ref _pending, null, joined);
        return joined.Call.TakeResult();
    }

    private Pending Join()
    {
        lock (_gate)
        {
            Pending? last = _pending;
            if (last is not null && time.GetElapsedTime(last.BegunAt) < last.KeptFor)
                return last;
            var call = new BlockingCall<T>(WorkScheduler.ThreadPool, function);
            return _pending = new Pending(call, time.GetTimestamp(), 2 * last?.KeptFor ?? patience);
        }
    }

    private sealed record Pending(BlockingCall<T> Call, long BegunAt, TimeSpan KeptFor);
}
