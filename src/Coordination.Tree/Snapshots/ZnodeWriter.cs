using Coordination.Internal;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>Writes the <see cref="ZnodeFields"/> of an image's znodes.</summary>
internal sealed class ZnodeWriter(TreeImage image, RecordWriter records)
{
    private readonly int?[] _aclNumbers = new int?[image.Acls.Length]; // By the ids of the ACLs that were written.
    private int _aclsWritten;

    public void Write(Znode znode)
    {
        // This depends on the state of the znode, not on its extension, so that all replicas write the same.
        ref readonly ZnodeHeader header = ref znode.Fields;
        bool isPlain = znode.Extension is not { } more
            || (more is { Kind: ZnodeKind.Persistent, Creates: 0, Aversion: 0 } && more.Pzxid == header.Czxid);
        records.Flag(header.HasNoData);
        records.Bytes(znode.DataSpan);
        records.Int64(header.Czxid);
        records.Int64(header.Mzxid);
        records.Int64(header.CtimeMs);
        records.Int64(header.MtimeMs);
        records.Number(header.Version);
        WriteAcl(header.AclId);
        records.Flag(!isPlain);
        if (isPlain)
            return;

        records.Int64(znode.Pzxid);
        records.Number(znode.Creates);
        records.Number(znode.Aversion);
        records.Byte((byte)znode.Kind);
        bool isLost = znode.Kind == ZnodeKind.Ephemeral && PlantedBugs.IsOn(PlantedBugs.SnapshotLosesOwners);
        records.Int64(isLost ? 0 : znode.Owner);
    }

    private void WriteAcl(int id)
    {
        if (_aclNumbers[id] is { } number)
            records.Number(number);
        else
            WriteNewAcl(id);
    }

    private void WriteNewAcl(int id)
    {
        IReadOnlyList<Acl> acl = image.Acls[id];
        records.Number(_aclsWritten);
        _aclNumbers[id] = _aclsWritten++;
        records.Number(acl.Count);
        foreach (Acl entry in acl)
        {
            records.Number((int)entry.Permissions);
            records.Text(entry.Id.Scheme);
            records.Text(entry.Id.Id);
        }
    }
}
