using Coordination.Tree.Sessions;

namespace Coordination.Tree.Snapshots;

/// <summary>
/// Reads the changes at the beginning of a snapshot, and keeps them until the earlier tree is loaded. An incomplete
/// record changes nothing.
/// </summary>
internal sealed class ChangesLoader
{
    private readonly int _removedCount;
    private readonly int _writtenCount;
    private readonly List<SessionImage> _sessions = [];
    private readonly List<ZPath> _removed = [];
    private readonly List<ChangedZnode> _written = [];
    private readonly List<IReadOnlyList<Acl>> _acls = [];

    /// <summary>Reads the rest of the header. The object is valid only if the record is not bad afterwards.</summary>
    public ChangesLoader(TreeHeader header, ref RecordReader record)
    {
        Header = header;
        _removedCount = record.Count(int.MaxValue, "the number of removed znodes");
        _writtenCount = record.Count(header.Znodes, "the number of changed znodes");
        Digest = new UInt128(record.UInt64(), record.UInt64());
    }

    /// <summary>The header of the tree after the changes.</summary>
    public TreeHeader Header { get; }

    /// <summary>The digest of that tree.</summary>
    public UInt128 Digest { get; }

    public bool IsComplete => HasRemovals && _written.Count == _writtenCount;

    private bool HasSessions => _sessions.Count == Header.Sessions;

    private bool HasRemovals => HasSessions && _removed.Count == _removedCount;

    public void Load(ref RecordReader record)
    {
        switch (record.Byte())
        {
            case SnapshotFormat.SessionRecord when !HasSessions:
                SessionImage session = SessionCodec.Read(ref record);
                if (!record.IsBad)
                    _sessions.Add(session);
                break;
            case SnapshotFormat.RemovalRecord when HasSessions && !HasRemovals:
                ZPath path = ReadPath(ref record);
                if (!record.IsBad)
                    _removed.Add(path);
                break;
            case SnapshotFormat.ChangeRecord when HasRemovals:
                LoadZnode(ref record);
                break;
            default:
                record.Fail("a change is of an unknown kind, or the number of changes is wrong");
                break;
        }
    }

    /// <summary>Changes the earlier tree. Returns the fault, as the end of a sentence; null if there is none.</summary>
    public string? ApplyTo(TreeState state)
    {
        var patch = new TreePatch(state);
        if (!patch.TrySet(Header, _sessions))
            return "the settings or the sessions of the changes do not fit the tree";
        foreach (ZPath path in _removed)
        {
            if (!patch.TryRemove(path))
                return $"the removal of {path} does not fit the tree";
        }

        foreach (ChangedZnode znode in _written)
        {
            if (!patch.TryWrite(znode))
                return $"the change of {znode.Path} does not fit the tree";
        }

        state.Store.Segments.Compact();
        return state.Store.Count == Header.Znodes ? null : "the changes lead to a wrong number of znodes";
    }

    private static ZPath ReadPath(ref RecordReader record)
    {
        if (!ZPath.TryParse(record.Text(SnapshotFormat.MostTextBytes, "a path"), out ZPath path))
            record.Fail("a path is not valid");
        return path;
    }

    private void LoadZnode(ref RecordReader record)
    {
        ZPath path = ReadPath(ref record);
        var fields = new ZnodeFields(ref record, _acls.Count);
        if (record.IsBad)
            return;
        if (fields.NewAcl is { } acl)
            _acls.Add(acl);
        byte[]? data = fields.HasNoData ? null : fields.Data.ToArray();
        _written.Add(new ChangedZnode(
            path, data, fields.HeaderAt(pathHash: 0, parentSlot: 0), _acls[fields.AclNumber], fields.More));
    }
}
