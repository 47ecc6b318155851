namespace Coordination.Recipes.Caching;

/// <summary>
/// Gets a <see cref="CacheFold"/> past points that cannot be known. A state of a znode that is replaced before it is
/// read is gone for ever. Under a steady load every point may have such a state. Then each of these znodes takes its
/// next known state early. The points up to there were unknown anyway.
/// </summary>
internal static class MixedPoint
{
    /// <summary>Finds the last point at which each znode has a known state, or gets one later; -1 for none.</summary>
    /// <param name="events">The events.</param>
    /// <param name="changed">Their znodes, rewound.</param>
    public static int Find(List<ChangedZnode.Event> events, IEnumerable<ChangedZnode> changed)
    {
        Dictionary<ChangedZnode, int> unknownAfter =
            changed.Where(static znode => !znode.IsKnown).ToDictionary(static znode => znode, static _ => -1);
        int point = -1;
        for (int i = 0; i < events.Count; i++)
        {
            if (events[i].Znode is not { } znode)
            {
                point = i;
                continue;
            }

            znode.Play(events[i], takesOlder: false);
            if (znode.IsKnown)
                unknownAfter.Remove(znode);
            else
                unknownAfter.TryAdd(znode, point);
        }

        return unknownAfter.Values.Append(point).Min();
    }

    /// <summary>Plays and removes the events behind a point that lead its unknown znodes to a known state.</summary>
    /// <param name="events">The events. Their znodes are played up to the point.</param>
    /// <param name="point">The index of the point.</param>
    /// <returns>The position of the last of these events; 0 for none.</returns>
    public static long PlayAhead(List<ChangedZnode.Event> events, int point)
    {
        long last = 0;
        int kept = point;
        for (int i = point; i < events.Count; i++)
        {
            if (events[i].Znode is { IsKnown: false } znode)
            {
                znode.Play(events[i], takesOlder: false);
                last = events[i].Position;
            }
            else
            {
                events[kept++] = events[i];
            }
        }

        events.RemoveRange(kept, events.Count - kept);
        return last;
    }
}
