namespace Coordination.Testing;

/// <summary>Tells of the contenders that still wait when a run fails. In a deadlock they are the cause.</summary>
internal static class OpenWaits
{
    /// <param name="places">The places that were granted.</param>
    /// <param name="tenures">Their tenures.</param>
    /// <param name="tree">The changes of the tree.</param>
    public static IEnumerable<StoryRow> Of(
        IReadOnlyList<HeldPlace> places, IReadOnlyList<Tenure> tenures, TreeHistory tree)
    {
        HashSet<string> granted = [.. places.Select(static place => place.Path)];
        ILookup<string, string> holders = tenures.Where(static tenure => tenure.Until is null)
            .ToLookup(static tenure => tenure.Line, static tenure => tenure.Process);
        foreach (string path in tree.Paths.Where(path => !granted.Contains(path)))
        {
            string line = ZPath.Parse(path) is { IsRoot: false } own ? own.Parent.Value : "";
            List<TreeChange> changes = tree.Of(path);
            if (holders.Contains(line) && IsContender(path) && changes[^1].Type != WatchEventType.NodeDeleted
                && changes[0] is { Process: { } waiter } created)
            {
                yield return new StoryRow(created.At, waiter, StoryRowKind.Hold,
                    $"waits for {line}, which {string.Join(" and ", holders[line])} holds when the run fails");
            }
        }
    }

    // The names of contenders end with a sequence number. Other children may be lines or data.
    private static bool IsContender(string path) =>
        path.Length > 10 && !path.AsSpan(path.Length - 10).ContainsAnyExceptInRange('0', '9');
}
