using Coordination.Diagnostics;
using Coordination.Raft.Members;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Takes the calls that change members, from the start of a replica on. Any thread may use it.</summary>
/// <param name="options">The replica's options.</param>
/// <param name="isApplicant">Whether the replica has found a cluster that has not added it yet.</param>
/// <param name="logger">Gets a warning if a call takes long.</param>
internal sealed partial class MemberCalls(RaftReplicaOptions options, Func<bool> isApplicant, ILogger logger)
{
    private readonly Lock _gate = new();
    private volatile MemberChanges? _changes;
    private volatile Exception? _end;

    /// <summary>Notes that the replica is a member.</summary>
    public void Begin(MemberChanges changes)
    {
        lock (_gate)
            _changes = _end is null ? changes : null;
    }

    /// <inheritdoc cref="MemberChanges.End" />
    public void End(Exception reason, bool isRemoved)
    {
        lock (_gate)
            _end = reason;
        _changes?.End(reason, isRemoved);
    }

    /// <summary>
    /// Adds, changes or removes a member. Returns when this is done: see <see cref="Membership.With"/>.
    /// </summary>
    public async ValueTask ChangeAsync(Member wanted, CancellationToken cancellationToken)
    {
        if (options.Peers.Count == 0)
        {
            throw new InvalidOperationException(
                "This replica has no cluster. To let others join it, start it with Peers that name its own address.");
        }

        if (options.FixedPeers)
            throw new InvalidOperationException("This replica has FixedPeers, so it changes no member.");
        using LongWait waiting = new LongWaits(options.TimeProvider).Begin(() => Warn(wanted, LongWaits.Patience));
        while (_changes is null)
        {
            if (_end is { } end)
                throw end;
            if (isApplicant())
                throw new InvalidOperationException("This replica waits to be added. Make the call on a member.");
            await options.TimeProvider.DelayAsync(options.Tick, cancellationToken).ConfigureAwait(false);
        }

        await _changes.WantAsync(wanted, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Logs the obstacle of a change. Without one, it logs what may stand in the way.</summary>
    public void Warn(Member wanted, TimeSpan waited, string? obstacle = null) =>
        Log.ChangeWaits(logger, wanted.Id, Math.Round(waited.TotalSeconds, 1), obstacle ?? ObstacleOf(wanted));

    private string ObstacleOf(Member wanted) => (_changes, wanted.Roles) switch
    {
        (null, _) => "The cluster of this replica is not founded yet.",
        (_, MemberRoles.Leaving) =>
            "Too few of the other members are connected and have caught up, or the leader has FixedPeers.",
        ({ } changes, _) when changes.FindDelay(wanted) is { } delay => delay,
        _ => "The member must run and be reachable, and most members must be connected to a leader without FixedPeers.",
    };
}
