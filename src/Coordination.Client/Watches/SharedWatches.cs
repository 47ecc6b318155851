using System.Diagnostics.CodeAnalysis;

namespace Coordination.Watches;

/// <summary>The shared watches, by path and depth. Used inside the client's gate only.</summary>
internal sealed class SharedWatches
{
    private readonly Dictionary<string, SharedWatch> _plain = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SharedWatch> _recursive = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SharedWatch>.AlternateLookup<ReadOnlySpan<char>> _recursiveBySpan;

    public SharedWatches() => _recursiveBySpan = _recursive.GetAlternateLookup<ReadOnlySpan<char>>();

    /// <summary>A copy of the list, because the caller may remove watches while it reads them.</summary>
    public SharedWatch[] All => [.. _plain.Values, .. _recursive.Values];

    public bool HasRecursive => _recursive.Count > 0;

    public SharedWatch GetOrAdd(ZPath path, bool isRecursive)
    {
        Dictionary<string, SharedWatch> watches = Of(isRecursive);
        if (!watches.TryGetValue(path.Value, out SharedWatch? watch))
            watches[path.Value] = watch = new SharedWatch(path, isRecursive);
        return watch;
    }

    /// <summary>Removes a watch. If another one has taken its place, that one stays.</summary>
    public void Remove(SharedWatch watch)
    {
        Dictionary<string, SharedWatch> watches = Of(watch.IsRecursive);
        if (watches.TryGetValue(watch.Path.Value, out SharedWatch? found) && found == watch)
            watches.Remove(watch.Path.Value);
    }

    public bool Has(ZPath path, bool isRecursive) => Of(isRecursive).ContainsKey(path.Value);

    /// <summary>As <see cref="Has"/>, but an unarmed watch does not count during its pause.</summary>
    public bool Covers(ZPath path, bool isRecursive) =>
        Of(isRecursive).GetValueOrDefault(path.Value) is { IsPausing: false } or { Arming: not WatchArming.Unarmed };

    public bool TryGetPlain(ZPath path, [NotNullWhen(true)] out SharedWatch? watch) =>
        _plain.TryGetValue(path.Value, out watch);

    public bool TryGetRecursive(ReadOnlySpan<char> path, [NotNullWhen(true)] out SharedWatch? watch) =>
        _recursiveBySpan.TryGetValue(path, out watch);

    private Dictionary<string, SharedWatch> Of(bool isRecursive) => isRecursive ? _recursive : _plain;
}
