using Coordination.Internal;
using Coordination.Recipes.Leases;
using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Partitioning;

/// <summary>A member's ownership of a shard, until the work on the shard has ended or the lease is lost.</summary>
/// <remarks>
/// <b>Suspended</b>: the member owns the shard, proven until <see cref="ValidUntil"/>. <b>Lost</b>: the session is
/// gone, or a person has deleted the znode. After a <b>pause</b> of the process <see cref="IsHeld"/> tells at once.
/// </remarks>
public sealed class ShardLease : ILease, IGuardingLease
{
    private readonly GrantedPlace _grant;

    internal ShardLease(int shard, GrantedPlace grant)
    {
        Shard = shard;
        _grant = grant;
    }

    /// <summary>The number of the shard, from 0.</summary>
    public int Shard { get; }

    /// <summary>The zxid of the claim. Every later owner of the shard has a greater one.</summary>
    public long FencingToken => _grant.Contender.Stat.Czxid.Value;

    /// <inheritdoc />
    public long ValidUntil => IsGivenUp ? Timestamps.LongAgo : _grant.ValidUntil;

    /// <inheritdoc />
    public bool IsHeld => !IsGivenUp && _grant.IsHeld;

    /// <inheritdoc />
    public CancellationToken Lost => _grant.Lost;

    /// <summary>Whether the lease was disposed.</summary>
    internal bool IsGivenUp => Resignation.IsTold;

    internal Resignation Resignation { get; } = new();

    /// <inheritdoc cref="LossSignal.AlsoTell" />
    internal CancellationTokenRegistration AlsoTell(CancellationTokenSource source)
    {
        _grant.FollowNow();
        return _grant.AlsoTell(source);
    }

    internal Contender Contender => _grant.Contender;

    /// <summary>
    /// Gives the shard up before the work on it has ended: from the call on this member does not own it any more. The
    /// member that has the shard in its share claims it then; this one may do so once the work has returned, after
    /// <see cref="PartitionOptions.RetryDelay"/>. If the work returns without this call, the member keeps the shard
    /// until it is to move. Idempotent.
    /// </summary>
    public ValueTask DisposeAsync() => Resignation.Tell() ? _grant.ReleaseAsync() : default;

    void IGuardingLease.AddGuards(ICoordinationTransaction transaction) => _grant.AddGuards(transaction);
}
