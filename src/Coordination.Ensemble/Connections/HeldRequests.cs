namespace Coordination.Ensemble.Connections;

/// <summary>
/// Keeps requests waiting while a replica does not know whether it has slept through an election. The requests are
/// parked at their connections, and this class releases them.
/// </summary>
internal sealed class HeldRequests(ServingState state) : IThreadPoolWorkItem
{
    private long _since;
    private long _longest;
    private int _isPosted; // So that a busy gate makes only one thread wait.

    /// <summary>Requests that come after this timestamp are held. May be written outside of the gate.</summary>
    public long BeginAt
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    } = long.MaxValue;

    /// <summary>Whether requests wait. May be read outside of the gate.</summary>
    public bool AreHeld
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    private long Now => state.Options.TimeProvider.GetTimestamp();

    /// <summary>Notes that a request has come, and begins to hold requests if their time is over.</summary>
    public void OnRequest()
    {
        if (!AreHeld && Now > BeginAt)
            (AreHeld, _since) = (true, Now);
    }

    /// <summary>
    /// Releases the requests soon, if the replica may answer them. Disconnects all clients if its proof has ended, or
    /// if they have waited too long. Called outside of the gate, and never waits for it.
    /// </summary>
    /// <param name="longest">How long requests may wait, in the units of timestamps.</param>
    public void Settle(long longest)
    {
        _longest = longest;
        if (AreHeld && Interlocked.Exchange(ref _isPosted, 1) == 0)
            state.Scheduler.PostApart(this);
    }

    void IThreadPoolWorkItem.Execute()
    {
        EnsembleConnection[] released;
        EnsembleConnection? woken;
        lock (state.Gate)
        {
            Volatile.Write(ref _isPosted, 0);
            released = TryEnd() ? state.Connections.ToArray() : [];
            woken = state.TakeWoken();
        }

        state.Wake(woken);
        foreach (EnsembleConnection connection in released)
        {
            lock (state.Gate)
            {
                connection.Requests.OnReleased();
                woken = state.TakeWoken();
            }

            state.Wake(woken);
        }
    }

    private bool TryEnd()
    {
        if (!AreHeld || !state.MayServeOrLetGo())
            return false;
        if (state.MayAnswer)
            AreHeld = false;
        else if (Now - _since > _longest)
            state.Suspend();
        return !AreHeld;
    }
}
