using System.Threading.Channels;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Choosing;
using Coordination.Recipes.Pooling.Records;
using Coordination.Recipes.WaitingLine;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>
/// Answers claims. One loop follows the pool, decides everything that is open (<see cref="AllotmentRound"/>), and
/// writes the answers by one transaction; what comes meanwhile is decided next. It serves the callers of this process.
/// While this process is the elected allocator, it also serves the claims that stand in the tree. Another desk may do
/// the same at the same time: of two transactions about the same host or tenant the later one is refused.
/// </summary>
internal sealed partial class PoolDesk : IThreadPoolWorkItem, IAsyncDisposable
{
    // Wakes the loop for what no event tells: slices whose time is over, and a desk that is no longer needed.
    private static readonly TimeSpan Beat = TimeSpan.FromSeconds(1);

    // Following costs an event for each change of the pool, so it ends some time after the last claim.
    private static readonly TimeSpan MostIdle = TimeSpan.FromSeconds(60);

    private readonly ICoordinationClient _client;
    private readonly PoolPaths _paths;
    private readonly ILogger _logger;
    private readonly IWorkScheduler _scheduler;
    private readonly KeptReaper _reaper;
    private readonly Channel<bool> _wake = WorkChannel.Create<bool>(1, whenFull: BoundedChannelFullMode.DropWrite);
    private readonly CancellationTokenSource _stop = new();

    // Guarded by the lock.
    private readonly Lock _sync = new();
    private readonly List<DirectClaim> _incoming = [];
    private readonly List<PoolLook> _looks = [];
    private Task _loop = Task.CompletedTask;
    private bool _isRunning;
    private bool _isClosed;
    private long _askedAt;
    private Completion<bool>? _term;

    // Used by the loop alone.
    private readonly OpenClaims _claims;
    private readonly RefusedWrites _refusals;
    private readonly RoundWriter _writer;
    private RoomReservation _reservation;

    private volatile bool _leads;
    private volatile bool _rests = true;

    /// <param name="client">The client.</param>
    /// <param name="paths">The znodes of the pool.</param>
    /// <param name="release">Gives a slice back that nobody waits for any more.</param>
    /// <param name="logger">The log.</param>
    public PoolDesk(ICoordinationClient client, PoolPaths paths, Action<ZPath> release, ILogger logger)
    {
        _client = client;
        _paths = paths;
        _claims = new OpenClaims(client, release);
        _refusals = new RefusedWrites(client, _claims, logger);
        _writer = new RoundWriter(client, paths, _claims, _refusals, _stop.Token);
        _logger = logger;
        _scheduler = WorkScheduler.For(client.TimeProvider);
        _reaper = new KeptReaper(client);
        _reservation = new RoomReservation(client.TimeProvider);
    }

    /// <summary>Answers a claim.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled. Nothing is left behind.</exception>
    /// <exception cref="ObjectDisposedException">The pool or its client was disposed.</exception>
    /// <exception cref="RequestRejectedException">The client may not read or write the pool.</exception>
    public async ValueTask<DirectAnswer> AskAsync(DirectClaim claim, CancellationToken cancellationToken)
    {
        DirectAnswer answer = await AskOnceAsync(claim, cancellationToken).ConfigureAwait(false);
        if (!claim.IsEndedBy(answer.Refusal))
            return answer;

        // The caller may know more than the book does: of the room that it has just given back, for example.
        Zxid now = await RepeatedCall.UntilAnsweredAsync(
            _client, token => _client.SyncAsync(_paths.Root, options: null, token), PassingRefusal.Is,
            cancellationToken).ConfigureAwait(false);
        return await AskOnceAsync(claim.After(now), cancellationToken).ConfigureAwait(false);
    }

    private async ValueTask<DirectAnswer> AskOnceAsync(DirectClaim claim, CancellationToken cancellationToken)
    {
        claim.Answer.CancelWith(cancellationToken);
        _rests = false;
        Begin(() =>
        {
            _incoming.Add(claim);
            _askedAt = _client.TimeProvider.GetTimestamp();
        });
        return await claim.Answer.Task.ConfigureAwait(false);
    }

