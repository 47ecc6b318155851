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
        bool hasNoData = record.Flag("whether a znode has no data");
        ReadOnlySpan<byte> data = record.Bytes(SnapshotFormat.MostDataBytes, "the length of data");
        long czxid = record.Int64();
        long mzxid = record.Int64();
        long ctimeMs = record.Int64();
        long mtimeMs = record.Int64();
        int version = record.Int32("a version");
        int acl = record.Count(_acls, "the number of an ACL");
        IReadOnlyList<Acl>? newAcl = acl == _acls ? ReadAcl(ref record) : null;
        ZnodeExtension? more = record.Flag("whether a znode is more than plain") ? ReadExtension(ref record) : null;
        if (hasNoData && !data.IsEmpty)
            record.Fail("a znode without data has some");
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
        var header = new ZnodeHeader(pathHash, parentSlot, aclId: 0, czxid, ctimeMs)
        {
            Mzxid = mzxid,
            MtimeMs = mtimeMs,
            Version = version,
        };
        var znode = new Znode(name, data, header, hasNoData, segments);
        into.Add(new ReadZnode(more is null ? znode : znode.With(more), parentSlot, acl, newAcl));
        if (newAcl is not null)
            _acls++;
        if (depth == _line.Length)
            Array.Resize(ref _line, 2 * depth);
        _line[depth] = (Count, pathHash);
        _levels = depth + 1;
        Count++;
    }

    private static ZnodeExtension ReadExtension(ref RecordReader record)
    {
        long pzxid = record.Int64();
        int creates = record.Int32("a number of creates");
        int aversion = record.Int32("an ACL version");
        byte kind = record.Byte();
        if (kind > (byte)ZnodeKind.Ttl)
            record.Fail("a znode is of an unknown kind");
        return new ZnodeExtension
        {
            Pzxid = pzxid,
            Creates = creates,
            Aversion = aversion,
            Kind = (ZnodeKind)kind,
            Owner = record.Int64(),
        };
    }

    private static IReadOnlyList<Acl> ReadAcl(ref RecordReader record)
    {
        int count = record.Count(SnapshotFormat.MostAclEntries, "the number of entries of an ACL");
        var acl = new List<Acl>();
        for (int i = 0; i < count && !record.IsBad; i++)
        {
            var permissions = (Permissions)record.Int32("permissions");
            string scheme = record.Text(SnapshotFormat.MostTextBytes, "a scheme");
            acl.Add(new Acl(permissions, new AuthId(scheme, record.Text(SnapshotFormat.MostTextBytes, "an id"))));
        }

        return acl.AsReadOnly();
    }
}
