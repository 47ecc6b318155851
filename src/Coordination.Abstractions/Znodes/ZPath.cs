using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;

namespace Coordination;

/// <summary>
/// The path of a znode, for example <c>/app/config</c>. A <see cref="string"/> converts to it implicitly, and an
/// invalid path throws <see cref="ArgumentException"/>.
/// </summary>
/// <remarks>
/// <para>The rules are those of ZooKeeper (<c>PathUtils.validatePath</c>). A path is absolute and has no slash at its
/// end. No name is empty, <c>.</c> or <c>..</c>. Control, surrogate, private-use and special characters are not
/// allowed. Paths are compared by ordinal.</para>
/// <para>Each conversion checks the path, so keep a <see cref="ZPath"/> that you use often. Only the path of a
/// sequential znode may end with a slash: see <see cref="SequentialPrefix"/>.</para>
/// </remarks>
[JsonConverter(typeof(ZPathJsonConverter))]
public readonly struct ZPath : IEquatable<ZPath>, IComparable<ZPath>
{
    private readonly string? _value;

    private ZPath(string value, bool isPrefix)
    {
        _value = value;
        IsPrefixOnly = isPrefix;
    }

    /// <summary>The root, <c>/</c>. This is also the default value.</summary>
    public static ZPath Root => default;

    /// <summary>The path as text.</summary>
    public string Value => _value ?? "/";

    /// <summary>Whether this is the root.</summary>
    public bool IsRoot => Value.Length == 1;

    /// <summary>
    /// Whether the path is valid only with a number at its end, as <c>/locks/</c>. Such a path can only be used to
    /// create sequential znodes.
    /// </summary>
    public bool IsPrefixOnly { get; }

    /// <summary>The last name of the path: <c>b</c> for <c>/a/b</c>, and an empty one for the root.</summary>
    public ReadOnlySpan<char> Name => Value.AsSpan(Value.LastIndexOf('/') + 1);

    /// <summary>The path without its last name. The parent of the root is the root.</summary>
    public ZPath Parent
    {
        get
        {
            int slash = Value.LastIndexOf('/');
            return slash <= 0 ? Root : new ZPath(Value[..slash], isPrefix: false);
        }
    }

    /// <summary>The number of names in the path: 0 for the root, 2 for <c>/a/b</c>.</summary>
    public int Depth => IsRoot ? 0 : Value.AsSpan().Count('/');

    /// <summary>The names of the path, beginning at the root. The enumeration does not allocate.</summary>
    public ZPathSegments Segments => new(Value);

    /// <summary>Converts text to a path.</summary>
    /// <exception cref="ArgumentException">The path is invalid. The message tells the reason and the
    /// position.</exception>
    public static ZPath Parse(string path)
    {
        ArgumentNullException.ThrowIfNull(path);
        return ZPathRules.FindFault(path) is { } fault
            ? throw new ArgumentException($"The path '{path}' is not valid: {fault}.", nameof(path))
            : new ZPath(path, isPrefix: false);
    }

    /// <summary>Converts text to a path. Returns false if it is invalid.</summary>
    public static bool TryParse([NotNullWhen(true)] string? path, out ZPath result)
    {
        bool valid = path is not null && ZPathRules.FindFault(path) is null;
        result = valid ? new ZPath(path!, isPrefix: false) : default; // Not null: valid says so.
        return valid;
    }

    /// <summary>
    /// Converts text to a path for the creation of a sequential znode. It may end with a slash: the name of the znode
    /// is then only its number.
    /// </summary>
    /// <exception cref="ArgumentException">The path is invalid, even with a number at its end.</exception>
    public static ZPath SequentialPrefix(string path)
    {
        ArgumentNullException.ThrowIfNull(path);
        return TryParseSequentialPrefix(path, out ZPath result)
            ? result
            : throw new ArgumentException($"The path '{path}' is not valid: {ZPathRules.FindFault(path + "1")}.",
                nameof(path));
    }

    /// <summary>Like <see cref="SequentialPrefix"/>, but returns false if the text is invalid.</summary>
    public static bool TryParseSequentialPrefix([NotNullWhen(true)] string? path, out ZPath result)
    {
        result = default;
        if (path is null)
            return false;
        if (ZPathRules.FindFault(path) is null)
            result = new ZPath(path, isPrefix: false);
        // ZooKeeper checks it in the same way (PathUtils.validatePath with isSequential).
        else if (ZPathRules.FindFault(path + "1") is null)
            result = new ZPath(path, isPrefix: true);
        else
            return false;
        return true;
    }

    /// <summary>
    /// Returns the path of a child: <c>/a/b</c> for the child <c>b</c> of <c>/a</c>. The name may have several parts,
    /// as <c>b/c</c>.
    /// </summary>
    /// <exception cref="ArgumentException">The resulting path is invalid.</exception>
    public ZPath Child(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        return Parse(IsRoot ? "/" + name : $"{Value}/{name}");
    }

    /// <summary>Returns the path of a child, like <see cref="Child"/>: <c>parent / "name"</c>.</summary>
    public static ZPath operator /(ZPath parent, string name) => parent.Child(name);

    /// <summary>Whether this path is <paramref name="ancestor"/> or a descendant of it.</summary>
    public bool IsAtOrBelow(ZPath ancestor) =>
        ancestor.IsRoot
        || (Value.StartsWith(ancestor.Value, StringComparison.Ordinal)
            && (Value.Length == ancestor.Value.Length || Value[ancestor.Value.Length] == '/'));

    /// <summary>Converts text to a path, like <see cref="Parse"/>.</summary>
    public static implicit operator ZPath(string path) => Parse(path);

    /// <inheritdoc />
    public bool Equals(ZPath other) => string.Equals(Value, other.Value, StringComparison.Ordinal);

    /// <inheritdoc />
    public override bool Equals(object? obj) => obj is ZPath other && Equals(other);

    /// <inheritdoc />
    public override int GetHashCode() => Value.GetHashCode(StringComparison.Ordinal);

    /// <summary>Compares the text of the paths by ordinal. An ancestor comes before its descendants.</summary>
    public int CompareTo(ZPath other) => string.CompareOrdinal(Value, other.Value);

    /// <summary>Whether the paths are equal.</summary>
    public static bool operator ==(ZPath left, ZPath right) => left.Equals(right);

    /// <summary>Whether the paths are different.</summary>
    public static bool operator !=(ZPath left, ZPath right) => !left.Equals(right);

    /// <inheritdoc />
    public override string ToString() => Value;

    /// <summary>Wraps text that is known to be valid, such as a path that the tree has built.</summary>
    internal static ZPath Trusted(string value) => new(value, isPrefix: false);
}
