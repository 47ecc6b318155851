using System.Threading.Tasks.Sources;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Streams;

/// <summary>
/// A gate at which one loop waits until it is opened. It can be shut and opened again and again, and allocates nothing.
/// </summary>
/// <param name="scheduler">Continues the loop.</param>
/// <remarks>Shut and open it inside its owner's lock. Wait for it outside, once for each time it was shut.</remarks>
internal sealed class AsyncGate(IWorkScheduler scheduler) : IValueTaskSource, IThreadPoolWorkItem
{
    private ManualResetValueTaskSourceCore<bool> _core;
    private Action<object?>? _continuation;
    private object? _state;
    private int _arrivals;

    /// <summary>Whether the loop waits, or is about to.</summary>
    public bool IsShut { get; private set; }

    public void Shut()
    {
        _core.Reset();
        _arrivals = 0;
        IsShut = true;
    }

    public void Open()
    {
        if (!IsShut)
            return;
        IsShut = false;
        _core.SetResult(true);
        Arrive();
    }

    public ValueTask WaitAsync() => new(this, _core.Version);

    void IValueTaskSource.GetResult(short token) => _core.GetResult(token);

    // A loop that found the gate open again would go on at once. It could keep a thread that serves other connections.
    ValueTaskSourceStatus IValueTaskSource.GetStatus(short token) =>
        Volatile.Read(ref _arrivals) == 2 ? _core.GetStatus(token) : ValueTaskSourceStatus.Pending;

    void IValueTaskSource.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags)
    {
        (_continuation, _state) = (continuation, state);
        Arrive();
    }

    void IThreadPoolWorkItem.Execute() => _continuation!(_state); // Not null: the loop waits.

    // The opening and the waiting loop come in any order, and the second one posts. If the opening is first, .NET would
    // continue the loop on the thread pool, which may be full. Whoever opens the gate holds a lock, so the loop never
    // continues on that stack.
    private void Arrive()
    {
        if (Interlocked.Increment(ref _arrivals) == 2)
            scheduler.Post(this);
    }
}
