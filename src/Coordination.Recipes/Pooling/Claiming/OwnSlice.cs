using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Leases;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Records;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>
/// One slice of this process, from the claim to the end. It is proven as long as its session is. A slice that is kept
/// beyond its session is proven by each write of its znode, for the time that it is kept.
/// </summary>
/// <param name="client">The client.</param>
/// <param name="path">The znode.</param>
/// <param name="keeper">The name under which this process keeps the slice; null if it ends with its session.</param>
/// <param name="logger">The log.</param>
internal sealed class OwnSlice(ICoordinationClient client, ZPath path, string? keeper, ILogger logger)
{
    private readonly Lock _sync = new();
    private readonly CancellationTokenSource? _keeping = keeper is null ? null : new CancellationTokenSource();
    private Completion<SliceEntry?>? _answer;
    private Zxid _askedAfter;
    private SliceEntry? _entry;
    private ICoordinationSession? _session;
    private LossSignal? _loss;
    private CancellationTokenSource? _leaving;
    private CancellationTokenSource? _following;
    private long _keptUntil;
    private bool _isInDoubt;
    private volatile bool _isLost;
    private volatile bool _isGivenUp;

    public ZPath Path => path;

    public string? Keeper => keeper;

    /// <summary>Lets one change of the slice's size through at a time.</summary>
    public AsyncLock Changes { get; } = new(client.TimeProvider);

    /// <summary>The newest state of the slice that is known; null before it was granted.</summary>
    public SliceEntry? Entry => Volatile.Read(ref _entry);

    /// <summary>The slice as it was granted; null before.</summary>
    public SliceEntry? Granted { get; private set; }

    /// <summary>Why the last write that was to keep the slice has failed; null if it has not.</summary>
    public string? NotWrittenBecause { get; set; }

    /// <summary>Whether the znode was created.</summary>
    public bool IsWritten { get; set; }

    /// <summary>The session that the slice ends with; null if it is kept.</summary>
    public ICoordinationSession? Session => _session;

    /// <summary>Whether the slice was granted to another process, or to this one earlier.</summary>
    public bool IsTakenOver { get; init; }

    /// <summary>Whether the znode is to stay if the pool is disposed now.</summary>
    public bool OutlivesPool => keeper is not null && (IsHeld || (IsTakenOver && !IsOver));

    /// <summary>Whether the znode stays for a successor, although this process has lost the slice.</summary>
    public bool IsLeftBehind { get; set; }

    /// <summary>Whether the slice was lost or given back.</summary>
    public bool IsOver => _isLost || _isGivenUp;

    public bool IsHeld => Entry is not null && !IsOver
        && (_session?.IsValid ?? client.TimeProvider.GetTimestamp() < Volatile.Read(ref _keptUntil));

    public long ValidUntil => IsOver
        ? Timestamps.LongAgo : _session?.ValidUntil ?? Volatile.Read(ref _keptUntil);

    /// <summary>For how long the slice is still kept; none if the time is over.</summary>
    public TimeSpan KeptFor => client.TimeProvider.GetElapsedTime(
        client.TimeProvider.GetTimestamp(), Volatile.Read(ref _keptUntil));

    /// <summary>Cancelled when the slice need not be kept any longer.</summary>
    public CancellationToken KeepingEnded => _keeping?.Token ?? default;

    public CancellationToken Lost => Signal().Token;

    /// <summary>Whether an allocator is to answer.</summary>
    public bool IsAsked => Volatile.Read(ref _answer) is { IsDecided: false };

    /// <summary>
    /// Whether events were missed before it was known that the slice is granted. Its end may be one of them.
    /// </summary>
    public bool IsInDoubt
    {
        get
        {
            lock (_sync)
                return _isInDoubt;
        }
    }

    /// <summary>
    /// Events may have been missed. Returns whether the znode is to be read now. Before the slice is known to be
    /// granted, a znode that is missing tells nothing.
    /// </summary>
    public bool Distrust()
    {
        lock (_sync)
        {
            _isInDoubt |= _entry is null;
            return IsAsked || (_entry is not null && !IsOver);
        }
    }