    /// <summary>Returns when a look at the pool has succeeded.</summary>
    public async ValueTask LookAsync(Func<PoolBook, Zxid, bool> tryLook, CancellationToken cancellationToken)
    {
        var look = new PoolLook(tryLook, _scheduler);
        look.Done.CancelWith(cancellationToken);
        Begin(() => _looks.Add(look));
        await look.Done.Task.ConfigureAwait(false);
    }

    /// <summary>
    /// Answers the claims of all processes. Returns when this process cannot read or write the pool: then another one
    /// has to be the allocator.
    /// </summary>
    /// <exception cref="OperationCanceledException">This process is the allocator no longer.</exception>
    public async ValueTask LeadAsync(CancellationToken cancellationToken)
    {
        var term = new Completion<bool>(_scheduler);
        term.CancelWith(cancellationToken);
        lock (_sync)
        {
            _term = term;
            _leads = true;
            if (!_isClosed)
                Start();
        }

        Wake();
        try
        {
            await term.Task.ConfigureAwait(false);
        }
        finally
        {
            _leads = false;
        }
    }

    /// <summary>Whether this process is the allocator.</summary>
    public bool IsAllocator => _leads;

    /// <summary>The claims of this process go through an allocator. It need not follow the pool itself.</summary>
    public void Rest() => _rests = true;

    public async ValueTask DisposeAsync()
    {
        Task loop;
        lock (_sync)
        {
            _isClosed = true;
            loop = _loop;
        }

        _stop.Cancel();
        await loop.ConfigureAwait(false);
        await _reaper.Ended.ConfigureAwait(false);
    }

    void IThreadPoolWorkItem.Execute() => _wake.Writer.TryWrite(true);

    private void Wake() => _scheduler.Post(this);

    private void Begin(Action add)
    {
        lock (_sync)
        {
            ObjectDisposedException.ThrowIf(_isClosed, typeof(ResourcePool));
            add();
            Start();
        }

        Wake();
    }

    // Called under the lock.
    private void Start()
    {
        if (_isRunning)
            return;
        _isRunning = true;
        _loop = RunAsync(_loop);
    }

    private async Task RunAsync(Task before)
    {
        // The caller has the lock, and may have much else to do.
        await new LaterTurn(_scheduler);
        await before.ConfigureAwait(false);
        ITimer beat = _client.TimeProvider.CreateOwnTimer(
            // Not null: it is the state handed over.
            static state => ((PoolDesk)state!).Wake(), this, Beat, Beat);
        await using (beat.ConfigureAwait(false))
        {
            var retry = new RetryPause(_client);
            bool goesOn;
            do
                goesOn = await TryFollowAsync(retry).ConfigureAwait(false);
            while (goesOn);
        }
    }

