using System.Collections;

namespace Coordination.Crush;

/// <summary>Names by number, in ascending order of the numbers: types, items, rules or classes.</summary>
public sealed class NameTable : IReadOnlyCollection<KeyValuePair<int, string>>
{
    private readonly SortedDictionary<int, string> _names = [];
    private readonly Dictionary<string, int> _ids = new(StringComparer.Ordinal);

    // For a name that several numbers share: all but the lowest, which is in _ids. No set is empty.
    private readonly Dictionary<string, SortedSet<int>> _higherIds = new(StringComparer.Ordinal);

    internal NameTable()
    {
    }

    internal NameTable(NameTable other)
    {
        foreach (var (id, name) in other)
            Set(id, name);
    }

    /// <summary>The number of names.</summary>
    public int Count => _names.Count;

    /// <summary>Finds the number of a name. If two numbers share a name, it is the lower one.</summary>
    public bool TryGetId(string name, out int id) => _ids.TryGetValue(name, out id);

    /// <summary>The name of a number; null if it has none.</summary>
    public string? this[int id] => _names.GetValueOrDefault(id);

    /// <inheritdoc/>
    public IEnumerator<KeyValuePair<int, string>> GetEnumerator() => _names.GetEnumerator();

    internal bool Contains(string name) => _ids.ContainsKey(name);

    internal void Set(int id, string name)
    {
        Remove(id);
        _names[id] = name;
        if (_ids.TryAdd(name, id))
            return;
        if (!_higherIds.TryGetValue(name, out SortedSet<int>? higher))
            _higherIds[name] = higher = [];
        higher.Add(Math.Max(id, _ids[name]));
        _ids[name] = Math.Min(id, _ids[name]);
    }

    internal void Remove(int id)
    {
        if (!_names.Remove(id, out string? name))
            return;
        if (!_higherIds.TryGetValue(name, out SortedSet<int>? higher))
        {
            _ids.Remove(name);
            return;
        }
        if (!higher.Remove(id))
        {
            _ids[name] = higher.Min;
            higher.Remove(higher.Min);
        }
        if (higher.Count == 0)
            _higherIds.Remove(name);
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
