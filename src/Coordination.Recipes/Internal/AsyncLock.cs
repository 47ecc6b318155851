using Coordination.Work;

namespace Coordination.Recipes.Internal;

/// <summary>Lets one flow of work through at a time, in the order in which they come.</summary>
internal sealed class AsyncLock(TimeProvider timeProvider)
{
    private readonly Lock _sync = new();
    private readonly LinkedList<Completion<bool>> _waiting = [];
    private bool _isTaken;

    /// <summary>How many callers are queued, including those that have given up and are not removed yet.</summary>
    public int WaitingCount
    {
        get
        {
            lock (_sync)
                return _waiting.Count;
        }
    }

    /// <summary>Waits for the lock. The caller must call <see cref="Leave"/> afterwards.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled; the lock was not taken.</exception>
    public async ValueTask EnterAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        LinkedListNode<Completion<bool>> turn;
        lock (_sync)
        {
            if (!_isTaken)
            {
                _isTaken = true;
                return;
            }

            turn = _waiting.AddLast(new Completion<bool>(WorkScheduler.For(timeProvider)));
        }

        try
        {
            turn.Value.CancelWith(cancellationToken);
            await turn.Value.Task.ConfigureAwait(false);
        }
        finally
        {
            // Each caller removes itself, so that those that give up during an outage do not stay until its end.
            lock (_sync)
                _waiting.Remove(turn);
        }
    }

    /// <summary>Lets the next flow through.</summary>
    public void Leave()
    {
        lock (_sync)
        {
            foreach (Completion<bool> next in _waiting)
            {
                if (next.TrySetResult(true))
                    return;
            }

            _isTaken = false;
        }
    }
}
