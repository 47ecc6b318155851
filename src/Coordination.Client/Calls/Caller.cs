using Coordination.Diagnostics;
using Coordination.Requests;
using Coordination.Transactions;
using Coordination.Transports;
using Coordination.Watches;

namespace Coordination.Calls;

/// <summary>
/// Makes calls. If nothing is in its way, a call is answered at once on the caller's thread. Otherwise it is submitted,
/// and waits for its turn.
/// </summary>
internal sealed class Caller(ClientCore core)
{
    /// <summary>The bytes that a call counts for in addition to its data: roughly its size in memory.</summary>
    private const int Overhead = 128;

    /// <summary>A little less than the longest time that a system timer can wait.</summary>
    private static readonly TimeSpan LongestDeadline = TimeSpan.FromDays(49);

    /// <summary>The session in force, or the last one.</summary>
    public SessionId Session => core.Session.Id;

    /// <param name="request">The request, with the ensemble's paths.</param>
    /// <param name="path">The path of the request, as the caller sees it.</param>
    /// <param name="project">Converts the answer into the caller's result.</param>
    /// <param name="options">The caller's options.</param>
    /// <param name="cancellationToken">The caller's token.</param>
    /// <param name="arming">The one-shot watch that the read arms; null for none.</param>
    public ValueTask<TOut> ReadAsync<T, R, TOut>(
        in T request,
        ZPath path,
        Projection<R, TOut> project,
        ReadOptions? options,
        CancellationToken cancellationToken,
        OneShotArming? arming = null)
        where T : struct, IReadRequest<R>
        where R : Response
    {
        if (options is not null)
            CheckDeadline(options);
        if (cancellationToken.IsCancellationRequested)
        {
            arming?.Fail(new OperationCanceledException(cancellationToken));
            return ValueTask.FromCanceled<TOut>(cancellationToken);
        }

        if (options is { Consistency: ReadConsistency.Linearizable })
            return ReadAfterSyncAsync(request, path, project, options, cancellationToken, arming);
        if (arming is null && !core.AwaitsAnswers && !Telemetry.ObservesRequests
            && core.TryRead(in request, out Answer<R> answer, out long eventsBefore))
            return Complete(answer, path, project, eventsBefore);
        return Submit(request, path, project, options, cancellationToken, arming, dataLength: 0).Task;
    }

    /// <param name="request">The request, with the ensemble's paths. It may refer to the caller's memory.</param>
    /// <param name="path">The path of the request, as the caller sees it.</param>
    /// <param name="project">Converts the answer into the caller's result.</param>
    /// <param name="own">Copies the caller's memory into the request, if the request has to be kept.</param>
    /// <param name="dataLength">The length of the data that is then copied, bytes.</param>
    /// <param name="options">The caller's options.</param>
    /// <param name="cancellationToken">The caller's token.</param>
    /// <param name="within">The only session in which it may be sent; null for any.</param>
    public ValueTask<TOut> WriteAsync<T, R, TOut>(
        in T request,
        ZPath path,
        Projection<R, TOut> project,
        Func<T, T>? own,
        int dataLength,
        RequestOptions? options,
        CancellationToken cancellationToken,
        SessionId? within = null)
        where T : struct, IRequest<R>
        where R : Response
    {
        if (options is not null)
            CheckDeadline(options);
        if (cancellationToken.IsCancellationRequested)
            return ValueTask.FromCanceled<TOut>(cancellationToken);
        if (within is null && !core.AwaitsAnswers && !Telemetry.ObservesRequests
            && core.TryWrite(in request, out Answer<R> answer))
            return Complete(answer, path, project, eventsBefore: 0); // Only reads use the number of events.
        T owned = own is null ? request : own(request);
        return Submit(owned, path, project, options, cancellationToken, arming: null, dataLength, within).Task;
    }

