using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Calls;

/// <summary>
/// The table of errors for calls without an answer: whether the request may have happened, and the reason.
/// </summary>
internal static class CallEnds
{
    private const string BreaksConnections = "every connection broke while this request was unanswered: a server or "
        + "a proxy may refuse the size of the request or of its answer, or the network may be too slow for it";

    private const string DeadlinePassed = "its Deadline has passed";

    private const string NotConnected = "no server is connected, and the request was to fail fast";

    private const string TooManyWait = "too many requests wait in this client "
        + $"({nameof(CoordinationClientOptions.MaxWaitingRequests)}, "
        + $"{nameof(CoordinationClientOptions.MaxWaitingBytes)})";

    private const string EnsembleDisposed =
        "the ensemble in this process was disposed or has failed, and the client has no other";

    /// <param name="end">Why no answer came.</param>
    /// <param name="mayHaveHappened">Whether it was a write that was sent.</param>
    /// <param name="wasSent">Whether it was sent.</param>
    /// <param name="path">The path of the request.</param>
    public static Exception Describe(CallEnd end, bool mayHaveHappened, bool wasSent, ZPath? path) => end switch
    {
        CallEnd.SessionLost => new SessionExpiredException(ErrorCode.SessionExpired, path, mayHaveHappened),
        CallEnd.DeadlinePassed => GivenUp(
            wasSent ? ErrorCode.RequestTimeout : ErrorCode.OperationTimeout, mayHaveHappened, path, DeadlinePassed),
        CallEnd.BreaksConnections => GivenUp(ErrorCode.ConnectionLoss, mayHaveHappened, path, BreaksConnections),
        CallEnd.EnsembleDisposed => mayHaveHappened
            ? OutcomeUnknownException.Because(ErrorCode.ConnectionLoss, path, EnsembleDisposed)
            : new ObjectDisposedException(
                nameof(CoordinationClient), $"No server answers any more: {EnsembleDisposed}."),
        CallEnd.NotConnected => RequestRejectedException.Because(ErrorCode.OperationTimeout, path, NotConnected),
        CallEnd.TooManyWait => RequestRejectedException.Because(ErrorCode.ThrottledOp, path, TooManyWait),
        _ when mayHaveHappened => new OutcomeUnknownException(ErrorCode.ConnectionLoss, path),
        CallEnd.Disposed => new ObjectDisposedException(nameof(CoordinationClient)),
        CallEnd.AuthFailed => new RequestRejectedException(ErrorCode.AuthFailed, path),
        _ => new RequestRejectedException(ErrorCode.ConnectionLoss, path),
    };

    /// <summary>The error of a request if the transport failed to send it, or failed to read the answer.</summary>
    /// <param name="failure">The reason.</param>
    /// <param name="code">The error code.</param>
    /// <param name="isWrite">Whether it changes anything.</param>
    /// <param name="wasSentBefore">Whether it was sent on an earlier connection.</param>
    /// <param name="path">The path of the request.</param>
    public static Exception Describe(
        CallFailure failure, ErrorCode code, bool isWrite, bool wasSentBefore, ZPath? path) =>
        GivenUp(
            code, isWrite && !failure.IsRefusal && (failure.WasSent || wasSentBefore), path, failure.Reason);

    /// <summary>
    /// The error of a write that was sent again and refused, although its first attempt may have happened; null for any
    /// other answer. No server remembers the answer to a change of members. A server that requires an identity shows no
    /// remembered answer without one.
    /// </summary>
    public static Exception? OfRepeatedWrite(OpCode opCode, ErrorCode code, ZPath? path) =>
        code == ErrorCode.SessionClosedRequireSaslAuth
        || (opCode == OpCode.Reconfig && code is ErrorCode.BadVersion or ErrorCode.BadArguments
            or ErrorCode.NewConfigNoQuorum or ErrorCode.ReconfigDisabled or ErrorCode.NoAuth)
            ? OutcomeUnknownException.Because(
                ErrorCode.ConnectionLoss, path, $"its first answer was lost, and it was then refused with {code}")
            : null;

    /// <summary>The error of a request that changes no znode.</summary>
    /// <param name="answer">The ensemble's answer, which is an error.</param>
    /// <param name="path">The path of the request, as the client sees it; null for none.</param>
    public static Exception Refused(in Answer<Response> answer, ZPath? path) => answer.Body is CallFailure failure
        ? Describe(failure, answer.Code, isWrite: false, wasSentBefore: false, path)
        : CoordinationException.For(answer.Code, path);

    private static CoordinationException GivenUp(ErrorCode code, bool mayHaveHappened, ZPath? path, string reason) =>
        mayHaveHappened
            ? OutcomeUnknownException.Because(code, path, reason)
            : RequestRejectedException.Because(code, path, reason);
}
