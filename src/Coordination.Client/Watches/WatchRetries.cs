using Coordination.Sessions;

namespace Coordination.Watches;

/// <summary>
/// Decides whether the client repeats a request for its watch streams that a server has refused. A refusal that passes
/// must not end a stream, whether it is new or days old. A server that stays busy ends it within nine seconds, and
/// one that fails within two. A znode below the watched one that stays refused ends it within half a minute.
/// </summary>
internal static class WatchRetries
{
    private const int MostAttempts = 5;
    private const int MostAttemptsIfBusy = 12;

    /// <summary>Whether to ask again after a refusal.</summary>
    /// <param name="code">Why it was refused.</param>
    /// <param name="attempt">How often it was refused before.</param>
    public static bool IsDue(ErrorCode code, int attempt) =>
        IsDueIfBusy(code, attempt)
        || (attempt < MostAttempts && code.Outcome() is Outcome.MayHaveHappened or Outcome.SessionGone);

    /// <summary>As <see cref="IsDue"/>, but not after a failure of the server.</summary>
    public static bool IsDueIfBusy(ErrorCode code, int attempt) =>
        attempt < MostAttemptsIfBusy && code is ErrorCode.ThrottledOp or ErrorCode.SessionMoved;

    /// <summary>As <see cref="IsDueIfBusy"/>, for a part of a listing. The whole listing is repeated too.</summary>
    public static bool IsDueForPart(ErrorCode code, int attempt) =>
        attempt < MostAttempts && IsDueIfBusy(code, attempt);

    /// <param name="attempt">How often it was refused before.</param>
    /// <param name="draw">Random, from 0 to below 1.</param>
    public static TimeSpan Delay(int attempt, double draw) => TimeSpan.FromMilliseconds(
        1 + Backoff.Delay(attempt + 1, least: 50, most: 1_000, draw));
}
