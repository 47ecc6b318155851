using Coordination.Internal;
using Coordination.Recipes.WaitingLine;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Leases;

/// <summary>
/// A place in line that was granted, until the last lease on it is disposed or it is lost. It is proven as long as its
/// session is. If it is held for longer than a moment, its znode is followed too. So a deletion by a person and a
/// request to give it back become known, even if no holder has asked for a token.
/// </summary>
internal sealed class GrantedPlace : IGuardingLease, IZnodeFollower, IYoungLease, IForgettable
{
    private readonly ContenderLine _line;
    private readonly ILogger _logger;
    private readonly Lock _sync = new();
    private LossSignal? _loss;
    private CancellationTokenSource? _revocation;
    private int _leaseCount = 1;
    private int _seenVersion;
    private volatile bool _isLost;
    private volatile bool _isGivenUp;

    public GrantedPlace(ContenderLine line, Contender contender, string id, ILogger logger)
    {
        _line = line;
        _logger = logger;
        Contender = contender;
        Id = id;
        _seenVersion = contender.Stat.Version;
        line.YoungLeases.Add(this);
    }

    public Contender Contender { get; }

    public string Id { get; }

    /// <summary>Whether a lock for writing was turned into one for reading, or may have been.</summary>
    public bool IsDowngraded { get; set; }

    /// <summary>
    /// Whether the place is given back if its lease is garbage-collected undisposed. Asking for
    /// <see cref="Lost"/> turns this off, as work may go on with that token alone.
    /// </summary>
    public bool IsGivenBackIfForgotten { get; set; }

    public TimeProvider Clock => _line.Client.TimeProvider;

    public bool IsHeld => !_isLost && !_isGivenUp && Contender.Session.IsValid;

    public long ValidUntil => _isLost ? Timestamps.LongAgo : Contender.Session.ValidUntil;

    public CancellationToken Lost
    {
        get
        {
            IsGivenBackIfForgotten = false;
            FollowNow();
            return Signal().Token;
        }
    }

    public CancellationToken RevocationRequested
    {
        get
        {
            FollowNow();
            return Revocation().Token;
        }
    }

    /// <summary>Follows the znode from now on, because a holder has asked for a token that depends on it.</summary>
    public void FollowNow() => _line.YoungLeases.Hasten(this);

    /// <inheritdoc cref="LossSignal.AlsoTell" />
    public CancellationTokenRegistration AlsoTell(CancellationTokenSource source) => Signal().AlsoTell(source);

    /// <summary>Counts one more lease. False if the place is no longer held.</summary>
    public bool TryShare()
    {
        lock (_sync)
        {
            if (!IsHeld)
                return false;
            _leaseCount++;
            return true;
        }
    }

    /// <summary>Declares the place lost, although the session stands.</summary>
    public void Lose()
    {
        LossSignal? loss;
        lock (_sync)
            (_isLost, loss) = (true, _loss);
        loss?.Declare();
    }

    /// <summary>Declares that the place is about to be given back or handed on. A later loss is not reported.</summary>
    public void GiveUp()
    {
        lock (_sync)
        {
            _isGivenUp = true;
            _loss?.Stop();
        }

        _line.YoungLeases.Remove(this);
    }

    /// <summary>Counts one lease fewer. After the last one it leaves the line.</summary>
    /// <exception cref="RequestRejectedException">The server refuses to delete the znode. The deletion is tried again
    /// for as long as the session stands.</exception>
    public ValueTask ReleaseAsync()
    {
        lock (_sync)
        {
            if (--_leaseCount > 0)
                return default;
            GiveUp();
        }

        return _line.LeaveAsync(Contender);
    }

    public void AddGuards(ICoordinationTransaction transaction)
    {
        if (Companion is { } companion && transaction is ILateChecks late)
            companion.AddGuard(late);
        else
            transaction.Check(Contender.Path);
    }

    void IForgettable.OnForgotten()
    {
        if (!IsHeld)
            return;
        if (IsGivenBackIfForgotten)
            _ = GiveBackAsync();
        else
            LeaseGuard.TellHeld(_logger, Contender.Path);
    }

    private async Task GiveBackAsync()
    {
        try
        {
            await ReleaseAsync().ConfigureAwait(false);
            LeaseGuard.TellGivenBack(_logger, Contender.Path);
        }
        catch (RequestRejectedException)
        {
            // The deletion is tried again for as long as the session stands.
            LeaseGuard.TellHeld(_logger, Contender.Path);
        }
    }

    private GrantedCompanion? Companion =>
        Contender.Companion is { } path ? new GrantedCompanion(_line.Client, path, this) : null;

    private LossSignal Signal()
    {
        lock (_sync)
        {
            if (_loss is not null)
                return _loss;
            _loss = new LossSignal(_line.Client, Contender.Session, _logger);
            _loss.CatchUp(_isGivenUp, _isLost);
            return _loss;
        }
    }

    private CancellationTokenSource Revocation()
    {
        lock (_sync)
            return _revocation ??= new CancellationTokenSource();
    }

    int IYoungLease.Place { get; set; }

    void IYoungLease.Follow()
    {
        _ = LeasedZnode.FollowAsync(_line.Client, Contender.Path, Contender.Session, this);
        Companion?.Follow();
    }

    bool IZnodeFollower.IsOver => _isGivenUp;

    ValueTask<bool> IZnodeFollower.LookAsync(Stat? znode)
    {
        // A znode that a person created under the same name is another one.
        if (znode is not { } stat || stat.Czxid != Contender.Stat.Czxid)
        {
            Lose();
            return new ValueTask<bool>(false);
        }

        return stat.Version == _seenVersion ? new ValueTask<bool>(true) : ReadWishAsync(stat);
    }

    // Another client has written the znode: it may ask for the lock.
    private async ValueTask<bool> ReadWishAsync(Stat stat)
    {
        try
        {
            ZNode? znode = await _line.Client.TryGetAsync(Contender.Path).ConfigureAwait(false);
            if (znode is { } written && ContenderData.IsRevoked(written.Data.Span))
                Signal().Tell(Revocation());
        }
        catch (RequestRejectedException refused) when (!PassingRefusal.IsOfRead(refused, stat.DataLength))
        {
            // Data that this client cannot read asks for nothing.
        }

        // After a refusal that passes, the next look finds this version again.
        _seenVersion = stat.Version;
        return true;
    }
}
