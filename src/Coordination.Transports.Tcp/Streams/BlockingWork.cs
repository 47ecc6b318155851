using System.Threading.Tasks.Sources;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Streams;

/// <summary>
/// Work that blocks a thread of the library. It begins only when it is awaited, and the awaiting code continues on that
/// thread. A task that began at once could end while it is being awaited. .NET would then continue on the thread pool,
/// which may be full.
/// </summary>
internal sealed class BlockingWork : IValueTaskSource, IThreadPoolWorkItem
{
    private readonly Action _work;
    private ManualResetValueTaskSourceCore<bool> _end;

    private BlockingWork(Action work) => _work = work;

    public static ValueTask RunAsync(Action work) => new(new BlockingWork(work), token: 0);

    void IValueTaskSource.GetResult(short token) => _end.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource.GetStatus(short token) => _end.GetStatus(token);

    void IValueTaskSource.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags)
    {
        _end.OnCompleted(continuation, state, token, flags);
        WorkScheduler.ThreadPool.PostApart(this);
    }

    void IThreadPoolWorkItem.Execute()
    {
        try
        {
            _work();
        }
        catch (Exception error)
        {
            _end.SetException(error);
            return;
        }

        _end.SetResult(true);
    }
}
