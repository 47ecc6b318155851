using System.Runtime.ExceptionServices;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Client;

/// <summary>A call that may block for long and cannot be cancelled. It runs on a thread of its own.</summary>
internal sealed class BlockingCall<T> : IThreadPoolWorkItem
{
    private readonly ManualResetEventSlim _ended = new();
    private readonly Func<T> _call;
    private T _result = default!; // Not null: it is read only after the call has set it.
    private ExceptionDispatchInfo? _failure;

    /// <summary>Begins the call.</summary>
    public BlockingCall(IWorkScheduler scheduler, Func<T> call)
    {
        _call = call;
        scheduler.PostApart(this);
    }

    public bool HasEnded(TimeSpan patience, CancellationToken cancellationToken = default) =>
        _ended.Wait(patience, cancellationToken);

    /// <summary>Returns the result of a call that has ended, or throws its exception.</summary>
    public T TakeResult()
    {
        _failure?.Throw();
        return _result;
    }

    void IThreadPoolWorkItem.Execute()
    {
        try
        {
            _result = _call();
        }
        catch (Exception failure)
        {
            _failure = ExceptionDispatchInfo.Capture(failure); // Thrown to the caller.
        }

        _ended.Set();
    }
}
