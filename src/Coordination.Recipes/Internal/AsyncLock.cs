using Coordination.Work;

namespace Coordination.Recipes.Internal;

/// <summary>Lets one flow of work through at a time, in the order in which they come.</summary>
internal sealed class AsyncLock(TimeProvider timeProvider)
{
    private readonly Lock _sync = new();
    private readonly Queue<Completion<bool>> _waiting = [];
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
        Completion<bool> turn;
        lock (_sync)
        {
            if (!_isTaken)
            {
                _isTaken = true;
                return;
            }

            // Otherwise all callers that give up during an outage would stay here until its end.
            while (_waiting.TryPeek(out Completion<bool>? oldest) && oldest.IsDecided)
                _waiting.Dequeue();
            turn = new Completion<bool>(WorkScheduler.For(timeProvider));
            _waiting.Enqueue(turn);
        }

        turn.CancelWith(cancellationToken);
        await turn.Task.ConfigureAwait(false);
    }

    /// <summary>Lets the next flow through.</summary>
    public void Leave()
    {
        lock (_sync)
        {
            while (_waiting.TryDequeue(out Completion<bool>? next))
            {
                if (next.TrySetResult(true))
                    return;
            }

            _isTaken = false;
        }
    }
}
