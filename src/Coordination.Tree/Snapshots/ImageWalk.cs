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

    // The remaining siblings at each depth, with the next one last.
    private readonly Stack<Stack<int>> _waiting = [];

    public ImageWalk(TreeImage image)
    {
        _image = image;
        _order = new SiblingOrder(image.Pages);
        _firstChild = new int[image.SlotCount];
        _nextSibling = new int[image.SlotCount];
        _firstChild.AsSpan().Fill(None);
        for (int slot = 1; slot < image.SlotCount; slot++)
        {
            if (this[slot] is not { IsNone: false } znode)
                continue;
            _nextSibling[slot] = _firstChild[znode.ParentSlot];
            _firstChild[znode.ParentSlot] = slot;
        }

        _waiting.Push(new Stack<int>([ZnodeStore.RootSlot]));
    }

    private Znode this[int slot] => ZnodeSlots.Look(_image.Pages, slot);

    public bool TryNext(out Znode znode, out int depth)
    {
        znode = default;
        depth = 0;
        while (_waiting.TryPeek(out Stack<int>? siblings))
        {
            if (siblings.TryPop(out int slot))
            {
                depth = _waiting.Count - 1;
                znode = this[slot];
                if (_firstChild[slot] != None)
                    _waiting.Push(ChildrenOf(slot));
                return true;
            }

            _waiting.Pop();
        }

        return false;
    }

    private Stack<int> ChildrenOf(int parent)
    {
        var children = new List<int>();
        for (int child = _firstChild[parent]; child != None; child = _nextSibling[child])
            children.Add(child);
        _order.Sort(CollectionsMarshal.AsSpan(children));
        return new Stack<int>(children);
    }
}
