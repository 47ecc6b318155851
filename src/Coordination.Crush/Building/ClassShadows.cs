namespace Coordination.Crush;

/// <summary>
/// The shadow trees of device classes. For every class, each hierarchy has a copy that holds only the devices of that
/// class. So a rule can start from <c>root~ssd</c> (FACTS §12). Users do not see the copies, and every change of the
/// original changes them too.
/// </summary>
internal sealed class ClassShadows
{
    private readonly MapDraft _draft;
    private readonly SortedDictionary<int, SortedDictionary<int, int>> _recorded;
    private readonly HashSet<int> _recordedIds = [];

    // No id above it is free, as no bucket is removed while the shadows are made.
    private int _nextId = -1;

    private ClassShadows(MapDraft draft, SortedDictionary<int, SortedDictionary<int, int>> recorded)
    {
        (_draft, _recorded) = (draft, recorded);
        foreach (var shadows in recorded.Values)
            _recordedIds.UnionWith(shadows.Values);
    }

    /// <summary>Makes the shadow trees of a map that has none.</summary>
    /// <param name="draft">The map.</param>
    /// <param name="recorded">Ids that shadow buckets had before, or that a text asks for: bucket → class → id.</param>
    public static void Populate(MapDraft draft, SortedDictionary<int, SortedDictionary<int, int>> recorded)
    {
        var shadows = new ClassShadows(draft, recorded);
        foreach (Bucket root in draft.Roots())
        {
            if (draft.IsShadow(root.Id))
                continue;
            foreach (var (classId, _) in draft.ClassNames)
            {
                // Ceph stops the whole work silently at a bucket that cannot be cloned.
                if (shadows.Clone(root, classId) is null)
                    return;
            }
        }
    }

    /// <summary>Removes unused classes and makes the shadow trees again, with the ids that they had.</summary>
    /// <param name="draft">The map.</param>
    /// <param name="change">
    /// Changes the map while it has no shadow trees, and the ids that they will get. Null: no change.
    /// </param>
    public static void Rebuild(MapDraft draft, Action? change = null)
    {
        ForgetUnusedClasses(draft);
        List<Bucket> roots = [.. draft.Roots().Where(root => draft.IsShadow(root.Id))];
        foreach (Bucket root in roots)
            Delete(draft, root);
        if (roots.Count > 0)
            draft.FitWeightSets();
        change?.Invoke();
        var recorded = new SortedDictionary<int, SortedDictionary<int, int>>(draft.ShadowIds);
        draft.ShadowIds.Clear();
        Populate(draft, recorded);
    }

    private static void ForgetUnusedClasses(MapDraft draft)
    {
        var used = new HashSet<int>();
        foreach (var (item, classId) in draft.ItemClasses)
        {
            if (item >= 0)
                used.Add(classId);
        }
        foreach (Rule rule in draft.Rules.OfType<Rule>())
        {
            foreach (RuleStep step in rule.Steps)
            {
                if (step.Op == RuleOp.Take && step.Arg1 < 0
                    && draft.ItemClasses.TryGetValue(step.Arg1, out int classId))
                    used.Add(classId);
            }
        }
        foreach (int classId in draft.ClassNames.Select(c => c.Key).Where(c => !used.Contains(c)).ToList())
            draft.ClassNames.Remove(classId);
    }

    private static void Delete(MapDraft draft, Bucket shadow)
    {
        foreach (int item in shadow.Items)
        {
            if (draft.Find(item) is { } child)
                Delete(draft, child);
        }
        draft.Buckets[CrushItem.Slot(shadow.Id)] = null;
        draft.ItemNames.Remove(shadow.Id);
        draft.ItemClasses.Remove(shadow.Id);
    }

    /// <returns>The shadow of the bucket for the class; null if it cannot be made.</returns>
    private Bucket? Clone(Bucket original, int classId)
    {
        string name = $"{_draft.ItemNames[original.Id]}~{_draft.ClassNames[classId]}";
        if (_draft.ItemNames.TryGetId(name, out int existing))
            return _draft.Find(existing);

        List<int> items = [], originalIndexes = [];
        List<uint> weights = [];
        for (int i = 0; i < original.Items.Length; i++)
        {
            int item = original.Items[i];
            uint weight = original.ItemWeights[i];
            if (item >= 0)
            {
                if (!_draft.ItemClasses.TryGetValue(item, out int itsClass) || itsClass != classId)
                    continue;
            }
            else
            {
                // Not null: HierarchyCheck refused dangling ids.
                Bucket? child = Clone(_draft.Find(item)!, classId);
                if (child is null)
                    return null;
                (item, weight) = (child.Id, child.Weight.Fixed);
            }
            items.Add(item);
            weights.Add(weight);
            originalIndexes.Add(i);
        }
        if (original.Algorithm == BucketAlgorithm.Uniform && items.Count > 0)
            return null;

        int id = IdFor(original.Id, classId);
        Bucket shadow = BucketShape.Create(id, original.Type, original.Algorithm, original.HashType,
            [.. items], [.. weights],
            _draft.Tunables.StrawCalcVersion);
        _draft.Put(shadow);
        _draft.ItemNames.Set(id, name);
        _draft.ItemClasses[id] = classId;
        if (!_draft.ShadowIds.TryGetValue(original.Id, out var shadows))
            _draft.ShadowIds[original.Id] = shadows = [];
        shadows[classId] = id;
        CloneWeightSets(original, shadow, originalIndexes);
        return shadow;
    }

    private int IdFor(int originalId, int classId)
    {
        if (_recorded.TryGetValue(originalId, out var shadows) && shadows.TryGetValue(classId, out int recorded))
            return recorded;
        while (_draft.Find(_nextId) is not null || _recordedIds.Contains(_nextId))
            _nextId--;
        return _nextId;
    }

    /// <summary>
    /// Gives the shadow as many positions as the original has. The entry of a child bucket is the sum over its own
    /// shadow, but only at the last position. At the others Ceph leaves it 0.
    /// </summary>
    private void CloneWeightSets(Bucket original, Bucket shadow, List<int> originalIndexes)
    {
        foreach (WeightSet set in _draft.WeightSets.Values)
        {
            if (set[original.Id] is not { PositionCount: > 0 } entry || shadow.Algorithm != BucketAlgorithm.Straw2)
                continue;
            var positions = new uint[entry.PositionCount][];
            for (int p = 0; p < positions.Length; p++)
            {
                uint[] weights = positions[p] = new uint[shadow.Items.Length];
                for (int i = 0; i < weights.Length; i++)
                {
                    weights[i] =
                        shadow.Items[i] >= 0 ? entry.WeightsAt(p)[originalIndexes[i]]
                        : p == positions.Length - 1 ? SumOf(set, shadow.Items[i], p)
                        : 0;
                }
            }
            set.Entries[CrushItem.Slot(shadow.Id)] = new WeightSetEntry(positions, []);
        }
    }

    private static uint SumOf(WeightSet set, int bucketId, int position)
    {
        uint sum = 0;
        if (set[bucketId] is { PositionCount: > 0 } entry)
        {
            foreach (uint weight in entry.WeightsAt(Math.Min(position, entry.PositionCount - 1)))
                sum += weight;
        }
        return sum;
    }
}
