using Coordination.Internal;
using Coordination.Recipes.Leases;
using Coordination.Recipes.WaitingLine;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Barriers;

/// <summary>
/// The place of a party inside a <see cref="DoubleBarrier"/>, until the party leaves or loses it. It does not refer to
/// the <see cref="BarrierEntry"/>, so that a forgotten one is noticed.
/// </summary>
internal sealed class BarrierPlace : IZnodeFollower, IYoungLease, IForgettable
{
    private readonly ContenderLine _line;
    private readonly Contender _mine;
    private readonly LossSignal _loss;
    private readonly ILogger _logger;
    private volatile bool _hasLeft;
    private volatile bool _isLost;

    public BarrierPlace(ContenderLine line, Contender mine, ILogger logger)
    {
        _line = line;
        _mine = mine;
        _logger = logger;
        _loss = new LossSignal(line.Client, mine.Session, logger);
        line.YoungLeases.Add(this);
    }

    public long ValidUntil => _hasLeft || _isLost ? Timestamps.LongAgo : _mine.Session.ValidUntil;

    public bool IsHeld => !_hasLeft && !_isLost && _mine.Session.IsValid;

    public CancellationToken Lost
    {
        get
        {
            _line.YoungLeases.Hasten(this);
            return _loss.Token;
        }
    }

    int IYoungLease.Place { get; set; }

    bool IZnodeFollower.IsOver => _hasLeft;

    /// <summary>The party leaves; false if it has left before.</summary>
    public bool End()
    {
        if (_hasLeft)
            return false;
        _hasLeft = true;
        _loss.Stop();
        _line.YoungLeases.Remove(this);
        return true;
    }

    void IYoungLease.Follow() => _ = LeasedZnode.FollowAsync(_line.Client, _mine.Path, _mine.Session, this);

    ValueTask<bool> IZnodeFollower.LookAsync(Stat? znode)
    {
        if (znode?.Czxid == _mine.Stat.Czxid)
            return new ValueTask<bool>(true);
        _isLost = true;
        _loss.Declare();
        return new ValueTask<bool>(false);
    }

    void IForgettable.OnForgotten()
    {
        if (IsHeld)
            LeaseGuard.TellHeld(_logger, _mine.Path);
    }
}
