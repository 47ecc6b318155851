using Coordination.Calls;
using Coordination.Internal;
using Coordination.Requests;

namespace Coordination;

/// <summary>Common operations, over any client.</summary>
public static class CoordinationClientExtensions
{
    /// <summary>
    /// How many znodes are read in one round trip. Even if each is as large as a znode can be, their data fits into the
    /// largest answer that a client takes, 64 MiB.
    /// </summary>
    private const int BatchSize = 60;

    /// <summary>Creates a znode and its missing ancestors, without data. Existing znodes stay as they are.</summary>
    /// <param name="client">The client.</param>
    /// <param name="path">The znode.</param>
    /// <param name="mode">
    /// The kind of the new znodes: <see cref="CreateMode.Persistent"/> or <see cref="CreateMode.Container"/>.
    /// </param>
    /// <param name="options">Choices for each call.</param>
    /// <param name="cancellationToken">Stops the waiting, not what was sent.</param>
    /// <exception cref="ArgumentException">The mode is neither of these, or there is a time to live.</exception>
    public static ValueTask EnsurePathAsync(
        this ICoordinationClient client,
        ZPath path,
        CreateMode mode = CreateMode.Persistent,
        CreateOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        if (mode is not (CreateMode.Persistent or CreateMode.Container))
            throw new ArgumentException(
                $"A path is made of persistent znodes or containers, not {mode}.", nameof(mode));
        if (path.IsPrefixOnly)
            throw new ArgumentException($"The path '{path}' ends with '/'; a znode's path does not.", nameof(path));
        RequestMaker.TimeToLiveMs(mode, options?.TimeToLive); // Checked even if nothing has to be created.
        return EnsureAsync(client, path, mode, options, cancellationToken);
    }

    /// <summary>
    /// Deletes a znode and all below it; false if there is no such znode. This takes several steps: znodes that others
    /// create in the meantime are deleted too, and a failure leaves the rest.
    /// </summary>
    /// <exception cref="ArgumentException">The path is the root, which cannot be deleted.</exception>
    /// <exception cref="RequestRejectedException"><see cref="ErrorCode.NotEmpty"/>: other clients have changed the
    /// subtree during each of 100 attempts.</exception>
    public static ValueTask<bool> DeleteRecursiveAsync(
        this ICoordinationClient client, ZPath path, RequestOptions? options = null,
            CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        if (path.IsRoot)
            throw new ArgumentException("The root cannot be deleted.", nameof(path));
        return new TreeDeletion(client, options, cancellationToken).RunAsync(path);
    }

    /// <summary>
    /// Sets a znode's data, whatever its version, or creates the znode if it is missing. Its parent must exist.
    /// </summary>
    /// <returns>The stat after the change.</returns>
    /// <exception cref="ArgumentException">The mode is sequential, or the time to live does not fit it.</exception>
    public static ValueTask<Stat> SetOrCreateAsync(
        this ICoordinationClient client,
        ZPath path,
        ReadOnlyMemory<byte> data,
        CreateMode mode = CreateMode.Persistent,
        CreateOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        if (mode.IsSequential())
            throw new ArgumentException($"A znode of mode {mode} gets another path each time.", nameof(mode));
        RequestMaker.TimeToLiveMs(mode, options?.TimeToLive); // Checked even if nothing has to be created.
        return SetOrCreateLoopAsync(client, path, data, mode, options, cancellationToken);
    }

    /// <summary>
    /// The children of a znode with their data, in the order of their names. Each child is as it was at one moment, but
    /// not all at the same moment. A child is left out if it is deleted in the meantime, or if the client has no
    /// permission to read it.
    /// </summary>
    public static ValueTask<IReadOnlyList<ZNode>> GetChildrenWithDataAsync(
        this ICoordinationClient client, ZPath path, ReadOptions? options = null,
            CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        return ReadChildrenAsync(client, path, options, cancellationToken);
    }

    private static async ValueTask EnsureAsync(
        ICoordinationClient client, ZPath path, CreateMode mode, CreateOptions? options,
            CancellationToken cancellationToken)
    {
        // Usually most of the path exists. So this walks up to the nearest existing znode, then creates downwards.
        var missing = new Stack<ZPath>();
        for (ZPath at = path; !at.IsRoot; at = at.Parent)
        {
            ReadOptions? reading = options is null
                ? null : new ReadOptions { FailFast = options.FailFast, Deadline = options.Deadline };
            if (await IsThereAsync(client, at, reading, cancellationToken).ConfigureAwait(false))
                break;
            missing.Push(at);
        }

        while (missing.TryPop(out ZPath next))
        {
            try
            {
                await client.CreateAsync(next, default, mode, options, cancellationToken).ConfigureAwait(false);
            }
            catch (RequestRejectedException exists) when (exists.Code == ErrorCode.NodeExists)
            {
                // Another client has created it in the meantime.
            }
            catch (RequestRejectedException gone) when (gone.Code == ErrorCode.NoNode && !next.Parent.IsRoot)
            {
                // The parent was deleted in the meantime, as an empty container is.
                missing.Push(next);
                missing.Push(next.Parent);
            }
        }
    }

    private static async ValueTask<bool> IsThereAsync(
        ICoordinationClient client, ZPath path, ReadOptions? reading, CancellationToken cancellationToken)
    {
        try
        {
            return await client.ExistsAsync(path, reading, cancellationToken).ConfigureAwait(false) is not null;
        }
        catch (RequestRejectedException hidden) when (hidden.Code == ErrorCode.NoAuth)
        {
            return true; // A missing znode is hidden from nobody. A client may create below one that it cannot read.
        }
    }

    private static async ValueTask<Stat> SetOrCreateLoopAsync(
        ICoordinationClient client,
        ZPath path,
        ReadOnlyMemory<byte> data,
        CreateMode mode,
        CreateOptions? options,
        CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await client.SetAsync(path, data, version: -1, options, cancellationToken).ConfigureAwait(false);
            }
            catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
            {
                // Created below.
            }

            try
            {
                CreateResponse created = await client
                    .CreateWithStatAsync(path, data, mode, options, cancellationToken).ConfigureAwait(false);
                return created.Stat;
            }
            catch (RequestRejectedException exists) when (exists.Code == ErrorCode.NodeExists)
            {
                // Another client has created it in the meantime: set it.
            }
        }
    }

    private static async ValueTask<IReadOnlyList<ZNode>> ReadChildrenAsync(
        ICoordinationClient client, ZPath path, ReadOptions? options, CancellationToken cancellationToken)
    {
        ZChildren children = await client.GetChildrenAsync(path, options, cancellationToken).ConfigureAwait(false);
        ZPath[] paths = [.. children.Names.Order(StringComparer.Ordinal).Select(name => path / name)];
        var found = new List<ZNode>(paths.Length);
        ReadOptions? reading = options is null
            ? null : new ReadOptions { FailFast = options.FailFast, Deadline = options.Deadline };
        var parts = new PartedReads(client, reading);
        foreach (ZPath[] batch in paths.Chunk(BatchSize))
        {
            IRequest[] reads = [.. batch.Select(static child => (IRequest)new GetDataRequest(child))];
            IReadOnlyList<OperationResult> results =
                await parts.ReadAsync(reads, cancellationToken).ConfigureAwait(false);
            for (int i = 0; i < batch.Length; i++)
            {
                if (results[i].Body is GetDataResponse body)
                    found.Add(new ZNode(batch[i], body));
            }
        }

        return found;
    }
}
