using System.Runtime.InteropServices;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>Enumerates the znodes of an image: parents before children, and siblings by name.</summary>
/// <remarks>
/// The tables of children continue to change, so a znode of an image knows only its parent. The constructor therefore
/// builds lists of siblings first, with two numbers for each slot.
/// </remarks>
internal sealed class ImageWalk
{
    private const int None = -1;

    private readonly TreeImage _image;
    private readonly int[] _firstChild;
    private readonly int[] _nextSibling;
    private readonly SiblingOrder _order;

    // The remaining siblings of all depths, with the next one last.
    private readonly List<int> _waiting = [ZnodeStore.RootSlot];

    // The places in that list at which the siblings of each depth below the root begin.
    private readonly Stack<int> _levels = [];

    public ImageWalk(TreeImage image)
    {
        _image = image;
        _order = new SiblingOrder(image.Pages);
        _firstChild = new int[image.SlotCount];
        _nextSibling = new int[image.SlotCount];
        _firstChild.AsSpan().Fill(None);
        for (int slot = 1; slot < image.SlotCount; slot++)
        {
            if (image[slot] is not { IsNone: false } znode)
                continue;
            _nextSibling[slot] = _firstChild[znode.ParentSlot];
            _firstChild[znode.ParentSlot] = slot;
        }
    }

    public bool TryNext(out Znode znode, out int depth)
    {
        while (_levels.TryPeek(out int start) && start == _waiting.Count)
            _levels.Pop();
        (znode, depth) = (default, _levels.Count);
        if (_waiting.Count == 0)
            return false;

        int slot = _waiting[^1];
        _waiting.RemoveAt(_waiting.Count - 1);
        znode = _image[slot];
        if (_firstChild[slot] != None)
            AddChildrenOf(slot);
        return true;
    }

    private void AddChildrenOf(int parent)
    {
        int start = _waiting.Count;
        _levels.Push(start);
        for (int child = _firstChild[parent]; child != None; child = _nextSibling[child])
            _waiting.Add(child);
        _order.Sort(CollectionsMarshal.AsSpan(_waiting)[start..]);
    }
}
