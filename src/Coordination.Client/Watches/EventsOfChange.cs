using System.Runtime.InteropServices;

namespace Coordination.Watches;

/// <summary>
/// The events of one change so far. If two watches cover a znode, one may get the change as it happens, and the other
/// by a replay. Nothing marks the beginning of that replay, and it may have any part of the change. Used inside the
/// client's gate only.
/// </summary>
internal sealed class EventsOfChange
{
    private readonly Dictionary<ZPath, (int Types, bool IsDeleted)> _znodes = [];

    public Novelty Add(WatchEvent change)
    {
        ref (int Types, bool IsDeleted) znode =
            ref CollectionsMarshal.GetValueRefOrAddDefault(_znodes, change.Path, out _);
        int type = 1 << (int)change.Type;
        bool isKnown = (znode.Types & type) != 0;
        bool isPossible = znode.IsDeleted == (change.Type == WatchEventType.NodeCreated);
        znode = (znode.Types | type, change.Type == WatchEventType.NodeDeleted);
        return !isKnown ? Novelty.New : isPossible ? Novelty.Doubtful : Novelty.Repeated;
    }
}
