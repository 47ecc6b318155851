using Coordination.Recipes.Internal;
using Coordination.Work;

namespace Coordination.Recipes.KeptEphemerals;

/// <summary>
/// The data that a znode is to have, as asked for by one wish after the other. The newest wish counts. A wish is
/// fulfilled once the ensemble has its data, or that of a later one.
/// </summary>
internal sealed class PresenceWishes
{
    private readonly IWorkScheduler _scheduler;
    private readonly Lock _sync = new();
    private readonly List<Wish> _open = [];
    private Wish _newest;
    private Wish _kept;
    private CancellationTokenSource? _wake;
    private Exception? _end;

    public PresenceWishes(IWorkScheduler scheduler, ReadOnlyMemory<byte> first)
    {
        _scheduler = scheduler;
        _newest = _kept = new Wish(first.ToArray(), new Completion<bool>(scheduler));
        _open.Add(_newest);
    }

    /// <summary>Whether any wish was ever fulfilled.</summary>
    public bool IsBegun { get; private set; }

    public Wish Newest => Volatile.Read(ref _newest);

    /// <summary>Adds a wish, and wakes the loop that waits for one.</summary>
    /// <exception cref="Exception">There are no more wishes: the reason that <see cref="End"/> was given.</exception>
    public Wish Add(ReadOnlyMemory<byte> data, object? subject = null)
    {
        var wish = new Wish(data.ToArray(), new Completion<bool>(_scheduler), subject);
        lock (_sync)
        {
            if (_end is not null)
                throw _end;
            Append(wish);
        }

        return wish;
    }

    /// <summary>Adds a wish that was made from another one.</summary>
    /// <param name="seen">The wish that it was made from.</param>
    /// <param name="data">All of the znode's data.</param>
    /// <param name="subject">See <see cref="Wish.Subject"/>.</param>
    /// <returns>The wish, which has failed already if there are no more wishes. Null if <paramref name="seen"/> is not
    /// the newest wish any more.</returns>
    public Wish? TryReplace(Wish seen, ReadOnlyMemory<byte> data, object subject)
    {
        var wish = new Wish(data.ToArray(), new Completion<bool>(_scheduler), subject);
        Exception? end;
        lock (_sync)
        {
            if (_newest != seen)
                return null;
            end = _end;
            if (end is null)
                Append(wish);
        }

        if (end is not null)
            wish.Done.TrySetException(end);
        return wish;
    }

    /// <summary>Lets the next wish cancel a token; false if there is a newer wish than the one seen.</summary>
    public bool TryWake(Wish seen, CancellationTokenSource wake)
    {
        lock (_sync)
        {
            if (_newest != seen)
                return false;
            _wake = wake;
            return true;
        }
    }

    /// <summary>No wish cancels the token any more.</summary>
    public void StopWaking()
    {
        lock (_sync)
            _wake = null;
    }

    /// <summary>The ensemble has the data of a wish. That fulfils the earlier wishes, too.</summary>
    public void Fulfil(Wish wish)
    {
        Wish[] done;
        lock (_sync)
        {
            _kept = wish;
            IsBegun = true;
            done = TakeUpTo(wish);
        }

        foreach (Wish one in done)
            one.Done.TrySetResult(true);
    }

    /// <summary>
    /// The ensemble refuses the data of a wish. The caller of that wish gets the refusal, and the wish before it counts
    /// again: one that is still open, or else the last one that was accepted. False if it is the accepted data that is
    /// refused: it has to be tried again.
    /// </summary>
    public bool TryRefuse(Wish wish, Exception why)
    {
        lock (_sync)
        {
            if (wish == _kept)
                return false;
            int place = _open.IndexOf(wish);
            if (wish == _newest)
                Volatile.Write(ref _newest, place > 0 ? _open[place - 1] : _kept);
            _open.Remove(wish);
        }

        wish.Done.TrySetException(why);
        return true;
    }

    /// <summary>No wish will be fulfilled any more.</summary>
    public void End(Exception why)
    {
        Wish[] open;
        lock (_sync)
        {
            _end = why;
            open = [.. _open];
            _open.Clear();
        }

        foreach (Wish wish in open)
            wish.Done.TrySetException(why);
    }

    private void Append(Wish wish)
    {
        Volatile.Write(ref _newest, wish);
        _open.Add(wish);
        _wake?.Cancel();
    }

    private Wish[] TakeUpTo(Wish wish)
    {
        int count = _open.IndexOf(wish) + 1;
        Wish[] taken = [.. _open.Take(count)];
        _open.RemoveRange(0, count);
        return taken;
    }

    /// <summary>One wish.</summary>
    /// <param name="Data">All of the znode's data.</param>
    /// <param name="Done">Completed once the ensemble has this data, or that of a later wish.</param>
    /// <param name="Subject">What the data describes, for the code that asked for it; null if it has not said so.
    /// </param>
    public sealed record Wish(byte[] Data, Completion<bool> Done, object? Subject = null)
    {
        /// <summary>The connections that broke while this data was written.</summary>
        public BrokenConnections Broken { get; } = new();
    }
}
