using System.Runtime.InteropServices;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Runs actors on threads. When an actor has no more messages, the actors that it has woken run after it on the same
/// thread. While it has more messages, they run on another thread. So a single write needs few thread switches, and
/// under load the core, the disk and the tree work in parallel. Waking a thread costs more than most of the actors'
/// work. An actor with a <see cref="RequestThread"/> runs there instead, while it is quick.
/// </summary>
internal static class ActorThread
{
    // To wake a thread takes 10 to 20 µs. That is not worth saving beside work that takes much longer.
    private static readonly TimeSpan LongestQuickRun = TimeSpan.FromMilliseconds(1);

    // As long as the turn of one connection. Small commands can be slow, as when each fires thousands of watches.
    private static readonly TimeSpan LongestRunBetweenRequests = TimeSpan.FromMilliseconds(10);

    // The actors that were woken on this thread and have not begun. Null if the thread neither runs an actor nor
    // gathers.
    [ThreadStatic]
    private static List<IActor>? _woken;

    // The list for gathering, which is used again.
    [ThreadStatic]
    private static List<IActor>? _gathered;

    internal interface IActor : IThreadPoolWorkItem
    {
        /// <summary>
        /// Whether the actor works only briefly, so that other actors can wait for it on the same thread. Such an actor
        /// calls <see cref="HandOn()"/> before it blocks.
        /// </summary>
        bool IsBrief { get; }

        /// <summary>Whether the next run may wait for long, however quick the last ones were.</summary>
        bool MayBlock { get; }

        /// <summary>The <see cref="RequestThread"/> for the next run; null for any thread.</summary>
        IWorkScheduler? Preferred { get; }

        /// <summary>The duration of the last runs. A long one counts at once, and is forgotten slowly.</summary>
        TimeSpan RecentRun { get; set; }

        /// <summary>Processes the new messages. Returns false if there were none; the actor is then idle.</summary>
        bool TryRun();

        /// <summary>Makes the actor idle. Returns false if it has new messages.</summary>
        bool TryRest();
    }

    /// <summary>Whether an actor was woken on this thread and has not begun.</summary>
    public static bool HasWoken => _woken is { Count: > 0 };

    /// <summary>Starts an idle actor.</summary>
    public static void Start(IActor actor, IWorkScheduler scheduler)
    {
        if (TryPostToPreferred(actor))
            return;
        if (_woken is { } woken)
            woken.Add(actor);
        else
            scheduler.PostApart(actor);
    }

    /// <summary>
    /// Runs an actor until it is idle, and then the actors that it has woken. A request thread runs it once.
    /// </summary>
    public static void Run(IActor first, IWorkScheduler scheduler)
    {
        if (scheduler != WorkScheduler.ThreadPool)
        {
            while (first.TryRun())
            {
                // The simulator decides when the woken actors run.
            }
        }
        else if (RequestThread.Current is null)
        {
            Run([first]);
        }
        else if (TryRun(first) && !first.TryRest())
        {
            Start(first, scheduler);
        }
    }

    /// <summary>
    /// Starts the actors that were woken on this thread on another one. Call it before the present actor blocks, or
    /// when gathering has taken long.
    /// </summary>
    public static void HandOn()
    {
        if (_woken is not { Count: > 0 } woken)
            return;
        WorkScheduler.ThreadPool.PostApart(woken is [var only] ? only : new Chain([.. woken]));
        woken.Clear();
    }

    /// <summary>
    /// Like <see cref="HandOn()"/>, and until the result is disposed, actors that this thread wakes start on other
    /// threads at once. Call it before code of the application, which may wait for what it has asked of the replica.
    /// </summary>
    public static Absence Leave()
    {
        HandOn();
        var absence = new Absence(_woken);
        _woken = null;
        return absence;
    }

    /// <summary>
    /// Begins to gather the actors that this thread wakes, until it calls <see cref="EndGathering()"/>. They then run
    /// on another thread. Returns false if the thread gathers already, or runs an actor.
    /// </summary>
    public static bool TryGather()
    {
        if (_woken is not null)
            return false;
        _woken = _gathered ??= [];
        return true;
    }

    /// <summary>Ends gathering, and starts the gathered actors on another thread.</summary>
    public static void EndGathering()
    {
        HandOn();
        _woken = null;
    }

    /// <summary>
    /// Ends gathering. If only <paramref name="quick"/> was woken and its last runs were quick, it runs on this thread.
    /// All other actors start on another thread.
    /// </summary>
    /// <param name="quick">An actor that never waits for the disk or the network.</param>
    public static void EndGathering(IActor? quick)
    {
        if (_woken is [var only] woken && only == quick)
        {
            woken.Clear();
            if (!TryFinishQuickly(only))
                woken.Insert(0, only);
        }

        EndGathering();
    }

    /// <summary>
    /// Ends gathering, and runs the gathered actors on this thread while they are quick. All other work goes to other
    /// threads, so the caller is soon free again. An actor that has been quick can still block, as on a disk that
    /// hangs.
    /// </summary>
    public static void RunGathered()
    {
        List<IActor> woken = _woken ?? throw new InvalidOperationException("This thread does not gather.");
        try
        {
            while (TakeNext(woken) is { } actor)
            {
                if (TryFinishQuickly(actor))
                    continue;
                woken.Insert(0, actor);
                return;
            }
        }
        finally
        {
            EndGathering();
        }
    }

    private static bool TryPostToPreferred(IActor actor)
    {
        if (actor.Preferred is not { } thread || actor.MayBlock || actor.RecentRun >= LongestRunBetweenRequests)
            return false;
        thread.Post(actor);
        return true;
    }

    private static bool TryFinishQuickly(IActor actor)
    {
        if (actor.MayBlock || actor.RecentRun >= LongestQuickRun)
            return false;
        return !TryRun(actor) || actor.TryRest();
    }

    private static void Run(List<IActor> woken)
    {
        using SharedThread.Marking shared = SharedThread.MarkForNow();
        _woken = woken;
        while (TakeNext(woken) is { } actor)
        {
            while (TryRun(actor) && !actor.TryRest())
            {
                HandOn();
                if (TryPostToPreferred(actor))
                    break;
            }
        }

        _woken = null;
    }

    private static bool TryRun(IActor actor)
    {
        long began = TimeProvider.System.GetTimestamp();
        if (!actor.TryRun())
            return false;
        TimeSpan took = TimeProvider.System.GetElapsedTime(began);
        actor.RecentRun = took > actor.RecentRun ? took : (actor.RecentRun + took) / 2;
        return true;
    }

    /// <summary>
    /// Takes the brief actors first, in their order, then one of the others. The rest start on other threads.
    /// </summary>
    private static IActor? TakeNext(List<IActor> woken)
    {
        if (woken.Count == 0)
            return null;
        int next = woken.FindIndex(static actor => actor.IsBrief);
        if (next < 0)
        {
            next = woken.Count - 1;
            foreach (IActor other in CollectionsMarshal.AsSpan(woken)[..next])
                WorkScheduler.ThreadPool.PostApart(other);
            woken.RemoveRange(0, next);
            next = 0;
        }

        IActor actor = woken[next];
        woken.RemoveAt(next);
        return actor;
    }

    /// <summary>Ends what <see cref="Leave"/> began when it is disposed.</summary>
    internal readonly ref struct Absence(List<IActor>? woken)
    {
        public void Dispose() => _woken = woken;
    }

    private sealed class Chain(List<IActor> actors) : IThreadPoolWorkItem
    {
        public void Execute() => Run(actors);
    }
}
