using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>Adds the znodes of a snapshot to the tree, in their order.</summary>
internal sealed class ZnodeLinker(TreeState state)
{
    // The records of a batch have left the processor's fast caches, or were written by another core. Without fetching
    // them ahead, a quarter of the time is spent on waiting for them.
    private const int FetchedAhead = 8;

    private readonly List<int> _aclIds = [];

    /// <summary>Adds znodes. Returns the error of the first invalid one; null if there is none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public string? Link(List<ReadZnode> znodes)
    {
        ZnodeStore store = state.Store;
        ReadOnlySpan<ReadZnode> all = CollectionsMarshal.AsSpan(znodes);
        for (int i = 0; i < all.Length; i++)
        {
            if (i + FetchedAhead < all.Length)
                all[i + FetchedAhead].Znode.FetchAhead();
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

            Znode parent = store[read.ParentSlot];
            if (parent.Children is null)
            {
                var children = new ChildTable(CountSiblings(all[i..]));
                store.Replace(read.ParentSlot, parent.With(parent.Extended with { Children = children }));
            }

            if (!store.TryLink(znode))
                return $"In the record after {store.Count} znodes, the name '{znode.NameText}' is there twice.";
        }

        return null;
    }

    // Counts the siblings that follow each other without a child between them. Most often these are all siblings, so
    // the table of children need not grow.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static int CountSiblings(ReadOnlySpan<ReadZnode> znodes)
    {
        int count = 1;
        while (count < znodes.Length && znodes[count].ParentSlot == znodes[0].ParentSlot)
            count++;
        return count;
    }
}