    /// <summary>The slice was granted.</summary>
    /// <param name="entry">The slice.</param>
    /// <param name="session">The session that it ends with; null if it is kept.</param>
    public void Begin(SliceEntry entry, ICoordinationSession? session)
    {
        _session = session;
        Granted = entry;
        IsWritten = true;
        Take(entry);
    }

    /// <summary>The znode was written or read. An earlier state than the known one changes nothing.</summary>
    public void Take(SliceEntry entry)
    {
        lock (_sync)
        {
            if (_entry is null || entry.ChangedAt >= _entry.ChangedAt)
                Volatile.Write(ref _entry, entry);
        }
    }

    /// <summary>The znode was written at a time, so the slice is kept for longer.</summary>
    /// <param name="sentAt">A timestamp before the write.</param>
    /// <param name="keepFor">How long it is kept after a write.</param>
    public void KeepFrom(long sentAt, TimeSpan keepFor) => Volatile.Write(
        ref _keptUntil, sentAt + (long)(keepFor.TotalSeconds * client.TimeProvider.TimestampFrequency));

    /// <summary>Returns the answer of an allocator when it comes; null if the znode is gone.</summary>
    /// <param name="before">The last change of the znode before the question; none if the question creates it.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public Completion<SliceEntry?> Ask(Zxid before, CancellationToken cancellationToken)
    {
        var answer = new Completion<SliceEntry?>(WorkScheduler.For(client.TimeProvider));
        answer.CancelWith(cancellationToken);
        lock (_sync)
        {
            _askedAfter = before;
            Volatile.Write(ref _answer, answer);
        }

        return answer;
    }

    /// <summary>Whether the data of the znode still gives the slice, or its claim, to this process.</summary>
    public bool IsOwn(SliceRecord record) =>
        record.Keeper == keeper && (Granted is not { } granted || record.Host == granted.Record.Host);

    /// <summary>The znode was read.</summary>
    public void OnRead(SliceEntry entry)
    {
        lock (_sync)
        {
            if (entry.Record.Ask is null && entry.ChangedAt > _askedAfter)
                _answer?.TrySetResult(entry);
        }
    }

    /// <summary>The answer of an allocator cannot be read. False if none is awaited.</summary>
    public bool TryFail(Exception why)
    {
        lock (_sync)
            return _answer?.TrySetException(why) == true;
    }

    /// <summary>The znode was deleted or left behind, or the host has gone.</summary>
    public void Lose()
    {
        LossSignal? loss;
        lock (_sync)
        {
            (_isLost, loss) = (true, _loss);
            _answer?.TrySetResult(null);
        }

        loss?.Declare();
        _keeping?.Cancel();
        _following?.Cancel();
    }

    /// <summary>The slice is given back: a later loss is not reported.</summary>
    public void GiveUp()
    {
        lock (_sync)
        {
            _isGivenUp = true;
            _loss?.Stop();
        }

        _keeping?.Cancel();
        _following?.Cancel();
    }

    /// <summary>The token that is cancelled when the host is to be emptied.</summary>
    /// <param name="follow">
    /// Follows the host. It is called for the first token alone. Its own token is cancelled when the slice is over.
    /// </param>
    public CancellationToken LeaveRequested(Action<CancellationToken> follow)
    {
        CancellationTokenSource leaving;
        CancellationTokenSource? following = null;
        lock (_sync)
        {
            if (_leaving is null && !IsOver)
                _following = following = new CancellationTokenSource();
            leaving = _leaving ??= new CancellationTokenSource();
        }

        if (following is not null)
            follow(following.Token);
        return leaving.Token;
    }

    /// <summary>The host is to be emptied.</summary>
    public void RequestLeave()
    {
        if (Volatile.Read(ref _leaving) is { } leaving)
            Signal().Tell(leaving);
    }

    private LossSignal Signal()
    {
        lock (_sync)
        {
            if (_loss is not null)
                return _loss;
            _loss = _session is { } session
                ? new LossSignal(client, session, logger) : new LossSignal(client, logger);
            _loss.CatchUp(_isGivenUp, _isLost);
            return _loss;
        }
    }
}
