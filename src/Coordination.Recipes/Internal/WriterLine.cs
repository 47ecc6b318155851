using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Internal;

/// <summary>
/// Lets slow writers through beside fast ones. A write by version succeeds only if nobody else has written since the
/// read, so the writer that is farthest from the server could lose for ever. After a few losses a writer stands in
/// line, in a container below the znode that all write. The others see it there, and stand behind it before they write
/// again.
/// </summary>
/// <remarks>
/// It is a courtesy, not a lock: versions keep the writes apart. Nobody waits longer than
/// <see cref="WriterRule.Patience"/> while the first in line does not move. Nothing is asked while the znode has no
/// children, as its stat tells that.
/// </remarks>
internal sealed class WriterLine
{
    /// <summary>The container's name; recipes that list the znode's children skip it.</summary>
    public const string Name = "_writers";

    private readonly ICoordinationClient _client;
    private readonly ZPath _path;
    private readonly ContenderLine _line;
    private volatile bool _hasChildren;
    private long _impatientSince;

    public WriterLine(ICoordinationClient client, ZPath path)
    {
        _client = client;
        _path = path;
        _line = new ContenderLine(client, path / Name);
    }

    /// <summary>Reads the znode, and whether somebody stands in line.</summary>
    public async ValueTask<(ZNode? Znode, bool IsAnybodyInLine)> ReadAsync(CancellationToken cancellationToken)
    {
        // Both at once if there were children before: a second round trip would make the write late.
        Task<bool>? early = _hasChildren ? IsAnybodyInLineAsync(cancellationToken) : null;
        Task<ZNode?> reading = _client.TryGetAsync(_path, options: null, cancellationToken).AsTask();
        if (early is not null)
            await Task.WhenAll(early, reading).ConfigureAwait(false);
        ZNode? znode = await reading.ConfigureAwait(false);
        _hasChildren = znode is { Stat.NumChildren: > 0 };
        return (znode, _hasChildren && await (early ?? IsAnybodyInLineAsync(cancellationToken)).ConfigureAwait(false));
    }

    /// <summary>Whether somebody stands in line, for a caller that has read the znode by itself.</summary>
    /// <param name="znode">The znode's stat.</param>
    /// <param name="cancellationToken">Ends the looking.</param>
    public async ValueTask<bool> IsAnybodyThereAsync(Stat znode, CancellationToken cancellationToken) =>
        znode.NumChildren > 0 && await IsAnybodyInLineAsync(cancellationToken).ConfigureAwait(false);

    /// <summary>Waits for the turn, or until the first in line has not moved for too long.</summary>
    /// <returns>The place, which is null after a refusal, and <see cref="WriterRule.StuckCount"/>.</returns>
    public async ValueTask<(Contender? Place, int StuckCount)> StandAsync(CancellationToken cancellationToken)
    {
        var rule = new WriterRule(_line);
        try
        {
            Contender? place = await new TurnWaiter(_line, rule).AcquireAsync(
                () => ContenderNames.Curator(_client, WriterRule.Label), ContenderId.Default, waits: true,
                cancellationToken).ConfigureAwait(false);
            if (rule.StuckCount > 0)
                Volatile.Write(ref _impatientSince, _client.TimeProvider.GetTimestamp());
            return (place, rule.StuckCount);
        }
        catch (RequestRejectedException)
        {
            return (null, 0);
        }
    }

    /// <summary>Gives the place up; waits for nothing.</summary>
    public void Leave(Contender place) => _ = LeaveAsync(place);

    private async Task<bool> IsAnybodyInLineAsync(CancellationToken cancellationToken)
    {
        // The first in line did not move a moment ago: its process is paused or dead, and its session not over yet.
        long since = Volatile.Read(ref _impatientSince);
        if (since != 0 && _client.TimeProvider.GetElapsedTime(since) < WriterRule.Impatience)
            return false;
        try
        {
            return await _client.ExistsAsync(_line.Parent, options: null, cancellationToken).ConfigureAwait(false)
                is { NumChildren: > 0 };
        }
        catch (RequestRejectedException hidden) when (hidden.Code == ErrorCode.NoAuth)
        {
            return false; // The line has the ACL of another writer.
        }
    }

    // The last to leave deletes the container, so that the znode can be deleted without waiting for the reaper.
    private async Task LeaveAsync(Contender place)
    {
        try
        {
            await _line.LeaveAsync(place).ConfigureAwait(false);
            if (await _client.ExistsAsync(_line.Parent).ConfigureAwait(false) is { NumChildren: 0 })
                await _client.DeleteAsync(_line.Parent).ConfigureAwait(false);
        }
        catch (Exception error) when (error is CoordinationException or ObjectDisposedException)
        {
            // Another writer has entered since, or the reaper deletes the container.
        }
    }
}
