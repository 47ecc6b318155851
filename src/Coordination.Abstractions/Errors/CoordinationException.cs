namespace Coordination;

/// <summary>
/// The base class of the errors of coordination calls. The type of the exception tells whether the request took effect.
/// </summary>
public abstract class CoordinationException : Exception
{
    private protected CoordinationException(ErrorCode code, ZPath? path, string message, Exception? inner)
        : base(message, inner)
    {
        Code = code;
        Path = path;
    }

    /// <summary>The reason, as one of ZooKeeper's error codes.</summary>
    public ErrorCode Code { get; }

    /// <summary>The path of the request, relative to the client's chroot; null if the request had none.</summary>
    /// <remarks>An error that concerns a whole transaction, such as a lost answer, has the root.</remarks>
    public ZPath? Path { get; }

    /// <summary>
    /// Creates the exception for an error code. Its type follows from <see cref="ErrorCodeExtensions.Outcome"/>.
    /// </summary>
    /// <exception cref="ArgumentException"><paramref name="code"/> is <see cref="ErrorCode.Ok"/>.</exception>
    public static CoordinationException For(ErrorCode code, ZPath? path = null) => code.Outcome() switch
    {
        Outcome.Happened => throw new ArgumentException("ErrorCode.Ok is not an error.", nameof(code)),
        Outcome.DidNotHappen => new RequestRejectedException(code, path),
        Outcome.SessionGone => new SessionExpiredException(code, path, mayHaveHappened: false),
        _ => new OutcomeUnknownException(code, path),
    };

    private protected static string Describe(string what, ErrorCode code, ZPath? path, string reason) =>
        $"{Describe(what, code, path)[..^1]}, as {reason}.";

    // The root of an ensemble always exists, so the missing znode is the client's chroot.
    private protected static string Describe(string what, ErrorCode code, ZPath? path) => path switch
    {
        null => $"{what}: {code} ({(int)code}).",
        { IsRoot: true } when code == ErrorCode.NoNode => $"{what}: {code} ({(int)code}): the chroot does not exist.",
        { } p => $"{what}: {code} ({(int)code}) at '{p}'.",
    };
}
