using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Waits for work that may never end, because it needs other replicas, the disk or the logger.</summary>
internal static class TimeLimit
{
    private static readonly TimeSpan LongestLastLogging = TimeSpan.FromMilliseconds(500);

    /// <summary>Begins the work, and waits for its result. Returns false if the time passes first.</summary>
    public static async ValueTask<bool> TryWaitAsync(TimeProvider time, TimeSpan limit, Action<Completion<bool>> begin)
    {
        var ended = new Completion<bool>(WorkScheduler.For(time));
        ITimer late = time.CreateOwnTimer(
            static ended => ((Completion<bool>)ended!).TrySetResult(false), // Not null: it is the state.
            ended,
            limit,
            Timeout.InfiniteTimeSpan,
            TickThread.Instance);
        await using (late.ConfigureAwait(false))
        {
            begin(ended);
            return await ended.Task.ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Runs work that may also block its thread, and waits for it. Returns false if the time passes first; the work
    /// goes on then.
    /// </summary>
    public static ValueTask<bool> TryRunAsync(TimeProvider time, TimeSpan limit, Func<ValueTask> work) =>
        TryWaitAsync(time, limit, ended =>
        {
            IWorkScheduler scheduler = WorkScheduler.For(time);
            if (scheduler == WorkScheduler.ThreadPool)
                scheduler.PostApart(new ActionWorkItem(() => WaitingThread.Wait(() => RunAsync(work, ended))));
            else
                _ = RunAsync(work, ended).AsTask(); // Nothing blocks in a simulation.
        });

    /// <summary>Waits until a line is logged, as the process may end next. Gives up if the logger blocks.</summary>
    public static async ValueTask LogAsync(TimeProvider time, Action write) =>
        await TryRunAsync(time, LongestLastLogging, () =>
        {
            write();
            return ValueTask.CompletedTask;
        }).ConfigureAwait(false);

    private static async ValueTask RunAsync(Func<ValueTask> work, Completion<bool> ended)
    {
        try
        {
            await work().ConfigureAwait(false);
            ended.TrySetResult(true);
        }
        catch (Exception error)
        {
            ended.TrySetException(error); // The caller gets it, if it still waits.
        }
    }
}
