using System.Globalization;
using Coordination.Crush;

namespace Coordination.Recipes.Placement;

/// <summary>One bucket or device in a picture of the hierarchy.</summary>
/// <param name="Item">Its id.</param>
/// <param name="Level">The number of buckets above it.</param>
/// <param name="Weight">Its weight in the bucket above, or its own for a root.</param>
internal readonly record struct TreeRow(int Item, int Level, Weight Weight)
{
    /// <summary>The weight as text. That of a text map would be negative from 32,768 on.</summary>
    public string ShownWeight => WeightText.Format(Weight.Fixed / 65536f, decimals: 5);

    /// <summary>Lists the hierarchy, each bucket before its contents, without the shadows of classes.</summary>
    public static List<TreeRow> All(CrushMap map)
    {
        List<TreeRow> rows = [];
        foreach (Bucket root in map.Roots().Where(root => !map.IsShadow(root)))
            Add(map, root.Id, 0, root.Weight, rows);
        return rows;
    }

    public string NameIn(CrushMap map) =>
        map.ItemNames[Item] ?? Item.ToString(CultureInfo.InvariantCulture);

    public string TypeIn(CrushMap map) => map.FindBucket(Item) is { } bucket
        ? map.TypeNames[bucket.Type] ?? bucket.Type.ToString(CultureInfo.InvariantCulture) : "";

    private static void Add(CrushMap map, int item, int level, Weight weight, List<TreeRow> rows)
    {
        rows.Add(new TreeRow(item, level, weight));
        if (map.FindBucket(item) is not { } bucket)
            return;
        for (int i = 0; i < bucket.Items.Length; i++)
            Add(map, bucket.Items[i], level + 1, new Weight(bucket.ItemWeights[i]), rows);
    }
}
