using Coordination.Ensemble.Internal;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Tells the application that its replica has failed. The line in the log comes first, because the application may end
/// its process as soon as the token is cancelled. Logger and callbacks are the application's code: they may block, or
/// throw an exception.
/// </summary>
/// <param name="options">The options of the replica.</param>
/// <param name="directory">The full path of its directory.</param>
internal sealed partial class FailureNotice(RaftReplicaOptions options, string directory)
{
    private static readonly TimeSpan LongestLogging = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _failed = new(); // Never disposed: it may be cancelled at any time.
    private readonly ILogger _logger = SteadyLogger.For<RaftReplica>(options.LoggerFactory);
    private readonly IWorkScheduler _scheduler = WorkScheduler.For(options.TimeProvider);

    /// <inheritdoc cref="RaftReplica.Failed" />
    public CancellationToken Failed => _failed.Token;

    /// <summary>Logs the failure and cancels the token, both on another thread. Call it only once.</summary>
    public void Give(Exception failure) => _scheduler.PostApart(new ActionWorkItem(() =>
    {
        using (options.TimeProvider.CreateOwnTimer(OnLate, null, LongestLogging, Timeout.InfiniteTimeSpan))
        {
            if (failure is StorageException { Fault: StorageFault.Removed })
                Log.Removed(_logger, failure.Message);
            else
                Log.Failed(_logger, failure, directory);
        }

        Cancel();
    }));

    /// <summary>Waits until the failure is logged, or the logger has taken too long.</summary>
    public ValueTask<bool> WaitAsync() => TimeLimit.TryWaitAsync(
        options.TimeProvider, LongestLogging, ended => Failed.UnsafeRegister(_ => ended.TrySetResult(true), null));

    private void OnLate(object? state) => _scheduler.PostApart(new ActionWorkItem(Cancel));

    private void Cancel()
    {
        try
        {
            _failed.Cancel();
        }
        catch (AggregateException error)
        {
            Log.CallbackFailed(_logger, error);
        }
    }
}
