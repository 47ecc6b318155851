using Coordination.Work;

namespace Coordination.Transactions;

/// <summary>Applies the options of one commit to all its lookups and attempts together.</summary>
internal sealed class CommitTime(ClientCore core, RequestOptions? options)
{
    private readonly long _began = core.Clock.GetTimestamp();

    /// <summary>Returns the options for the next request.</summary>
    /// <exception cref="RequestRejectedException">The time is over.</exception>
    public RequestOptions? Left()
    {
        if (options?.Deadline is not { } deadline)
            return options;
        TimeSpan left = deadline - core.Clock.GetElapsedTime(_began);
        return left > TimeSpan.Zero
            ? new RequestOptions { Deadline = left, FailFast = options.FailFast, IsForPlace = options.IsForPlace }
            : throw NotSent();
    }

    /// <exception cref="RequestRejectedException">The options do not allow to wait for the result.</exception>
    public async ValueTask<T> LookUpAsync<T>(
        Func<CancellationToken, ValueTask<T>> find, CancellationToken cancellationToken)
    {
        if (options is { FailFast: true } && core.State is not (
            ConnectionState.Connected or ConnectionState.ConnectedReadOnly or ConnectionState.Closed))
            throw NotSent();
        if (Left()?.Deadline is not { } left)
            return await find(cancellationToken).ConfigureAwait(false);
        using CancellationTokenSource over = core.Clock.CancelledAfter(left);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(over.Token, cancellationToken);
        try
        {
            return await find(either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (over.IsCancellationRequested)
        {
            throw NotSent();
        }
    }

    private static RequestRejectedException NotSent() => RequestRejectedException.Because(
        ErrorCode.OperationTimeout, path: null, "the lease that guards the transaction could not be read in time");
}
