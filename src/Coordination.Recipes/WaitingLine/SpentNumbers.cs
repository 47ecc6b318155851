namespace Coordination.Recipes.WaitingLine;

/// <summary>Refuses a contender if sequence numbers no longer show the order of entry.</summary>
/// <remarks>
/// <para>Apache ZooKeeper counts the creates below a znode, and stops at 2³¹ − 1 (<c>DataTree.createNode</c>). Every
/// later create gets that number. If creates overlap, the later ones get numbers from −2³¹ upwards, and these repeat
/// too. This class calls both kinds of numbers spent. Our own server counts on across the overflow, so it has none.
/// </para>
/// <para>A contender with a spent number is refused if its listing shows a second one. The later of two contenders
/// always sees the earlier one, so the two never hold together. A number that is not spent was given before all spent
/// ones, and sorts before them.</para>
/// </remarks>
internal static class SpentNumbers
{
    /// <summary>Throws if the numbers cannot order a contender and another one.</summary>
    /// <param name="line">A listing of the line after the contender has entered.</param>
    /// <param name="mine">The contender.</param>
    /// <param name="labels">The labels of the contenders that it has to be ordered with.</param>
    /// <exception cref="RequestRejectedException"><see cref="ErrorCode.QuotaExceeded"/>.</exception>
    public static void ThrowIfUnordered(in ZChildren line, Contender mine, params ReadOnlySpan<string> labels)
    {
        // The whole prefix serves as the label: the contender's own may be none of the others'.
        if (!HasStopped(line.Stat) || !IsSpent(mine.Name, [mine.Prefix.Text]))
            return;
        foreach (string name in line.Names)
        {
            if (IsSpent(name, labels) && !mine.Prefix.Owns(name))
            {
                throw RequestRejectedException.Because(
                    ErrorCode.QuotaExceeded, mine.Path.Parent,
                    "the server has no sequence numbers left below this znode; stop its users and delete it");
            }
        }
    }

    // The cversion in a stat is twice the number of creates, less the number of children (DataNode.copyStat).
    private static bool HasStopped(in Stat line) =>
        unchecked(line.Cversion + line.NumChildren == int.MaxValue * 2);

    // A count that goes on shows the same cversion at −1. So the numbers shortly before that must not count as spent.
    private static bool IsSpent(string name, ReadOnlySpan<string> labels) =>
        ContenderName.TryParse(name, labels, out ContenderName contender)
        && contender.Sequence is int.MaxValue or < int.MinValue / 2;
}
