using Coordination.Work;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// The threads that deliver to the clients of a server, and replay what returning clients have missed. All ensembles of
/// the process share them. That work never blocks, and must not wait for the application's thread pool: while one event
/// waits there, its client gets no answer, not even to a ping.
/// </summary>
internal sealed class DeliveryThreads : IWorkScheduler
{
    private static readonly DeliveryThreads Shared = new();

    private readonly SpareThreads _threads =
        new(longestIdle: TimeSpan.FromSeconds(10)) { Most = Environment.ProcessorCount };

    /// <summary>Returns these threads in place of the thread pool. A simulation keeps its own scheduler.</summary>
    public static IWorkScheduler InPlaceOf(IWorkScheduler scheduler) =>
        scheduler == WorkScheduler.ThreadPool ? Shared : scheduler;

    public void Post(IThreadPoolWorkItem item) => _threads.Post(item);

    public void PostApart(IThreadPoolWorkItem item) => WorkScheduler.ThreadPool.PostApart(item);
}
