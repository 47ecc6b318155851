using Coordination.Tree.Security;
using Coordination.Tree.Znodes;

namespace Coordination.Tree;

/// <summary>
/// The znodes that every tree has and that cannot be deleted (<c>DataTree</c>'s constructor and <c>isSpecialPath</c>).
/// </summary>
internal static class ReservedPaths
{
    public const string Zookeeper = "/zookeeper";
    public const string Quota = "/zookeeper/quota";
    public const string Config = "/zookeeper/config";

    /// <summary>The number of these znodes, including the root.</summary>
    public const int Count = 4;

    public static bool Contains(string path) => path is "/" or Zookeeper or Quota or Config;

    /// <summary>
    /// Creates these znodes with time 0 and zxid 0. Their creation is not counted, so a new root has the cversion −1,
    /// as in ZooKeeper.
    /// </summary>
    public static void Plant(TreeState tree)
    {
        ulong pathHash = PathHash.Root(tree.Settings.PathSeed);
        var root = new Znode("", [], new ZnodeHeader(pathHash, ZnodeStore.RootSlot, AclTable.OpenId, 0, 0));
        tree.Store.Plant(root.With(root.Extended with { Children = new ChildTable() }));
        int zookeeper = Link(tree, ZnodeStore.RootSlot, "zookeeper", AclTable.OpenId, hasChildren: true, aversion: 0);
        tree.Quotas.RootSlot = Link(tree, zookeeper, "quota", AclTable.OpenId, hasChildren: false, aversion: 0);
        // Everybody can read it, and only the super user can set it (ZOOKEEPER-2014). ZooKeeper gives its ACL the
        // version −1.
        Link(tree, zookeeper, "config", tree.Acls.Intern(Acl.ReadOnly), hasChildren: false, aversion: -1);
    }

    private static int Link(TreeState tree, int parent, string name, int aclId, bool hasChildren, int aversion)
    {
        ulong pathHash = PathHash.Child(tree.Store[parent].PathHash, name);
        var znode = new Znode(name, [], new ZnodeHeader(pathHash, parent, aclId, zxid: 0, timeMs: 0));
        return tree.Store.Link(znode.With(znode.Extended with
        {
            Aversion = aversion,
            Children = hasChildren ? new ChildTable() : null,
        }));
    }
}
