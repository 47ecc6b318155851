namespace Coordination.Tree.Znodes;

/// <summary>The further fields of a znode that has had children, is not persistent, or had its ACL replaced.</summary>
/// <remarks>
/// The two counters of children are the only fields that may change: see <see cref="ZnodeStore.CountCreation"/>.
/// </remarks>
internal sealed record class ZnodeExtension
{
    private long _pzxid;
    private int _creates;

    /// <summary>
    /// The array with the record, because a znode has room for only one reference. <see cref="Znode.With"/> sets it.
    /// </summary>
    public byte[] Bytes { get; set; } = [];

    public long Pzxid
    {
        get => _pzxid;
        init => _pzxid = value;
    }

    /// <summary>The session id of an ephemeral znode, or the time to live in milliseconds; 0 for all others.</summary>
    public long Owner { get; init; }

    /// <summary>
    /// The children; null if there are none. All successive records of a znode share this mutable table, so it is valid
    /// only for the newest record. A snapshot finds children by <see cref="Znode.ParentSlot"/> instead.
    /// </summary>
    public ChildTable? Children { get; init; }

    /// <summary>
    /// The number of children that have been created. It is the source of sequence numbers, and the cversion that
    /// ZooKeeper stores (<c>DataNode.stat.cversion</c>).
    /// </summary>
    public int Creates
    {
        get => _creates;
        init => _creates = value;
    }

    public int Aversion { get; init; }

    public ZnodeKind Kind { get; init; }

    /// <summary>
    /// At least this number of captures (<see cref="ZnodeSlots.Captures"/>) came before this object. If there was none
    /// since, no image has it.
    /// </summary>
    public int Captures { get; init; }

    /// <summary>Changes the counters of children in place.</summary>
    /// <param name="created">The number of children that are created.</param>
    /// <param name="zxid">The zxid of the change.</param>
    public void CountChildren(int created, long zxid)
    {
        _creates = unchecked(_creates + created);
        _pzxid = zxid;
    }
}
