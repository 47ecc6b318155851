using System.Runtime.CompilerServices;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>
/// Reads the znodes of a snapshot and finds their places without the tree. The parent is the last znode that is one
/// level higher, and a new tree assigns slots in the order of the snapshot.
/// </summary>
/// <param name="pathSeed">The <see cref="TreeSettings.PathSeed"/>.</param>
/// <param name="segments">The memory for the records. The thread that links znodes does not use it: no record dies
/// while a tree is loaded.</param>
internal sealed class ZnodeReader(ulong pathSeed, RecordSegments segments)
{
    // The last znode read and its ancestors, by depth. Only the first _levels elements are valid.
    private (int Slot, ulong PathHash)[] _line = new (int Slot, ulong PathHash)[16];
    private int _levels;
    private char[] _name = new char[256];
    private int _acls;

    public int Count { get; private set; }

    /// <summary>Reads a znode, if it is complete and valid.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Read(ref RecordReader record, List<ReadZnode> into)
    {
        int depth = record.Count(Math.Min(_levels, SnapshotFormat.MostDepth), "the depth of a znode");
        ReadOnlySpan<byte> text = record.Bytes(SnapshotFormat.MostTextBytes, "the length of a name");
        int nameLength = RecordReader.Decode(text, ref _name);
        if (nameLength < 0)
            record.Fail("a name is not UTF-8");
        var fields = new ZnodeFields(ref record, _acls);
        if (record.IsBad)
            return;

        ReadOnlySpan<char> name = _name.AsSpan(0, nameLength);
        if (depth == 0 ? Count > 0 || !name.IsEmpty : !ZPathRules.IsName(name))
            record.Fail(depth == 0 ? "there is a second root, or the root has a name" : "a name is not valid");
        if (record.IsBad)
            return;

        (int parentSlot, ulong pathHash) = depth == 0
            ? (ZnodeStore.RootSlot, PathHash.Root(pathSeed))
            : (_line[depth - 1].Slot, PathHash.Child(_line[depth - 1].PathHash, name));
        var znode = new Znode(name, fields.Data, fields.HeaderAt(pathHash, parentSlot), fields.HasNoData, segments);
        into.Add(new ReadZnode(
            fields.More is { } more ? znode.With(more) : znode, parentSlot, fields.AclNumber, fields.NewAcl));
        if (fields.NewAcl is not null)
            _acls++;
        if (depth == _line.Length)
            Array.Resize(ref _line, 2 * depth);
        _line[depth] = (Count, pathHash);
        _levels = depth + 1;
        Count++;
    }
}
