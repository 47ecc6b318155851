using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>Adds the znodes of a snapshot to the tree, in their order.</summary>
internal sealed class ZnodeLinker(TreeState state)
{
    private readonly List<int> _aclIds = [];

    /// <summary>Adds znodes. Returns the error of the first invalid one; null if there is none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public string? Link(List<ReadZnode> znodes)
    {
        ZnodeStore store = state.Store;
        ReadOnlySpan<ReadZnode> all = CollectionsMarshal.AsSpan(znodes);
        for (int i = 0; i < all.Length; i++)
        {
            ref readonly ReadZnode read = ref all[i];
            if (read.NewAcl is { } acl)
                _aclIds.Add(state.Acls.Intern(acl));
            Znode znode = read.Znode;
            znode.AssignAcl(_aclIds[read.AclNumber]);
            if (store.Count == 0)
            {
                store.Plant(znode);
                continue;
            }

            Znode parent = store[znode.ParentSlot];
            if (parent.Children is null)
            {
                var children = new ChildTable(CountSiblings(all[i..]));
                store.Replace(znode.ParentSlot, parent.With(parent.Extended with { Children = children }));
            }

            if (!store.TryLink(znode))
                return $"In the record after {store.Count} znodes, the name '{znode.NameText}' is there twice.";
        }

        return null;
    }

    // Counts the siblings that follow each other without a child between them. Most often these are all siblings, so
    // the table of children need not grow.
    private static int CountSiblings(ReadOnlySpan<ReadZnode> znodes)
    {
        int count = 1;
        while (count < znodes.Length && znodes[count].Znode.ParentSlot == znodes[0].Znode.ParentSlot)
            count++;
        return count;
    }
}
