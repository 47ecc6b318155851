using System.Diagnostics;
using Coordination.Testing.UserCode;

namespace Coordination.Testing;

/// <summary>
/// The queue and the clock of one run. Everything in a run happens inside an item of this queue. Items run one at a
/// time, when they are due. Among items that are due at the same time a random number decides. An item takes virtual
/// time only if it asks for it.
/// </summary>
internal sealed class SimulationKernel
{
    /// <summary>The number of events that the page of a failure can show.</summary>
    private const int LeastEventsKept = 5_000;

    private readonly SlottedQueue<QueuedItem, Rank> _queue = new();
    private readonly ThreadRelay _threads;
    private readonly ManualResetEventSlim _failed = new();
    private Exception? _failure;
    private Exception? _escape;
    private long _steps;

    public SimulationKernel(ulong seed, SimulationOptions options, ThreadRelay threads)
    {
        _threads = threads;
        Random = new SeededRandom(seed);
        Trace = new TraceLog(Math.Max(options.EventsTold, LeastEventsKept));
    }

    /// <summary>
    /// The root of all random numbers. Fork it, so that one use does not change the numbers of another.
    /// </summary>
    public SeededRandom Random { get; }

    public TraceLog Trace { get; }

    /// <summary>The semaphores of rewritten code.</summary>
    public RunSemaphores Semaphores => field ??= new();

    /// <summary>The stopwatches of rewritten code. With a weak table, a static one would keep the run alive.</summary>
    public Dictionary<Stopwatch, VirtualStopwatch> Stopwatches => field ??= [];

    /// <summary>Virtual time since the run began, in ticks of 100 ns.</summary>
    public long NowTicks { get; private set; }

    /// <summary>The number of items that ran. The watchdog reads it from its own thread.</summary>
    public long Steps => Volatile.Read(ref _steps);

    /// <summary>The process of the last item that began; null before the first.</summary>
    public SimulatedProcess? LastProcess { get; private set; }

    /// <summary>The first error; it ended the run.</summary>
    public Exception? Failure => Volatile.Read(ref _failure);

    /// <summary>Code has left the simulation, and the place is unknown. A later failure may name it.</summary>
    public Exception? Escape => Volatile.Read(ref _escape);

    /// <summary>Whether the calling thread runs an item.</summary>
    public bool IsOnThread => _threads.IsCurrent;

    public void CheckThread(string process)
    {
        if (IsOnThread)
            return;
        _threads.WarnOfEnd();
        var escape = new SimulationEscapedException(process);
        Fail(escape);
        throw escape;
    }

    /// <summary>Ends the run before its next item. Any thread may call.</summary>
    public void Fail(Exception error)
    {
        Interlocked.CompareExchange(ref _failure, error, null);
        _failed.Set();
    }

    /// <summary>Remembers that simulated code runs on the thread pool. It never throws.</summary>
    public void NoticeEscape()
    {
        if (Escape is null)
            Interlocked.CompareExchange(ref _escape, new SimulationEscapedException(), null);
    }

    /// <summary>
    /// Waits in real time for code that left the thread and may come back. If it does, it is caught, and its message
    /// says more. Call it when nothing is left to run, or after an escape. The wait begins when the thread pool, where
    /// such code is queued, has reached this point.
    /// </summary>
    public void WaitForFailure(TimeSpan grace)
    {
        using var turn = new ManualResetEventSlim();
        ThreadPool.UnsafeQueueUserWorkItem(static turn => turn.Set(), turn, preferLocal: false);
        turn.Wait();
        _failed.Wait(grace);
    }

    /// <summary>Records an event of a process.</summary>
    public void Tell(string process, string what, object? subject = null, long? number = null, bool isNote = false) =>
        Trace.Add(new TracedEvent(new TimeSpan(NowTicks), process, what, subject, number, isNote));

    /// <summary>Queues an item for a process.</summary>
    /// <param name="process">The process. Its pause delays the item, and its crash drops it.</param>
    /// <param name="item">The item to run.</param>
    /// <param name="dueTicks">The virtual time at which it is due; never before now.</param>
    /// <param name="version">For a timer, the arming that the item belongs to.</param>
    public void Enqueue(SimulatedProcess process, IThreadPoolWorkItem item, long dueTicks, int version = 0)
    {
        CheckThread(process.Name);
        _queue.Enqueue(
            new QueuedItem(process, item, version), new Rank(Math.Max(dueTicks, NowTicks), process.DrawTie()));
    }

    /// <summary>Lets virtual time pass inside an item. Other items run meanwhile; then the item continues.</summary>
    public void Work(SimulatedProcess process, long dueTicks)
    {
        SlowWork end = NewSlowWork();
        Enqueue(process, end, dueTicks);
        end.Wait();
    }

    /// <summary>Creates the item whose run ends the wait of another item.</summary>
    public SlowWork NewSlowWork() => new(_threads);

    /// <summary>Runs the next item; false when there is none.</summary>
    public bool RunNext()
    {
        while (_queue.TryDequeue(out QueuedItem next, out Rank rank))
        {
            if (next.IsVoid)
                continue;
            if (next.Process.PausedUntilTicks > rank.DueTicks)
            {
                _queue.Enqueue(next, new Rank(next.Process.PausedUntilTicks, next.Process.DrawTie()));
                continue;
            }

            NowTicks = rank.DueTicks;
            LastProcess = next.Process;
            Volatile.Write(ref _steps, _steps + 1);
            Trace.AddStep(NowTicks, next.Process.Number, rank.Tie);
            Running.Begin(next.Process);
            next.Item.Execute();
            return true;
        }

        return false;
    }

    private readonly record struct QueuedItem(SimulatedProcess Process, IThreadPoolWorkItem Item, int Version)
    {
        // A timer that was armed anew or stopped leaves its old item behind; it must not even move the clock.
        public bool IsVoid => Process.IsCrashed || (Item is SimulatedTimer timer && timer.Version != Version);
    }

    private readonly record struct Rank(long DueTicks, ulong Tie) : IComparable<Rank>
    {
        public int CompareTo(Rank other) =>
            DueTicks != other.DueTicks ? DueTicks.CompareTo(other.DueTicks) : Tie.CompareTo(other.Tie);
    }
}
