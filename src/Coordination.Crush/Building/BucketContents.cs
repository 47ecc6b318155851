using System.Globalization;

namespace Coordination.Crush;

/// <summary>Adds items to a bucket that a <see cref="CrushMapBuilder"/> makes.</summary>
public sealed class BucketContents
{
    private readonly MapDraft _draft;
    private readonly List<int> _items = [];
    private readonly List<uint> _weights = [];

    private BucketContents(MapDraft draft) => _draft = draft;

    /// <summary>Adds a device. As in Ceph, several buckets may hold the same device.</summary>
    /// <param name="id">The device's id, from 0.</param>
    /// <param name="weight">The device's weight; null: 1.0.</param>
    /// <param name="name">The device's name; null: the name that it has, or else <c>osd.</c> and the id.</param>
    /// <param name="deviceClass">The device's class, such as <c>ssd</c>; null: the class that it has, if any.</param>
    /// <exception cref="CrushEditException">
    /// The id is out of range, the name belongs to another item, or the device has another name already.
    /// </exception>
    public BucketContents Device(int id, Weight? weight = null, string? name = null, string? deviceClass = null)
    {
        name ??= _draft.ItemNames[id] ?? string.Create(CultureInfo.InvariantCulture, $"osd.{id}");
        NameRules.Check(name);
        if (id is < 0 or > CrushLimits.MaxDeviceId)
            throw new CrushEditException($"Device id {id}, but 0 to {CrushLimits.MaxDeviceId} are possible.");
        if (_draft.ItemNames.TryGetId(name, out int other) && other != id)
            throw new CrushEditException($"'{name}' is the name of another item.");
        if (_draft.ItemNames[id] is { } known && known != name)
            throw new CrushEditException($"Device {id} has the name '{known}' already, so it cannot be '{name}'.");
        _draft.ItemNames.Set(id, name);
        if (deviceClass is not null)
        {
            NameRules.Check(deviceClass);
            _draft.ItemClasses[id] = MapCompiler.ClassId(_draft, deviceClass);
        }
        return Hold(id, weight ?? Weight.One);
    }

    /// <summary>Adds a bucket inside this one.</summary>
    /// <exception cref="CrushEditException">
    /// The type is unknown, two items have one name, a device has two names, or the weights are too large.
    /// </exception>
    public BucketContents Add(string type, string name, Action<BucketContents> contents,
        BucketAlgorithm? algorithm = null)
    {
        ArgumentNullException.ThrowIfNull(contents);
        Bucket bucket = Make(_draft, type, name, contents, algorithm);
        return Hold(bucket.Id, bucket.Weight);
    }

    internal static Bucket Make(MapDraft draft, string type, string name, Action<BucketContents> contents,
        BucketAlgorithm? algorithm)
    {
        NameRules.Check(name);
        if (!draft.TypeNames.TryGetId(type, out int typeId) || typeId == 0)
            throw new CrushEditException($"There is no bucket type '{type}'.");
        CheckUnused(draft, name);
        var made = new BucketContents(draft);
        contents(made);
        CheckUnused(draft, name);       // The items below get their names first, and one may have taken this name.
        int id = draft.Buckets.IndexOf(null) is var free and >= 0 ? -1 - free : -1 - draft.Buckets.Count;
        Bucket bucket = BucketShape.Create(id, typeId, algorithm ?? draft.Tunables.DefaultAlgorithm, 0,
            [.. made._items], [.. made._weights], draft.Tunables.StrawCalcVersion);
        draft.Put(bucket);
        draft.ItemNames.Set(id, name);
        return bucket;
    }

    private static void CheckUnused(MapDraft draft, string name)
    {
        if (draft.ItemNames.Contains(name))
            throw new CrushEditException($"'{name}' exists already.");
    }

    private BucketContents Hold(int item, Weight weight)
    {
        _items.Add(item);
        _weights.Add(weight.Fixed);
        return this;
    }
}
