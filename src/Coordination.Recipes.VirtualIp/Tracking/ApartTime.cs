using Coordination.Work;

namespace Coordination.Recipes.VirtualIp.Tracking;

/// <summary>
/// Real time for one loop that must go on while the application's thread pool is full: it continues on threads of the
/// library.
/// </summary>
/// <remarks>
/// Unlike other schedulers, it runs the steps of the loop under a lock of their own. If one thread completed a task
/// while another still registered its continuation, .NET would give that continuation to the pool.
/// </remarks>
internal sealed class ApartTime : TimeProvider, ISystemTime, IWorkScheduler
{
    private readonly Lock _turn = new();

    private ApartTime()
    {
    }

    /// <summary>
    /// Starts a loop and gives it such a clock; the given one if that does not show real time, as in a simulation.
    /// </summary>
    public static Task Start(TimeProvider clock, Func<TimeProvider, Task> loop)
    {
        if (!clock.IsReal())
            return loop(clock);
        var apart = new ApartTime();
        lock (apart._turn)
            return loop(apart);
    }

    public void Post(IThreadPoolWorkItem item) => PostApart(new ActionWorkItem(() =>
    {
        lock (_turn)
            item.Execute();
    }));

    public void PostApart(IThreadPoolWorkItem item) => WorkScheduler.ThreadPool.PostApart(item);
}
