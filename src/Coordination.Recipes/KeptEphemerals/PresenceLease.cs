using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Leases;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.KeptEphemerals;

/// <summary>The lease on a znode that is kept: held while the session stands and nobody deletes the znode.</summary>
internal sealed class PresenceLease : ILease, IGuardingLease
{
    // No znode has this version, so a check of it refuses the transaction.
    private const int NoVersion = int.MinValue;

    private static readonly ReadOptions Newest = new() { Consistency = ReadConsistency.Linearizable };

    private readonly PresentZnode _znode;
    private readonly ICoordinationClient _client;
    private readonly ICoordinationSession _session;
    private readonly LossSignal _loss;
    private volatile bool _isOver;

    public PresenceLease(
        PresentZnode znode, ICoordinationClient client, ICoordinationSession session, Zxid created, ILogger logger)
    {
        _znode = znode;
        _client = client;
        _session = session;
        Created = created;
        _loss = new LossSignal(client, session, logger);
    }

    public Zxid Created { get; }

    public ICoordinationSession Session => _session;

    public long FencingToken => Created.Value;

    public long ValidUntil => _isOver ? Timestamps.LongAgo : _session.ValidUntil;

    public bool IsHeld => !_isOver && _session.IsValid;

    public CancellationToken Lost => _loss.Token;

    /// <summary>The znode was deleted, or belongs to another process.</summary>
    public void Lose()
    {
        _isOver = true;
        _loss.Declare();
    }

    /// <summary>The holder gives the lease up: nobody is told of a loss.</summary>
    public void Stop()
    {
        _isOver = true;
        _loss.Stop();
    }

    /// <inheritdoc cref="LossSignal.Tell" />
    public void Tell(CancellationTokenSource source) => _loss.Tell(source);

    public ValueTask DisposeAsync() => _znode.DisposeAsync();

    /// <summary>
    /// The znode of a later incarnation has the same name, and no server can check which session made a znode. So the
    /// client looks at the znode when the transaction is committed, and the server checks that it still has the version
    /// seen. The client sends the transaction in the znode's session or not at all, so only a deletion can come between
    /// the two. A later incarnation that deletes the znode begins with a greater version: see <see cref="OwnZnode"/>.
    /// </summary>
    void IGuardingLease.AddGuards(ICoordinationTransaction transaction)
    {
        if (transaction is ILateChecks late && !PlantedBugs.IsOn(PlantedRecipeBugs.GuardsByName))
            late.Check(_znode.Path, FindAsync);
        else
            transaction.Check(_znode.Path, _isOver ? NoVersion : -1);
    }

    private async ValueTask<LateVersion> FindAsync(CancellationToken cancellationToken)
    {
        var none = new LateVersion(NoVersion, Within: null);
        if (_isOver)
            return none;
        Stat? found = await _client.ExistsAsync(_znode.Path, Newest, cancellationToken).ConfigureAwait(false);
        return found is { } stat && stat.Czxid == Created && _client.Session.Id == _session.Id
            ? new LateVersion(stat.Version, _session.Id) : none;
    }
}
