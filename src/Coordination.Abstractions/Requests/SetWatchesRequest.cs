namespace Coordination.Requests;

/// <summary>
/// Arms watches again after a reconnect. A watch fires immediately if its change happened meanwhile (<c>zookeeper.jute:
/// SetWatches2</c>).
/// </summary>
/// <param name="RelativeZxid">The zxid of the last change that the client has seen.</param>
/// <param name="DataWatches">The paths of one-shot watches on data.</param>
/// <param name="ExistWatches">The paths of one-shot watches on znodes that did not exist.</param>
/// <param name="ChildWatches">The paths of one-shot watches on children.</param>
/// <param name="PersistentWatches">The paths of persistent watches.</param>
/// <param name="PersistentRecursiveWatches">The paths of persistent recursive watches.</param>
public readonly record struct SetWatchesRequest(
    Zxid RelativeZxid,
    IReadOnlyList<ZPath> DataWatches,
    IReadOnlyList<ZPath> ExistWatches,
    IReadOnlyList<ZPath> ChildWatches,
    IReadOnlyList<ZPath> PersistentWatches,
    IReadOnlyList<ZPath> PersistentRecursiveWatches) : IRequest<SetWatchesResponse>
{
    /// <summary>The <see cref="RelativeZxid"/> of a request that adds new watches. They have missed nothing.</summary>
    internal static Zxid NothingMissed => new(long.MaxValue);

    /// <inheritdoc />
    public OpCode OpCode => OpCode.SetWatches2;
}
