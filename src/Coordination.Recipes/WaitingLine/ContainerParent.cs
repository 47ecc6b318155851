namespace Coordination.Recipes.WaitingLine;

/// <summary>
/// Creates the znode below which a recipe's znodes stand. It is a container, which the server removes after its last
/// child. It is a persistent znode if it must stay, or if the server has no containers (Apache ZooKeeper before 3.5.1).
/// </summary>
internal static class ContainerParent
{
    public static ValueTask EnsureAsync(
        ICoordinationClient client, ZPath path, CancellationToken cancellationToken) =>
        EnsureAsync(client, path, CreateMode.Container, cancellationToken);

    public static ValueTask EnsureAsync(
        ICoordinationClient client, ZPath path, CreateMode mode, CancellationToken cancellationToken) =>
        EnsureAsync(client, path, mode, options: null, cancellationToken);

    /// <exception cref="RequestRejectedException"><see cref="ErrorCode.NoNode"/> at the root: the client's chroot does
    /// not exist. Only a person creates it.</exception>
    public static async ValueTask EnsureAsync(
        ICoordinationClient client, ZPath path, CreateMode mode, CreateOptions? options,
        CancellationToken cancellationToken)
    {
        bool isRootInDoubt = path.IsRoot;
        while (true)
        {
            try
            {
                if (isRootInDoubt)
                    await CheckRootAsync(client, cancellationToken).ConfigureAwait(false);
                await client.EnsurePathAsync(path, mode, options, cancellationToken).ConfigureAwait(false);
                return;
            }
            catch (RequestRejectedException error) when (
                error.Code == ErrorCode.Unimplemented && mode == CreateMode.Container)
            {
                mode = CreateMode.Persistent;
            }
            catch (RequestRejectedException error) when (error.Code == ErrorCode.NoNode && !IsOfRoot(error))
            {
                // The server has removed an ancestor, a container, in the meantime. Or there is no root.
                isRootInDoubt = true;
            }
            catch (Exception error) when (error is OutcomeUnknownException or SessionExpiredException)
            {
                // The next attempt finds out what exists.
                await PassingRefusal.PassFailureAsync(client, error, cancellationToken).ConfigureAwait(false);
            }
        }
    }

    /// <summary>
    /// Lets the server remove the containers of a caller that has given up before its first child. A server keeps a
    /// container that never had a child. So this gives it one, and deletes that in the same transaction.
    /// </summary>
    public static async Task AbandonAsync(ICoordinationClient client, ZPath path)
    {
        try
        {
            CancellationToken lost = client.Session.OwnLost();
            Stat? found = null;
            ZPath child = path / "coordination-unused";

            // An ancestor may belong to the application. It only gets the child that the caller would have created.
            while (!path.IsRoot && (found = await client.ExistsAsync(path, null, lost).ConfigureAwait(false)) is null)
                (child, path) = (path, path.Parent);
            if (found is { Cversion: 0, DataLength: 0 })
            {
                await client.Transaction().Create(child).Delete(child)
                    .CommitAsync(cancellationToken: lost).ConfigureAwait(false);
            }
        }
        catch (Exception failed) when (
            failed is CoordinationException or OperationCanceledException or ObjectDisposedException)
        {
            // An empty znode stays until the path is used again.
        }
    }

    /// <summary>Whether an error means that the client's chroot does not exist.</summary>
    public static bool IsOfRoot(RequestRejectedException error) => error.Path is { IsRoot: true };

    private static async ValueTask CheckRootAsync(ICoordinationClient client, CancellationToken cancellationToken)
    {
        try
        {
            if (await client.ExistsAsync(ZPath.Root, options: null, cancellationToken).ConfigureAwait(false) is null)
                await client.GetAsync(ZPath.Root, options: null, cancellationToken).ConfigureAwait(false); // It throws.
        }
        catch (RequestRejectedException hidden) when (hidden.Code == ErrorCode.NoAuth)
        {
            // Only an existing znode has an ACL.
        }
    }
}
