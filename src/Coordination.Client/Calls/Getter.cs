using Coordination.Diagnostics;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Watches;

namespace Coordination.Calls;

/// <summary>
/// Makes gets. One without options tries <see cref="IDirectGets"/> first. Each method takes the ensemble's path, and
/// then the path as the caller sees it.
/// </summary>
internal readonly struct Getter(ClientCore core)
{
    public ValueTask<ZNode> GetAsync(
        ZPath full, ZPath path, ReadOptions? options, OneShotArming? arming, CancellationToken cancellationToken)
    {
        if (IsPlain(options, cancellationToken) && core.TryGet(full, out Answer<GetDataResponse> answer))
            return answer.Body is { } found ? new(new ZNode(path, found)) : Fail(answer, path);
        return core.Caller.ReadAsync<GetDataRequest, GetDataResponse, ZNode>(
            new GetDataRequest(full, arming is not null), path, Projections.Found, options, cancellationToken, arming);
    }

    public ValueTask<ZNode?> TryGetAsync(
        ZPath full, ZPath path, ReadOptions? options, CancellationToken cancellationToken)
    {
        if (IsPlain(options, cancellationToken) && core.TryGet(full, out Answer<GetDataResponse> answer))
            return new(answer.Body is { } found ? new ZNode(path, found) : null);
        return core.Caller.ReadAsync<GetDataRequest, GetDataResponse, ZNode?>(
            new GetDataRequest(full), path, Projections.FoundOrNone, options, cancellationToken);
    }

    private static bool IsPlain(ReadOptions? options, CancellationToken cancellationToken) =>
        options is null && !cancellationToken.IsCancellationRequested && !Telemetry.ObservesRequests;

    // Not null: an answer without a body is an error.
    private ValueTask<ZNode> Fail(Answer<GetDataResponse> answer, ZPath path) => ValueTask.FromException<ZNode>(
        new Answered<GetDataResponse>(answer, path, core.Chroot, EventsBefore: 0).Error!);
}
