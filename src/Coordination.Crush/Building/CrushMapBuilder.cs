namespace Coordination.Crush;

/// <summary>Builds a new map. The calls are nested like the hierarchy that they build.</summary>
/// <example><code>
/// CrushMap map = new CrushMapBuilder("host", "rack", "root")
///     .Add("root", "default", root => root
///         .Add("rack", "r1", rack => rack
///             .Add("host", "h1", host => host.Device(0).Device(1, 2.0))
///             .Add("host", "h2", host => host.Device(2).Device(3)))
///         .Add("rack", "r2", rack => rack
///             .Add("host", "h3", host => host.Device(4, 1.5, deviceClass: "ssd"))))
///     .ReplicatedRule("by-rack", "default", "rack")
///     .Build();
/// </code></example>
public sealed class CrushMapBuilder
{
    private readonly MapDraft _draft = new() { Tunables = Tunables.Jewel };
    private readonly List<Action<CrushMapEditor>> _rules = [];

    /// <param name="bucketTypes">
    /// The names of the bucket types, from the lowest level up. They become types 1, 2 and so on. Devices have type 0.
    /// </param>
    /// <exception cref="CrushEditException">A name is given twice or is not a valid name.</exception>
    public CrushMapBuilder(params ReadOnlySpan<string> bucketTypes)
    {
        _draft.TypeNames.Set(0, "device");
        for (int i = 0; i < bucketTypes.Length; i++)
        {
            NameRules.Check(bucketTypes[i]);
            if (_draft.TypeNames.Contains(bucketTypes[i]))
                throw new CrushEditException($"Type '{bucketTypes[i]}' is given twice.");
            _draft.TypeNames.Set(i + 1, bucketTypes[i]);
        }
    }

    /// <summary>Sets the tunables. Default: <see cref="Tunables.Jewel"/>.</summary>
    public CrushMapBuilder With(Tunables tunables)
    {
        ArgumentNullException.ThrowIfNull(tunables);
        _draft.Tunables = tunables;
        return this;
    }

    /// <summary>Adds a root. <paramref name="contents"/> adds the items below it.</summary>
    /// <exception cref="CrushEditException">
    /// The type is unknown, two items have one name, a device has two names, or the weights are too large. One device
    /// may be in several buckets.
    /// </exception>
    public CrushMapBuilder Add(string type, string name, Action<BucketContents> contents,
        BucketAlgorithm? algorithm = null)
    {
        ArgumentNullException.ThrowIfNull(contents);
        BucketContents.Make(_draft, type, name, contents, algorithm);
        return this;
    }

    /// <summary>
    /// Adds a rule for replicated data: no two replicas share a bucket of the failure domain's type
    /// (<see cref="CrushMapEditor.AddReplicatedRule"/>).
    /// </summary>
    public CrushMapBuilder ReplicatedRule(string name, string root, string failureDomain, string? deviceClass = null)
    {
        _rules.Add(editor => editor.AddReplicatedRule(name, root, failureDomain, deviceClass));
        return this;
    }

    /// <summary>
    /// Adds a rule for erasure-coded data, in which each position has its own chunk. If no device is found for a
    /// position, it stays empty, and the others keep their places. Its kind is <see cref="RuleKind.Erasure"/>.
    /// </summary>
    public CrushMapBuilder ErasureRule(string name, string root, string failureDomain, string? deviceClass = null)
    {
        _rules.Add(editor => editor.AddErasureRule(name, root, failureDomain, deviceClass));
        return this;
    }

    /// <summary>Builds the map. Rules are made last, so they may name items that were added after them.</summary>
    /// <exception cref="CrushEditException">A rule names something that does not exist.</exception>
    public CrushMap Build()
    {
        var editor = new CrushMapEditor(new MapDraft(_draft)).RebuildClassShadows();
        foreach (Action<CrushMapEditor> rule in _rules)
            rule(editor);
        return editor.ToMap();
    }
}
