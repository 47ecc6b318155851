using Coordination.Tree.Sessions;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>
/// The state of a tree after one command. It never changes, and other threads can read it while the tree changes. It
/// shares the znodes and their data with the tree.
/// </summary>
public sealed class TreeImage
{
    internal TreeImage(ZnodeTree tree, TreeState state)
    {
        Zxid = tree.LastZxid;
        TimeMs = tree.LastTimeMs;
        Settings = state.Settings;
        Digest = tree.Digest;
        ZnodeDigest = state.Store.Digest;
        ZnodeCount = state.Store.Count;
        SlotCount = state.Store.SlotCount;
        Pages = state.Store.Capture(Zxid);
        Acls = state.Acls.Capture();
        SessionsOpened = state.Sessions.Opened;
        Sessions =
            [.. state.Sessions.All.OrderBy(session => session.Record.Id.Value).Select(session => session.Capture())];
    }

    /// <summary>The zxid of that command.</summary>
    public Zxid Zxid { get; }

    /// <summary>The time of that command in milliseconds since the Unix epoch.</summary>
    public long TimeMs { get; }

    /// <summary>The digest of the tree (<see cref="ZnodeTree.Digest"/>).</summary>
    public UInt128 Digest { get; }

    /// <summary>The number of znodes, including the root and the reserved ones.</summary>
    public int ZnodeCount { get; }

    /// <summary>The number of sessions.</summary>
    public int SessionCount => Sessions.Length;

    /// <summary>The part of the znodes in <see cref="Digest"/>.</summary>
    internal UInt128 ZnodeDigest { get; }

    internal TreeSettings Settings { get; }

    internal int SlotCount { get; }

    internal Znode[][] Pages { get; }

    /// <summary>The ACLs by the numbers in znodes.</summary>
    internal IReadOnlyList<Acl>[] Acls { get; }

    internal long SessionsOpened { get; }

    /// <summary>The sessions in the order of their ids.</summary>
    internal SessionImage[] Sessions { get; }

    internal Znode this[int slot] => ZnodeSlots.Look(Pages, slot);
}
