using System.Globalization;

namespace Coordination.Recipes.Internal;

/// <summary>
/// Counts the connections that break during a write. ZooKeeper closes the connection without an answer if a request is
/// longer than its <c>jute.maxbuffer</c>. A write that is repeated until there is an answer would then go on for ever,
/// and nobody would learn the reason.
/// </summary>
internal sealed class BrokenConnections
{
    /// <summary>
    /// The bytes of data that every server takes. A write of no more breaks no connection by its length.
    /// </summary>
    public const int Harmless = 1_024;

    /// <summary>
    /// The number of connections after which the write is given up. Each of them was good until the write, so failures
    /// of the network hardly ever reach this number.
    /// </summary>
    private const int Most = 10;

    private int _count;

    /// <summary>A server has answered, so it takes requests of this length.</summary>
    public void Reset() => _count = 0;

    /// <summary>Like <see cref="Note"/>, but it throws the error, and counts no harmless write.</summary>
    public void ThrowIfTooMany(Exception lost, ZPath path, int bytes)
    {
        if (bytes > Harmless && Note(lost, path, bytes) is { } hopeless)
            throw hopeless;
    }

    /// <summary>Notes why a write has no answer.</summary>
    /// <param name="lost">The reason.</param>
    /// <param name="path">The znode that is written.</param>
    /// <param name="bytes">The length of its data.</param>
    /// <returns>The error to report if too many connections have broken; null if the write may be repeated.</returns>
    public OutcomeUnknownException? Note(Exception lost, ZPath path, int bytes)
    {
        if (lost is not OutcomeUnknownException { Code: ErrorCode.ConnectionLoss } || ++_count < Most)
            return null;
        return OutcomeUnknownException.Because(ErrorCode.ConnectionLoss, path, string.Create(
            CultureInfo.InvariantCulture,
            $"{_count} connections broke at a write of {bytes:N0} bytes: the jute.maxbuffer of a server may be less"));
    }
}
