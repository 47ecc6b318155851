using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Requests;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>Reads znodes of a pool. None may be left out, as a sum without it would be too small.</summary>
internal static class PoolReads
{
    /// <summary>Returns the znode of each path; null if there is none.</summary>
    /// <exception cref="RequestRejectedException">The client cannot read one of them.</exception>
    public static async ValueTask<ZNode?[]> AllAsync(ICoordinationClient client, ZPath[] paths, CancellationToken stop)
    {
        IRequest[] reads = [.. paths.Select(static path => (IRequest)new GetDataRequest(path))];
        IReadOnlyList<OperationResult> results = await RepeatedCall.UntilAnsweredAsync(
            client, token => new PartedReads(client).ReadAsync(reads, token), PassingRefusal.IsOfCall, stop)
            .ConfigureAwait(false);
        return [.. paths.Zip(results, ToZnode)];
    }

    private static ZNode? ToZnode(ZPath path, OperationResult result) => result switch
    {
        { Body: GetDataResponse body } => new ZNode(path, body),
        { Code: ErrorCode.NoNode } => null,
        _ => throw CoordinationException.For(result.Code, path),
    };
}
