using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>Some znodes of an image, in the order of the lengths of their paths. So parents come first.</summary>
/// <remarks>It keeps no paths. A hundred thousand of them would be work for the garbage collector.</remarks>
internal sealed class ChangedPaths(TreeImage image)
{
    // A character has up to three bytes in UTF-8.
    private const int LongestPath = SnapshotFormat.MostTextBytes / 3;

    private readonly List<(int Length, int Slot)> _znodes = [];
    private char[] _path = new char[256];

    public int Count => _znodes.Count;

    /// <summary>The length of all paths, in characters.</summary>
    public long Length { get; private set; }

    public Znode this[int index] => image[_znodes[index].Slot];

    /// <summary>Adds a znode. Returns false if its path is too long for a snapshot, or a name is damaged.</summary>
    public bool TryAdd(Znode znode)
    {
        long length = 0;
        for (int slot = znode.Slot; slot != ZnodeStore.RootSlot && length <= LongestPath; slot = image[slot].ParentSlot)
            length += image[slot].NameLength + 1;
        if (length > LongestPath)
            return false;
        _znodes.Add(((int)length, znode.Slot));
        Length += length;
        return PathHash.Of(PathHash.Root(image.Settings.PathSeed), PathOf(Count - 1)) == znode.PathHash;
    }

    /// <summary>Call it after the last <see cref="TryAdd"/>.</summary>
    public void Sort() => _znodes.Sort();

    /// <summary>Returns a path, which is valid until the next call.</summary>
    public ReadOnlySpan<char> PathOf(int index)
    {
        (int length, int slot) = _znodes[index];
        if (length == 0)
            return "/";
        if (_path.Length < length)
            _path = new char[2 * length];
        for (int end = length; slot != ZnodeStore.RootSlot; slot = image[slot].ParentSlot)
        {
            int start = end - image[slot].NameLength;
            image[slot].CopyNameTo(_path.AsSpan(start..end));
            end = start - 1;
            _path[end] = '/';
        }

        return _path.AsSpan(0, length);
    }
}
