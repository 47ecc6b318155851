using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Containers.Records;

/// <summary>Finds the records of one host that earlier agents have left in the tree.</summary>
internal sealed class RecordFinder(ICoordinationClient client, ContainerPaths paths, string host)
{
    public async ValueTask<IReadOnlyList<ZNode>> FindAsync(CancellationToken cancellationToken)
    {
        List<ZPath> parents = await ListAllAsync([paths.Tenants], static _ => true, cancellationToken)
            .ConfigureAwait(false);
        parents.Add(paths.Root);
        List<ZPath> services = await ListAllAsync(parents, static name => !name.StartsWith('@'), cancellationToken)
            .ConfigureAwait(false);
        List<ZPath> records = await ListAllAsync(
            services, name => ContainerPaths.IsRecordOf(host, name), cancellationToken).ConfigureAwait(false);
        ZNode?[] found = await Task.WhenAll(records.Select(path => TryReadAsync(path, cancellationToken)))
            .ConfigureAwait(false);
        return [.. found.OfType<ZNode>()];
    }

    /// <summary>Lists the children of several znodes in one go.</summary>
    private async Task<List<ZPath>> ListAllAsync(
        IEnumerable<ZPath> parents, Func<string, bool> isMeant, CancellationToken cancellationToken)
    {
        ZPath[][] children = await Task.WhenAll(
            parents.Select(parent => ListAsync(parent, isMeant, cancellationToken))).ConfigureAwait(false);
        return [.. children.SelectMany(static some => some)];
    }

    private async Task<ZPath[]> ListAsync(ZPath parent, Func<string, bool> isMeant, CancellationToken cancellationToken)
    {
        try
        {
            ZChildren children = await AskAsync(token => client.GetChildrenAsync(parent, token), cancellationToken)
                .ConfigureAwait(false);
            return [.. children.Names.Where(isMeant).Select(name => parent / name)];
        }
        catch (RequestRejectedException none) when (none.Code is ErrorCode.NoNode or ErrorCode.NoAuth)
        {
            return []; // A host has no records where it has no rights.
        }
    }

    private async Task<ZNode?> TryReadAsync(ZPath path, CancellationToken cancellationToken)
    {
        try
        {
            return await AskAsync(token => client.TryGetAsync(path, token), cancellationToken).ConfigureAwait(false);
        }
        catch (RequestRejectedException hidden) when (hidden.Code == ErrorCode.NoAuth)
        {
            return null;
        }
    }

    // Each read is repeated by itself: a busy server almost always refuses at least one of many.
    private ValueTask<T> AskAsync<T>(Func<CancellationToken, ValueTask<T>> read, CancellationToken cancellationToken) =>
        RepeatedCall.UntilAnsweredAsync(client, read, PassingRefusal.Is, cancellationToken);
}