    private async ValueTask<bool> TryFollowAsync(RetryPause retry)
    {
        try
        {
            return await FollowAsync(retry).ConfigureAwait(false);
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
        {
            lock (_sync)
                (_isClosed, _isRunning) = (true, false);
            Fail(new ObjectDisposedException(nameof(ResourcePool)));
            return false;
        }
        catch (Exception passing) when (passing is OutcomeUnknownException or SessionExpiredException
            || (passing is RequestRejectedException refused && PassingRefusal.Is(refused)))
        {
            await PassingRefusal.PassAsync(_client, _stop.Token).ConfigureAwait(false);
            return true;
        }
        catch (Exception failure)
        {
            // A right may be granted, and a process with the later version may leave, while it goes on. Whatever else
            // it is, the claims of all processes must not wait for ever.
            TimeSpan pause = retry.Next();

            // The message about a later version says all. A stack trace would add nothing.
            Exception? trace = failure is InvalidDataException ? null : LoggedReason.TraceOf(failure);
            // The log may be slow, and the callers and the next allocator must not wait for it.
            Fail(failure);
            lock (_sync)
                _term?.TrySetResult(true);
            Log.NotFollowing(_logger, trace, _paths.Root, pause.TotalMilliseconds, LoggedReason.Of(failure));
            await PauseAsync(pause).ConfigureAwait(false);
            return true;
        }
    }

    // A cancellation is found by the next attempt.
    private async ValueTask PauseAsync(TimeSpan pause)
    {
        try
        {
            await _client.TimeProvider.DelayAsync(pause, _stop.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
        }
    }

    /// <summary>Follows the pool. False if nobody needs it any more; true if the pool has to be read again.</summary>
    private async ValueTask<bool> FollowAsync(RetryPause retry)
    {
        _reservation = new RoomReservation(_client.TimeProvider);
        var book = new PoolBook(_paths);
        var follower = new PoolFollower(_client, book, Wake, _stop.Token);
        await using (follower.ConfigureAwait(false))
        {
            while (await follower.CatchUpAsync().ConfigureAwait(false))
            {
                if (follower.IsComplete && await DecideAsync(book, follower).ConfigureAwait(false))
                {
                    retry.Reset();
                    continue; // There may be more to decide.
                }

                if (!IsNeeded())
                    return false;
                await _wake.Reader.WaitToReadAsync(_stop.Token).ConfigureAwait(false);
                _wake.Reader.TryRead(out _);
            }
        }

        return true;
    }

    private bool IsNeeded()
    {
        lock (_sync)
        {
            bool isIdle = _rests || _client.TimeProvider.GetElapsedTime(_askedAt) > MostIdle;
            _isRunning = _leads || !isIdle || _incoming.Count > 0 || _looks.Count > 0 || _claims.Count > 0;
            return _isRunning;
        }
    }

    /// <summary>Decides what is open, and writes the answers. False if there was nothing to write.</summary>
    private async ValueTask<bool> DecideAsync(PoolBook book, PoolFollower follower)
    {
        TakeIncoming(book, follower.Settled);
        if (_leads || _claims.Count > 0)
            await _reaper.ReapAsync(book, follower, _stop.Token).ConfigureAwait(false);
        _claims.Update(book);
        _refusals.Retry(book);
        book.HasFreed |= _reservation.Advance();
        bool keepsRoom = _leads && !book.HasFreed; // Only the allocator knows which claim comes first.
        List<Wish> wishes = Wishes(book, follower.Settled);
        var round = new AllotmentRound(book, follower.Settled)
        {
            MayReserve = _reservation.IsOpen,
            Reserved = keepsRoom ? _reservation.Kept : null,
        };
        round.Decide(wishes);
        _reservation.Keep(round.Reserved);
        book.HasFreed |= round.IsCutShort;
        bool hasWritten = round.Written.Count > 0;
        if (hasWritten && !await _writer.WriteAsync(book, follower, round).ConfigureAwait(false))
            return true; // What was refused may have room, now that the others got none.
        foreach (Allotment refused in round.Allotments.Where(static one => one.After is null))
            Refuse(refused);
        return hasWritten;
    }

    private void TakeIncoming(PoolBook book, Zxid settled)
    {
        lock (_sync)
        {
            foreach (DirectClaim claim in _incoming)
                _claims.Add(claim);
            _incoming.Clear();
            _looks.RemoveAll(look => look.Look(book, settled));
        }
    }

    private List<Wish> Wishes(PoolBook book, Zxid settled)
    {
        List<Wish> wishes = _claims.ToWishes(book, settled, _leads);
        if (!_leads)
            return wishes;
        bool hasFreed = book.HasFreed;
        book.HasFreed = false;

        // A question that gets no answer is soon asked directly. A claim that waits is not, so it needs an answer.
        wishes.AddRange(book.Asks
            .Where(ask => !ask.IsBarred && (hasFreed || !ask.IsTried)
                && (ask.Record.Ask?.Now != true || book.FindTenant(ask.Record.Tenant) is not { IsBarred: true }))
            .Select(static ask => new Wish(ask, IsDirect: false)));
        return wishes;
    }

    private void Refuse(Allotment refused)
    {
        if (refused.Refusal == ClaimRefusal.Conflict)
            _claims.Miss(refused.Wish.Path, isOvertaken: false);
        else
            _claims.Refuse(refused.Wish.Path, refused.Refusal);
    }

    private void Fail(Exception why)
    {
        lock (_sync)
        {
            foreach (DirectClaim claim in _incoming)
                claim.Answer.TrySetException(why);
            foreach (PoolLook look in _looks)
                look.Done.TrySetException(why);
            _incoming.Clear();
            _looks.Clear();
        }

        _claims.Fail(why);
    }
}
