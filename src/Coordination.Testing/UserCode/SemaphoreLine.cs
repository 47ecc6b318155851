using Coordination.Work;

namespace Coordination.Testing.UserCode;

/// <summary>A semaphore of one run, and the code that waits for it, in its order.</summary>
internal sealed class SemaphoreLine(SemaphoreSlim semaphore)
{
    private readonly Queue<(UserProcess Process, Completion<bool> Turn)> _waiting = new();

    public int CurrentCount => semaphore.CurrentCount;

    public async Task<bool> WaitAsync(UserProcess process, TimeSpan timeout, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Serve(); // Code that is not rewritten may have released it.
        if (semaphore.Wait(0, CancellationToken.None))
            return true;
        if (timeout == TimeSpan.Zero)
            return false;

        var turn = new Completion<bool>(process.Clock);
        _waiting.Enqueue((process, turn));
        using ITimer limit = process.Clock.CreateTimer(
            static turn => ((Completion<bool>)turn!).TrySetResult(false), // Not null: it is the state passed in.
            turn, timeout, Timeout.InfiniteTimeSpan);
        turn.CancelWith(cancellationToken);
        return await turn.Task.ConfigureAwait(false);
    }

    /// <summary>Lets code enter, first the code that waits. Returns the count before.</summary>
    public int Release(int releaseCount)
    {
        int before = semaphore.Release(releaseCount);
        Serve();
        return before;
    }

    // As long as the semaphore has room. Code that has given up or crashed takes none.
    private void Serve()
    {
        while (_waiting.TryPeek(out (UserProcess Process, Completion<bool> Turn) next))
        {
            if (!next.Turn.IsDecided && !next.Process.IsCrashed)
            {
                if (!semaphore.Wait(0))
                    return;
                next.Turn.TrySetResult(true);
            }

            _waiting.Dequeue();
        }
    }
}
