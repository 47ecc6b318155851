using System.Runtime.CompilerServices;

namespace Coordination.Work;

/// <summary>
/// Code that awaits it continues in a posted item, behind the work that waits, and never on the caller's stack. A
/// <see cref="Completion{T}"/> does not promise that: it may be complete before it is awaited.
/// </summary>
internal readonly struct LaterTurn(IWorkScheduler scheduler) : ICriticalNotifyCompletion
{
    public bool IsCompleted => false;

    public LaterTurn GetAwaiter() => this;

    public void GetResult()
    {
        // There is no result.
    }

    public void OnCompleted(Action continuation) => UnsafeOnCompleted(continuation);

    public void UnsafeOnCompleted(Action continuation) => WaitingThread.For(scheduler).Post(continuation);
}
