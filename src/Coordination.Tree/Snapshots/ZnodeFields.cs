using System.Runtime.CompilerServices;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>All that a snapshot has of a znode, except for its place in the tree.</summary>
internal readonly ref struct ZnodeFields
{
    private readonly long _czxid;
    private readonly long _mzxid;
    private readonly long _ctimeMs;
    private readonly long _mtimeMs;
    private readonly int _version;

    /// <summary>Reads the fields. They are valid only if the record is not bad afterwards.</summary>
    /// <param name="record">The record.</param>
    /// <param name="acls">The number of ACLs that earlier znodes have brought.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ZnodeFields(scoped ref RecordReader record, int acls)
    {
        HasNoData = record.Flag("whether a znode has no data");
        Data = record.Bytes(SnapshotFormat.MostDataBytes, "the length of data");
        _czxid = record.Int64();
        _mzxid = record.Int64();
        _ctimeMs = record.Int64();
        _mtimeMs = record.Int64();
        _version = record.Int32("a version");
        AclNumber = record.Count(acls, "the number of an ACL");
        NewAcl = AclNumber == acls ? ReadAcl(ref record) : null;
        More = record.Flag("whether a znode is more than plain") ? ReadExtension(ref record) : null;
        if (HasNoData && !Data.IsEmpty)
            record.Fail("a znode without data has some");
    }

    public bool HasNoData { get; }

    public ReadOnlySpan<byte> Data { get; }

    /// <summary>The number of the ACL in the snapshot.</summary>
    public int AclNumber { get; }

    /// <summary>The ACL, if no earlier znode has it.</summary>
    public IReadOnlyList<Acl>? NewAcl { get; }

    /// <summary>The rare fields, without children; null for a plain znode.</summary>
    public ZnodeExtension? More { get; }

    /// <summary>Returns the header for a place. It lacks the number that the ACL has in the tree.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ZnodeHeader HeaderAt(ulong pathHash, int parentSlot) => new(pathHash, parentSlot, aclId: 0, _czxid, _ctimeMs)
    {
        Mzxid = _mzxid,
        MtimeMs = _mtimeMs,
        Version = _version,
    };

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