    /// <summary>
    /// Like <see cref="WriteAsync"/>, for a set. It needs no projection, which makes sets in process a tenth faster.
    /// </summary>
    public ValueTask<Stat> SetAsync(
        in SetDataRequest request, ZPath path, RequestOptions? options, CancellationToken cancellationToken)
    {
        if (options is not null)
            CheckDeadline(options);
        if (cancellationToken.IsCancellationRequested)
            return ValueTask.FromCanceled<Stat>(cancellationToken);
        if (core.AwaitsAnswers || Telemetry.ObservesRequests
            || !core.TryWrite(in request, out Answer<SetDataResponse> answer))
            return SubmitSet(request, path, options, cancellationToken);
        return answer is { Code: ErrorCode.Ok, Body: { } done }
            ? new ValueTask<Stat>(done.Stat)
            : Complete<SetDataResponse, Stat>(answer, path, Projections.Set, eventsBefore: 0);
    }

    private ValueTask<Stat> SubmitSet(
        in SetDataRequest request, ZPath path, RequestOptions? options, CancellationToken cancellationToken) =>
        Submit<SetDataRequest, SetDataResponse, Stat>(
            RequestMaker.OwnSet(request), path, Projections.Set, options, cancellationToken, arming: null,
            request.Data.Length).Task;

    /// <summary>Begins the time of a commit that takes several requests.</summary>
    public CommitTime BeginCommit(RequestOptions? options)
    {
        if (options is not null)
            CheckDeadline(options);
        return new CommitTime(core, options);
    }

    private static void CheckDeadline(RequestOptions options)
    {
        if (options.Deadline is { } deadline && (deadline <= TimeSpan.Zero || deadline > LongestDeadline))
        {
            throw new ArgumentOutOfRangeException(
                nameof(options), deadline,
                    $"Deadline is {deadline}; it must be above 0 and at most {LongestDeadline.TotalDays} days.");
        }
    }

    private ValueTask<TOut> Complete<R, TOut>(
        in Answer<R> answer, ZPath path, Projection<R, TOut> project, long eventsBefore)
        where R : Response
    {
        Exception? error = project(new Answered<R>(answer, path, core.Chroot, eventsBefore), out TOut result);
        return error is null ? new ValueTask<TOut>(result) : ValueTask.FromException<TOut>(error);
    }

    private UserCall<T, R, TOut> Submit<T, R, TOut>(
        in T request,
        ZPath path,
        Projection<R, TOut> project,
        RequestOptions? options,
        CancellationToken cancellationToken,
        OneShotArming? arming,
        int dataLength,
        SessionId? within = null)
        where T : struct, IRequest<R>
        where R : Response
    {
        var call = new UserCall<T, R, TOut>(
            core, request, path, project, arming, Overhead + (2 * path.Value.Length) + dataLength)
        {
            IsForPlace = options is { IsForPlace: true },
            Within = within,
        };
        call.GiveUpOn(cancellationToken, options?.Deadline, core.Clock);
        core.Submit(call, options?.FailFast ?? false);
        return call;
    }

    // The read is sent right after the sync, without waiting for its answer. The replica that answers the read has seen
    // at least what the sync saw. This also holds after a reconnect, because a server that is behind the last zxid seen
    // refuses the client.
    private async ValueTask<TOut> ReadAfterSyncAsync<T, R, TOut>(
        T request,
        ZPath path,
        Projection<R, TOut> project,
        ReadOptions options,
        CancellationToken cancellationToken,
        OneShotArming? arming)
        where T : struct, IReadRequest<R>
        where R : Response
    {
        ZPath root = core.Chroot?.Add(ZPath.Root) ?? ZPath.Root;
        ValueTask<bool> synced = WriteAsync<SyncRequest, SyncResponse, bool>(
            new SyncRequest(root), path, Projections.Done, own: null, dataLength: 0, options, cancellationToken);
        UserCall<T, R, TOut>? call = null;
        ValueTask<TOut> read = arming is null && synced.IsCompletedSuccessfully && !Telemetry.ObservesRequests
            && core.TryRead(in request, out Answer<R> answer, out long eventsBefore)
            ? Complete(answer, path, project, eventsBefore)
            : (call = Submit(request, path, project, options, cancellationToken, arming, dataLength: 0)).Task;
        try
        {
            await synced.ConfigureAwait(false);
        }
        catch
        {
            call?.Abandon();
            throw;
        }

        return await read.ConfigureAwait(false);
    }
}
