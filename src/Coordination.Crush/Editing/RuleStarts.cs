namespace Coordination.Crush;

/// <summary>
/// Keeps the buckets from which rules start. As in Ceph, <see cref="ClassShadows"/> stops silently at a uniform bucket.
/// A rule that takes one of the missing shadows would place nothing.
/// </summary>
internal static class RuleStarts
{
    /// <remarks>A start that was missing before is ignored, so that such a map can be mended.</remarks>
    /// <exception cref="CrushEditException">An edit has removed a bucket from which a rule starts.</exception>
    public static void CheckKept(MapDraft before, MapDraft after)
    {
        for (int id = 0; id < after.Rules.Count; id++)
        {
            foreach (RuleStep step in after.Rules[id] is { } rule ? rule.Steps : [])
            {
                if (step.Op != RuleOp.Take || !IsLost(before, after, step.Arg1))
                    continue;
                throw new CrushEditException(
                    $"Rule '{after.RuleNames[id]}' would lose its start '{before.ItemNames[step.Arg1]}', and place "
                    + "nothing there. Device classes need buckets that are not uniform.");
            }
        }
    }

    // A bucket that the same edit makes can get the id of a lost shadow.
    private static bool IsLost(MapDraft before, MapDraft after, int start) => before.Find(start) is not null
        && (after.Find(start) is null || (before.IsShadow(start) && !after.IsShadow(start)));
}
