namespace Coordination.Work;

internal sealed class ThreadPoolWorkScheduler : IWorkScheduler
{
    private readonly SpareThreads _spare = new(longestIdle: TimeSpan.FromSeconds(10));

    public void Post(IThreadPoolWorkItem item) => ThreadPool.UnsafeQueueUserWorkItem(item, preferLocal: false);

    public void PostApart(IThreadPoolWorkItem item) => _spare.Post(item);
}
