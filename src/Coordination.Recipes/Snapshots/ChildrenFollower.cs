using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Requests;

namespace Coordination.Recipes.Snapshots;

/// <summary>
/// Reads the children of a znode with their data, once or as a stream of changes. A change costs as much as has
/// changed, however many children there are. If one event stands for many, all children are read again.
/// </summary>
internal static class ChildrenFollower
{
    /// <summary>
    /// Reads all children of a znode, in the order of their names and in the form of a change; none if the znode is
    /// missing.
    /// </summary>
    public static async ValueTask<IReadOnlyList<KeyValuePair<ZPath, ZNode?>>> ReadOnceAsync(
        ICoordinationClient client, ZPath parent, CancellationToken cancellationToken)
    {
        try
        {
            IReadOnlyList<ZNode> znodes = await client
                .GetChildrenWithDataAsync(parent, options: null, cancellationToken).ConfigureAwait(false);
            return
            [
                .. znodes.Select(static znode => KeyValuePair.Create<ZPath, ZNode?>(znode.Path, znode))
                    .OrderBy(static child => child.Key),
            ];
        }
        catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
        {
            return [];
        }
    }

    /// <summary>
    /// Yields all children in the order of their names, then the changes since. A slow reader gets several changes of a
    /// child as one. A missing parent counts as one without children.
    /// </summary>
    /// <exception cref="RequestRejectedException">This process has no right to watch or read the parent.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="ObjectDisposedException">The client was disposed.</exception>
    public static async IAsyncEnumerable<IReadOnlyList<KeyValuePair<ZPath, ZNode?>>> FollowAsync(
        ICoordinationClient client, ZPath parent, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var known = new KnownChildren(parent);
        bool isFirst = true;
        var batches = new EventBatches(client, parent, new WatchOptions { Recursive = true }, cancellationToken);
        await using (batches.ConfigureAwait(false))
        {
            while (await batches.ReadAsync(known.Note).ConfigureAwait(false))
            {
                Dictionary<string, ZNode?> read = await ReadChangedAsync(client, parent, known, cancellationToken)
                    .ConfigureAwait(false);
                IReadOnlyList<KeyValuePair<ZPath, ZNode?>> changes = known.Take(read);
                if (isFirst || changes.Count > 0)
                    yield return changes;
                isFirst = false;
            }
        }
    }

    /// <summary>Reads the children that may have changed.</summary>
    private static async ValueTask<Dictionary<string, ZNode?>> ReadChangedAsync(
        ICoordinationClient client, ZPath parent, KnownChildren known, CancellationToken cancellationToken)
    {
        IReadOnlyCollection<string> names = known.MustReadAll
            ? await RepeatedCall.LookAsync(client, token => ListAsync(client, parent, token), cancellationToken)
                .ConfigureAwait(false)
            : known.ToRead;
        return await ReadAsync(client, parent, names, cancellationToken).ConfigureAwait(false);
    }

    private static async ValueTask<IReadOnlyCollection<string>> ListAsync(
        ICoordinationClient client, ZPath parent, CancellationToken cancellationToken)
    {
        try
        {
            return (await client.GetChildrenAsync(parent, options: null, cancellationToken).ConfigureAwait(false))
                .Names;
        }
        catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
        {
            return [];
        }
    }

    private static async ValueTask<Dictionary<string, ZNode?>> ReadAsync(
        ICoordinationClient client, ZPath parent, IReadOnlyCollection<string> names,
        CancellationToken cancellationToken)
    {
        var read = new Dictionary<string, ZNode?>(names.Count, StringComparer.Ordinal);
        var parts = new PartedReads(client);
        foreach (string[] batch in names.Chunk(ReadBatch.Size))
        {
            IRequest[] reads = [.. batch.Select(name => (IRequest)new GetDataRequest(parent / name))];

            // Each batch is repeated by itself: a busy server almost always refuses at least one of many.
            IReadOnlyList<OperationResult> results = await RepeatedCall.LookAsync(
                client, token => parts.ReadAsync(reads, token), cancellationToken).ConfigureAwait(false);
            for (int i = 0; i < batch.Length; i++)
            {
                // A child that this process has no right to read is left out, like one that is not there.
                read[batch[i]] = results[i].Body is GetDataResponse body
                    ? new ZNode(parent / batch[i], body) : default(ZNode?);
            }
        }

        return read;
    }
}
