using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// A part of a replica that processes its messages one after the other. Senders never wait for it. It runs only while
/// it has messages, on a thread of the library or in the order of a simulator.
/// </summary>
/// <param name="scheduler">The scheduler that runs the actor.</param>
/// <param name="fail">Called once if the actor throws an exception. The actor has stopped then.</param>
internal abstract class Actor<T>(IWorkScheduler scheduler, Action<Exception> fail) : ActorThread.IActor
{
    private readonly Lock _gate = new();
    private List<T> _inbox = [];
    private List<T> _taken = [];
    private bool _isRunning;
    private volatile bool _isWorking; // Whether a thread has taken messages, and is not done with them.
    private int _urgentPosts; // Since messages were last taken.
    private volatile bool _isOver;
    private Completion<bool>? _ended;

    /// <summary>Whether the actor was stopped.</summary>
    protected bool IsOver => _isOver;

    /// <inheritdoc cref="ActorThread.IActor.IsBrief" />
    protected virtual bool IsBrief => false;

    /// <inheritdoc cref="ActorThread.IActor.MayBlock" />
    protected virtual bool MayBlock => true;

    /// <summary>Returns the <see cref="ActorThread.IActor.Preferred"/>; null if the actor never has one.</summary>
    public Func<IWorkScheduler?>? FindPreferred { get; init; }

    IWorkScheduler? ActorThread.IActor.Preferred =>
        scheduler == WorkScheduler.ThreadPool ? FindPreferred?.Invoke() : null;

    bool ActorThread.IActor.IsBrief => IsBrief;

    bool ActorThread.IActor.MayBlock => MayBlock;

    TimeSpan ActorThread.IActor.RecentRun { get; set; }

    /// <summary>Sends a message to the actor.</summary>
    public void Post(in T message)
    {
        lock (_gate)
        {
            if (_isOver)
                return;
            _inbox.Add(message);
            if (_isRunning)
                return;
            _isRunning = true;
        }

        ActorThread.Start(this, scheduler);
    }

    /// <summary>
    /// Sends a message that may be lost, unless too many messages wait. A disk may hang for days.
    /// </summary>
    /// <param name="message">The message.</param>
    /// <param name="mostWaiting">The number of waiting messages from which on it is dropped.</param>
    public void Offer(in T message, int mostWaiting)
    {
        lock (_gate)
        {
            if (_inbox.Count >= mostWaiting)
                return;
        }

        Post(message);
    }

    /// <summary>
    /// Sends one of a series of messages, such as ticks. If the one before has not been taken, the thread that has
    /// woken the actor may be blocked. Then another thread runs the actor.
    /// </summary>
    public void PostUrgently(in T message)
    {
        bool isStuck;
        lock (_gate)
            isStuck = !_isWorking && ++_urgentPosts == 2;
        Post(message);
        if (isStuck && scheduler == WorkScheduler.ThreadPool) // In a simulation no thread keeps a woken actor.
            scheduler.PostApart(this);
    }

    /// <summary>Stops the actor. It begins no further messages.</summary>
    public void Stop() => _isOver = true;

    /// <summary>Stops the actor, and waits until its present work has ended. Call it only once.</summary>
    public async ValueTask StopAsync()
    {
        Completion<bool>? ended;
        lock (_gate)
        {
            _isOver = true;
            _ended = ended = _isRunning ? new Completion<bool>(scheduler) : null;
        }

        if (ended is not null)
            await ended.Task.ConfigureAwait(false);
        OnStopped();
    }

    void IThreadPoolWorkItem.Execute() => ActorThread.Run(this, scheduler);

    bool ActorThread.IActor.TryRun()
    {
        if (!TryTake())
            return false;
        try
        {
            On(_taken);
            _taken.Clear();
        }
        catch (Exception error)
        {
            Stop();
            fail(error);
        }

        _isWorking = false;
        return true;
    }

    bool ActorThread.IActor.TryRest()
    {
        lock (_gate)
            return TryRest();
    }

    /// <summary>Processes all messages that have arrived since the last call, in order.</summary>
    protected abstract void On(List<T> messages);

    /// <summary>Leaves messages to the next run, before all that have arrived meanwhile.</summary>
    protected void PutBack(ReadOnlySpan<T> messages)
    {
        lock (_gate)
            _inbox.InsertRange(0, messages);
    }

    /// <summary>Releases what the actor holds, after its last work.</summary>
    protected virtual void OnStopped()
    {
        // Most actors hold only memory.
    }

    private bool TryTake()
    {
        lock (_gate)
        {
            if (TryRest())
                return false;
            (_inbox, _taken) = (_taken, _inbox);
            (_isRunning, _isWorking, _urgentPosts) = (true, true, 0);
            return true;
        }
    }

    // The caller holds the lock.
    private bool TryRest()
    {
        if (_isWorking)
            return true; // Another thread has taken the actor over, and also looks for its next messages.
        if (_inbox.Count > 0 && !_isOver)
            return false;
        _isRunning = false;
        _ended?.TrySetResult(true);
        return true;
    }
}
