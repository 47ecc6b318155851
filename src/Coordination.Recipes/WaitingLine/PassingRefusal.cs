using Coordination.Recipes.Internal;
using Coordination.Work;

namespace Coordination.Recipes.WaitingLine;

/// <summary>
/// Refusals that end by themselves: the server is too busy, has lost its quorum, or has handed the session on, or
/// several connections in a row were lost. A request that must succeed is sent again after a pause.
/// </summary>
internal static class PassingRefusal
{
    // The client gives a read up after three broken connections, so a wait ends after twelve.
    private const int MostGivenUpReads = 4;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    // For refusals that only a person can end.
    private static readonly TimeSpan LongPause = TimeSpan.FromSeconds(10);

    public static bool Is(RequestRejectedException error) =>
        error.Code is ErrorCode.ThrottledOp or ErrorCode.NotReadOnly or ErrorCode.SessionMoved
            or ErrorCode.ConnectionLoss;

    /// <summary>
    /// Whether a single call is made again after this refusal and a pause. Lost connections are excluded: a
    /// request that broke several in a row may break the next one too.
    /// </summary>
    public static bool IsOfCall(RequestRejectedException error) =>
        Is(error) && error.Code != ErrorCode.ConnectionLoss;

    /// <summary>
    /// Whether a wait or a stream goes on after this refusal. A rolling restart breaks a few connections under any
    /// read. An answer that is too long breaks every one, and the caller has to learn that.
    /// </summary>
    /// <param name="error">The refusal.</param>
    /// <param name="givenUp">Counts the reads that were given up since the last look that succeeded.</param>
    public static bool IsOfWait(RequestRejectedException error, ref int givenUp) =>
        error.Code == ErrorCode.ConnectionLoss ? ++givenUp < MostGivenUpReads : Is(error);

    /// <summary>As <see cref="IsOfCall"/>, for data of a known length. Short data breaks no connection.</summary>
    public static bool IsOfRead(RequestRejectedException error, int bytes) =>
        bytes <= BrokenConnections.Harmless ? Is(error) : IsOfCall(error);

    /// <summary>Pauses. A cancellation ends the pause and throws nothing: the next request does.</summary>
    public static ValueTask PassAsync(ICoordinationClient client, CancellationToken cancellationToken) =>
        WaitAsync(client, Pause, cancellationToken);

    /// <summary>
    /// Pauses if a server has answered that it failed, as it may fail again at once. There is no pause after a lost
    /// connection or session: the next request waits for the next one anyway.
    /// </summary>
    public static ValueTask PassFailureAsync(
        ICoordinationClient client, Exception doubt, CancellationToken cancellationToken) =>
        doubt is OutcomeUnknownException { Code: not ErrorCode.ConnectionLoss }
            ? PassAsync(client, cancellationToken) : default;

    /// <summary>Pauses for long enough that a person may remove the cause. A cancellation ends the pause.</summary>
    public static ValueTask PassLongAsync(ICoordinationClient client, CancellationToken cancellationToken) =>
        WaitAsync(client, LongPause, cancellationToken);

    /// <summary>Pauses after a look that the server has refused or failed to answer: longer if only a person can end
    /// the cause.</summary>
    public static ValueTask PassAsync(
        ICoordinationClient client, CoordinationException failure, CancellationToken cancellationToken) =>
        failure is RequestRejectedException refused && !Is(refused)
            ? PassLongAsync(client, cancellationToken) : PassAsync(client, cancellationToken);

    private static async ValueTask WaitAsync(
        ICoordinationClient client, TimeSpan pause, CancellationToken cancellationToken)
    {
        try
        {
            // Requests that were refused together are not sent together again.
            TimeSpan time = (pause / 2) + Jitter.Of(client, attempt: 0, pause, pause);
            await client.TimeProvider.DelayAsync(time, cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
        }
    }
}
