namespace Coordination.Internal;

/// <summary>
/// A transaction that can look up the version for a check when it is committed. The znode may change before that.
/// </summary>
internal interface ILateChecks
{
    /// <summary>Adds a check of a znode's version.</summary>
    /// <param name="path">The znode.</param>
    /// <param name="find">Returns the version. It is called when the transaction is committed, and again if the check
    /// fails. The transaction is repeated if the version is a later one then.</param>
    void Check(ZPath path, Func<CancellationToken, ValueTask<LateVersion>> find);
}
