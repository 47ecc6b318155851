namespace Coordination.Calls;

/// <summary>
/// Converts the paths of a client into paths of the ensemble, and back. Without a chroot both are the same.
/// </summary>
internal sealed class Chroot
{
    private readonly string _root;

    private Chroot(string root) => _root = root;

    public static Chroot? For(ZPath root) => root.IsRoot ? null : new Chroot(root.Value);

    /// <summary>The client's root, as a path of the ensemble.</summary>
    public ZPath Root => ZPath.Trusted(_root);

    public ZPath Add(ZPath path)
    {
        if (path.IsPrefixOnly)
            return ZPath.SequentialPrefix(_root + path.Value);
        return ZPath.Trusted(path.IsRoot ? _root : _root + path.Value);
    }

    /// <summary>Like <see cref="Add"/>, for a path that gets a number at its end. The root keeps its slash.</summary>
    public ZPath AddToPrefix(ZPath path) => path.IsRoot ? ZPath.SequentialPrefix(_root + "/") : Add(path);

    /// <summary>Removes the chroot from a path of the ensemble. A path outside the chroot stays as it is.</summary>
    public ZPath Strip(ZPath path)
    {
        string value = path.Value;
        if (value.Length == _root.Length && value == _root)
            return ZPath.Root;
        return Covers(path) ? ZPath.Trusted(value[_root.Length..]) : path;
    }

    public bool Covers(ZPath path) => path.IsAtOrBelow(Root);
}
