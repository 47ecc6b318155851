using System.Runtime.CompilerServices;
using Coordination.Recipes.Caching;
using Coordination.Recipes.Naming;

namespace Coordination.Recipes.Containers.Instances;

/// <summary>The containers that the hosts have registered.</summary>
/// <example><code>
/// await foreach (ContainerChange change in client.Containers().WatchAsync())
///     Console.WriteLine($"{change.Type} {change.Instance?.ToJson()}");
/// </code></example>
public sealed class ContainerDirectory
{
    private readonly ICoordinationClient _client;
    private readonly ContainerPaths _paths;

    internal ContainerDirectory(ICoordinationClient client, ZPath path)
    {
        _client = client;
        _paths = new ContainerPaths(path);
    }

    /// <summary>The znode below which the containers are registered.</summary>
    public ZPath Path => _paths.Root;

    /// <summary>
    /// Returns the services of a tenant. The instances of a service are its containers, with the address of their first
    /// published port, and all other instances that were registered under the name.
    /// </summary>
    /// <param name="tenant">The tenant. Default: null, for containers without the label <c>coord.tenant</c>.</param>
    public ServiceDirectory ServicesOf(string? tenant = null) =>
        _client.Services(_paths.ServicesOf(tenant ?? ContainerInstance.DefaultTenant));

    /// <summary>Returns all registered containers, also those that are not ready.</summary>
    /// <exception cref="RequestRejectedException">This process has no right to read them
    /// (<see cref="ErrorCode.NoAuth"/>).</exception>
    public async ValueTask<IReadOnlyList<ContainerInstance>> GetAsync(CancellationToken cancellationToken = default)
    {
        ZnodeCache cache = await CacheAsync(cancellationToken).ConfigureAwait(false);
        await using (cache.ConfigureAwait(false))
        {
            return
            [
                .. cache.Current.Znodes.Select(static znode => RecordCodec.TryRead(znode)).OfType<ContainerInstance>(),
            ];
        }
    }

    /// <summary>
    /// Yields all registered containers as added, then <see cref="ContainerChangeType.Synced"/>, then every change. A
    /// slow reader gets several changes of a container as one. If the client is disposed, the stream ends without an
    /// error.
    /// </summary>
    /// <exception cref="RequestRejectedException">This process has no right to watch them
    /// (<see cref="ErrorCode.NoAuth"/>).</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="ObjectDisposedException">The client's replica in this process has failed.</exception>
    public async IAsyncEnumerable<ContainerChange> WatchAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        ZnodeCache cache = await CacheAsync(cancellationToken).ConfigureAwait(false);
        await using (cache.ConfigureAwait(false))
        {
            var fold = new ContainerFold();
            var none = new CacheSnapshot(Path, Zxid.None, ZnodeTable.Empty);
            CacheSnapshot seen = none;
            await foreach (CacheSnapshot snapshot in cache.WatchAsync(cancellationToken).ConfigureAwait(false))
            {
                foreach (ContainerChange change in fold.Take(snapshot.ChangesSince(seen), snapshot.Zxid))
                    yield return change;
                if (seen == none)
                    yield return new ContainerChange { Type = ContainerChangeType.Synced, Zxid = snapshot.Zxid };
                seen = snapshot;
            }
        }
    }

    private ValueTask<ZnodeCache> CacheAsync(CancellationToken cancellationToken)
    {
        var options = new CacheOptions { Filter = path => !path.IsAtOrBelow(_paths.Hosts) };
        return _client.CacheAsync(Path, options, cancellationToken);
    }
}
