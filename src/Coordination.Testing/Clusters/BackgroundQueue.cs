using Coordination.Work;

namespace Coordination.Testing;

/// <summary>Runs the work that a replica does on its disk outside of an actor, as preparing a segment.</summary>
internal sealed class BackgroundQueue(DiskQueue disk) : IWorkScheduler
{
    public void Post(IThreadPoolWorkItem item) => disk.Post(new ActionWorkItem(() =>
    {
        try
        {
            item.Execute();
        }
        catch (ProcessStoppedException)
        {
            // The process was killed during this work.
        }
    }));
}
