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
    private readonly Action<Exception> _onUnobserved;
    private readonly Lock _sync = new();
    private readonly List<Wish> _open = [];
    private Wish _newest;
    private Wish _kept;
    private CancellationTokenSource? _wake;
    private Exception? _end;

    // Set while the cause of a refusal is sought among the open wishes.
    private bool _isOneByOne;

    /// <param name="scheduler">Continues the callers.</param>
    /// <param name="first">The data of the first wish.</param>
    /// <param name="onUnobserved">Gets the exception of a change if its caller no longer waits.</param>
    public PresenceWishes(IWorkScheduler scheduler, ReadOnlyMemory<byte> first, Action<Exception> onUnobserved)
    {
        _scheduler = scheduler;
        _onUnobserved = onUnobserved;
        _newest = _kept = new Wish(first.ToArray(), new Completion<bool>(scheduler));
        _open.Add(_newest);
    }

    /// <summary>Whether any wish was ever fulfilled.</summary>
    public bool IsBegun { get; private set; }

    public Wish Newest => Volatile.Read(ref _newest);

    /// <summary>The wish to write now.</summary>
    public Wish Next
    {
        get
        {
            lock (_sync)
                return _isOneByOne && _open is [var oldest, ..] ? oldest : _newest;
        }
    }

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

    /// <summary>Adds a wish that is made from the newest one.</summary>
    /// <returns>The wish, which has failed already if there are no more wishes. Null if another wish came first.
    /// </returns>
    public Wish? TryChange(Change change)
    {
        Wish seen = Newest;
        Wish wish = Make(change, seen, new Completion<bool>(_scheduler));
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
            _isOneByOne &= _open.Count > 0;
        }

        foreach (Wish one in done)
            one.Done.TrySetResult(true);
    }

    /// <summary>
    /// The ensemble refuses the data of a wish. The caller of that wish gets the refusal, and the wish before it counts
    /// again: one that is still open, or else the last one that was accepted. False if it is the accepted data that is
    /// refused: it has to be tried again.
    /// </summary>
    /// <remarks>
    /// A wish that was made from an open one has the data of both, and either may be the cause. Then no caller gets
    /// the refusal yet, <paramref name="isDropped"/> is false, and the open wishes are written one by one.
    /// </remarks>
    public bool TryRefuse(Wish wish, Exception why, out bool isDropped)
    {
        isDropped = false;
        int place;
        lock (_sync)
        {
            if (wish == _kept)
                return false;
            place = _open.IndexOf(wish);
            _isOneByOne = place > 0 && wish.MadeBy is not null;
            if (_isOneByOne)
                return true;
        }

        RemoveAt(place);
        isDropped = true;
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

    private static Wish Make(Change change, Wish from, Completion<bool> done)
    {
        (byte[] data, object subject) = change(from);
        return new Wish(data, done, subject, change);
    }

    /// <summary>
    /// Removes an open wish, and makes the later ones again without it. Only the loop removes wishes, so their places
    /// stay while the lock is free.
    /// </summary>
    private void RemoveAt(int place)
    {
        List<Wish> left;
        lock (_sync)
            left = _open[..place];
        while (true)
        {
            Wish last = left.LastOrDefault(_kept);
            Wish later;
            lock (_sync)
            {
                if (++place == _open.Count)
                {
                    _open.Clear();
                    _open.AddRange(left);
                    Volatile.Write(ref _newest, last);
                    return;
                }

                later = _open[place];
            }

            try
            {
                left.Add(later.MadeBy is { } change ? Make(change, last, later.Done) : later);
            }
            catch (Exception failed)
            {
                // The application's function must not end the loop.
                if (!later.Done.TrySetException(failed))
                    _onUnobserved(failed);
            }
        }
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

    /// <summary>Makes a wish from the one before it. It is called without a lock, as it may take long.</summary>
    public delegate (byte[] Data, object Subject) Change(Wish before);

    /// <summary>One wish.</summary>
    /// <param name="Data">All of the znode's data.</param>
    /// <param name="Done">Completed once the ensemble has this data, or that of a later wish.</param>
    /// <param name="Subject">What the data describes, for the code that asked for it; null if it has not said so.
    /// </param>
    /// <param name="MadeBy">Null if the data does not depend on the wish before.</param>
    public sealed record Wish(byte[] Data, Completion<bool> Done, object? Subject = null, Change? MadeBy = null)
    {
        /// <summary>The connections that broke while this data was written.</summary>
        public BrokenConnections Broken { get; } = new();
    }
}
