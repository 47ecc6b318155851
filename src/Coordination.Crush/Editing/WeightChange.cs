namespace Coordination.Crush;

/// <summary>
/// Changes one weight, in the map and in its weight sets, and the weights above it up to the roots (FACTS §14).
/// </summary>
internal static class WeightChange
{
    /// <summary>Changes the weight of an item in every bucket that holds it.</summary>
    /// <exception cref="CrushEditException">No bucket holds the item.</exception>
    public static void Everywhere(MapDraft draft, int item, uint weight)
    {
        List<Bucket> holders = [.. draft.ParentsOf(item)];
        if (holders.Count == 0)
            throw new CrushEditException($"No bucket holds '{draft.ItemNames[item]}': it has no weight of its own.");
        foreach (Bucket holder in holders)
        {
            GiveVectorsEarly(draft, holder);
            Set(draft, holder.Id, item, weight, alsoInWeightSets: true);
        }
    }

    /// <param name="draft">The map.</param>
    /// <param name="bucketId">The bucket that holds the item.</param>
    /// <param name="item">The item.</param>
    /// <param name="weight">Its new weight, 16.16.</param>
    /// <param name="alsoInWeightSets">Whether the item's entries in the weight sets become the weight too.</param>
    public static void Set(MapDraft draft, int bucketId, int item, uint weight, bool alsoInWeightSets)
    {
        SetInParents(draft, SetOwn(draft, bucketId, item, weight));
        int slot = CrushItem.Slot(bucketId);
        foreach (WeightSet set in draft.WeightSets.Values)
        {
            foreach (Bucket bucket in draft.ExistingBuckets)
                set.GiveVectors(bucket);
            if (alsoInWeightSets && set.Entries.TryGetValue(slot, out WeightSetEntry? entry))
                set.Entries[slot] = entry.WithWeight(draft.Find(bucketId)!.IndexOf(item), weight);  // SetOwn found it
            HashSet<int> summed = [];
            foreach (Bucket bucket in draft.ExistingBuckets)
                SumChildren(draft, set, bucket, summed);
        }
    }

    private static Bucket SetOwn(MapDraft draft, int bucketId, int item, uint weight)
    {
        Bucket bucket = draft.Find(bucketId) ?? throw new CrushEditException($"Bucket {bucketId} does not exist.");
        int index = bucket.IndexOf(item);
        if (index < 0)
            throw new CrushEditException($"Bucket {bucketId} does not hold item {item}.");
        uint[] weights = bucket.ItemWeights.ToArray();
        if (bucket.Algorithm == BucketAlgorithm.Uniform)
            Array.Fill(weights, weight);
        else
            weights[index] = weight;
        bucket = BucketShape.With(bucket, bucket.ItemArray, weights, draft.Tunables.StrawCalcVersion);
        draft.Put(bucket);
        return bucket;
    }

    /// <summary>Sets the bucket's weight in its parents, up to the roots.</summary>
    private static void SetInParents(MapDraft draft, Bucket bucket)
    {
        foreach (Bucket parent in draft.ParentsOf(bucket.Id).ToList())
        {
            GiveVectorsEarly(draft, parent);
            SetInParents(draft, SetOwn(draft, parent.Id, bucket.Id, bucket.Weight.Fixed));
        }
    }

    /// <summary>
    /// Gives the bucket its vectors before its weights change, if it comes after the first bucket of a set; otherwise
    /// they are given later. This is Ceph's order. It shows in a uniform bucket, in which one weight changes all.
    /// </summary>
    private static void GiveVectorsEarly(MapDraft draft, Bucket bucket)
    {
        foreach (WeightSet set in draft.WeightSets.Values)
        {
            if (set.FirstSlot < CrushItem.Slot(bucket.Id))
                set.GiveVectors(bucket);
        }
    }

    /// <summary>
    /// Writes the sums of the child buckets' vectors, position by position, into the vectors of a bucket. The children
    /// come first, and no bucket is summed twice. If a bucket lists a child twice, only the first entry gets the sum.
    /// </summary>
    private static void SumChildren(MapDraft draft, WeightSet set, Bucket bucket, HashSet<int> summed)
    {
        if (!summed.Add(bucket.Id) || set[bucket.Id] is not { } entry)
            return;
        uint[][]? positions = null;
        HashSet<int> seen = [];
        for (int i = 0; i < bucket.Items.Length; i++)
        {
            if (draft.Find(bucket.Items[i]) is not { } child || !seen.Add(child.Id))
                continue;
            SumChildren(draft, set, child, summed);
            if (set[child.Id] is not { } below)
                continue;
            positions ??= entry.CopyPositions();
            for (int p = 0; p < Math.Min(positions.Length, below.PositionCount); p++)
                positions[p][i] = Sum(below.WeightsAt(p));
        }
        if (positions is not null)
            set.Entries[CrushItem.Slot(bucket.Id)] = new WeightSetEntry(positions, entry.IdArray);
    }

    public static uint Sum(ReadOnlySpan<uint> weights)
    {
        uint sum = 0;
        foreach (uint weight in weights)
            sum += weight;
        return sum;
    }
}
