using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Requests;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>
/// The znodes below which processes have their slices. A server sends no event of a znode that the client cannot read,
/// so the slices of such a process would be granted again. Only the number of the znodes shows that one is missing.
/// </summary>
internal sealed class SliceOwners(ICoordinationClient client, ZPath parent)
{
    private readonly HashSet<ZPath> _readable = [];

    public void Note(WatchEvent change)
    {
        ReadOnlySpan<char> path = change.Path.Value;
        if (!path[..path.LastIndexOf('/')].SequenceEqual(parent.Value))
            return;
        if (change is { Type: WatchEventType.NodeCreated } or { Type: WatchEventType.Existing, Stat: not null })
            _readable.Add(change.Path);
        else if (change.Type == WatchEventType.NodeDeleted)
            _readable.Remove(change.Path);
    }

    /// <summary>Compares the events up to a zxid with the stat of the parent.</summary>
    /// <exception cref="RequestRejectedException">The client cannot read the znode of a process.</exception>
    public async ValueTask CheckAsync(Stat ofParent, Zxid told, CancellationToken stop)
    {
        if (ofParent.NumChildren > _readable.Count || ofParent.Pzxid > told)
        {
            await RepeatedCall.UntilAnsweredAsync(client, TryReadOthersAsync, PassingRefusal.IsOfLook, stop)
                .ConfigureAwait(false);
        }
    }

    // False if there are no others. Usually their events are only on their way.
    private async ValueTask<bool> TryReadOthersAsync(CancellationToken stop)
    {
        try
        {
            ZChildren all = await client.GetChildrenAsync(parent, options: null, stop).ConfigureAwait(false);
            IRequest[] reads =
                [.. all.Names.Select(name => parent / name).Except(_readable).Select(path => new GetDataRequest(path))];
            if (reads.Length == 0)
                return false;
            IReadOnlyList<OperationResult> results =
                await client.ReadInPartsAsync(reads, options: null, stop).ConfigureAwait(false);
            for (int i = 0; i < reads.Length; i++)
            {
                if (results[i].Code == ErrorCode.NoAuth)
                    throw CoordinationException.For(ErrorCode.NoAuth, ((GetDataRequest)reads[i]).Path);
            }

            return true;
        }
        catch (RequestRejectedException gone) when (gone.Code == ErrorCode.NoNode)
        {
            return false;
        }
    }
}
