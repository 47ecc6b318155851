using Coordination.Transports.Tcp.Client;
using Coordination.Work;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// A function of the application that may hang. Callers share one call at a time, and wait for it only for a while. So
/// it keeps one thread at most, however often the other members dial.
/// </summary>
/// <param name="name">The name of the function, for the message.</param>
/// <param name="function">The function.</param>
/// <param name="patience">How long a caller waits.</param>
internal sealed class SharedCall<T>(string name, Func<T> function, TimeSpan patience)
{
    private readonly Lock _gate = new();
    private BlockingCall<T>? _pending;

    /// <summary>Returns the function's result, or throws its exception. A late result goes to the next caller.</summary>
    /// <exception cref="TimeoutException">The function has not returned in time.</exception>
    public T Invoke()
    {
        BlockingCall<T> call;
        lock (_gate)
            call = _pending ??= new BlockingCall<T>(WorkScheduler.ThreadPool, function);
        if (!call.HasEnded(patience))
            throw new TimeoutException($"{name} has not returned.");
        lock (_gate)
        {
            if (_pending == call)
                _pending = null;
        }

        return call.TakeResult();
    }
}
