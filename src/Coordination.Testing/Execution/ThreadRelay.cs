namespace Coordination.Testing;

/// <summary>
/// The threads of one run. Only one of them runs at a time. An item that takes virtual time keeps its thread and its
/// stack; another thread goes on with the queue until that time has passed. The result of the run does not depend on
/// the thread of an item.
/// </summary>
internal sealed class ThreadRelay(string name, Action runItems)
{
    private const int StackBytes = 16 << 20;

    /// <summary>The number of warnings to code that outlives its run, before its thread is abandoned.</summary>
    private const int MostWarnings = 100;

    /// <summary>The run that the calling thread takes up when it has left its own; null if there is none.</summary>
    [ThreadStatic]
    private static ThreadRelay? _next;

    /// <summary>Whether the calling thread is in <see cref="Tell"/>.</summary>
    [ThreadStatic]
    private static bool _isTelling;

    private readonly Stack<Turn> _idle = new();
    private readonly List<Turn> _inItems = [];
    private Thread? _running;
    private volatile bool _isOver;
    private int _warnings;

    /// <summary>Whether the calling thread is the running one.</summary>
    public bool IsCurrent => Thread.CurrentThread == _running;

    /// <summary>Whether the run has ended. Threads that wait in items then only leave them.</summary>
    public bool IsOver => _isOver;

    /// <summary>
    /// Whether an item takes virtual time in the middle of its code. Any thread may ask while the running one is
    /// blocked.
    /// </summary>
    public bool HasItemInside => _inItems.Count > 0;

    /// <summary>
    /// Tells the end of a run, on its last thread. If another run starts inside this call, the thread goes on with it:
    /// a new thread costs as much as many items.
    /// </summary>
    public static void Tell(Action end)
    {
        _isTelling = true;
        end();
        _isTelling = false;
    }

    /// <summary>Lets a thread run the items: a new one, or the calling one after <see cref="Tell"/>.</summary>
    public void Start()
    {
        if (_isTelling && _next is null)
        {
            _next = this;
            return;
        }

        var thread = new Thread(Run, StackBytes) { IsBackground = true };
        thread.UnsafeStart();
    }

    /// <summary>
    /// Blocks the current item. Another thread runs the next items until <see cref="Resume"/> is called.
    /// </summary>
    public void Wait(Turn turn)
    {
        if (_isOver)
            throw Ended();
        _inItems.Add(turn);
        if (_idle.TryPop(out Turn? idle))
            idle.Give();
        else
            Start();
        turn.Await();
        if (_isOver)
            throw Ended();
        _running = Thread.CurrentThread;
    }

    /// <summary>Continues the waiting thread; the calling one stands by.</summary>
    public void Resume(Turn turn)
    {
        var mine = new Turn();
        _idle.Push(mine);
        _inItems.Remove(turn);
        turn.Give();
        mine.Await();
        if (!_isOver)
            _running = Thread.CurrentThread;
    }

    /// <summary>
    /// Ends the run. One after the other, all other threads leave their items, so that no code of this run is still
    /// running when its end is reported.
    /// </summary>
    /// <param name="farewell">The real time that each thread gets for this.</param>
    public void End(TimeSpan farewell)
    {
        _isOver = true;
        _running = null;
        foreach (Turn turn in (Turn[])[.. _idle, .. _inItems])
        {
            turn.Give();
            turn.Thread.Join(farewell); // A thread that does not end in time is abandoned.
        }
    }

    /// <summary>
    /// Counts a warning to a thread that has not ended with its run. After too many warnings the thread is blocked for
    /// ever.
    /// </summary>
    public void WarnOfEnd()
    {
        if (_isOver && Interlocked.Increment(ref _warnings) > MostWarnings)
            Thread.Sleep(Timeout.Infinite);
    }

    private void Run()
    {
        // Each run begins with this context, whatever the run before has left in that of the thread.
        ExecutionContext plain = ExecutionContext.Capture()!; // Not null: nothing has suppressed its flow.
        for (ThreadRelay? run = this; run is not null; run = TakeNext())
            ExecutionContext.Run(plain, static state => ((ThreadRelay)state!).RunItems(), run); // Not null: the run.
    }

    private static ThreadRelay? TakeNext()
    {
        ThreadRelay? next = _next;
        _next = null;
        return next;
    }

    private void RunItems()
    {
        Thread.CurrentThread.Name = name;
        _running = Thread.CurrentThread;
        runItems();
    }

    private OperationCanceledException Ended()
    {
        WarnOfEnd();
        return new OperationCanceledException("The simulation has ended.");
    }

    /// <summary>One wait of a thread for its turn.</summary>
    internal sealed class Turn
    {
        // It does not spin: in a sweep, other runs need the other cores.
        private readonly ManualResetEventSlim _given = new(initialState: false, spinCount: 0);

        public Thread Thread { get; } = Thread.CurrentThread;

        public void Give() => _given.Set();

        public void Await() => _given.Wait();
    }
}
