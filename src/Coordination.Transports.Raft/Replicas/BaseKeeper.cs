using Coordination.Tree.Znodes;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Keeps the tree of the newest base in memory, so that the next snapshot can find its changes. That keeps the old
/// record of every changed znode alive too. So the tree is dropped as soon as there are too many of them.
/// </summary>
/// <remarks>The applier's thread sets and checks the limit. The taker's thread brings and uses the tree.</remarks>
internal sealed class BaseKeeper
{
    private readonly Lock _gate = new();
    private BaseTree? _tree;
    private long? _mostOutlivedBytes;

    /// <summary>Whether there may be a tree, now or after the present snapshot.</summary>
    public bool IsKeeping => _mostOutlivedBytes is not null;

    /// <summary>The tree; null if there is none.</summary>
    public BaseTree? Tree => Volatile.Read(ref _tree);

    /// <summary>Keeps a tree, unless the limit was passed while it was written.</summary>
    public void Offer(BaseTree tree)
    {
        lock (_gate)
            _tree = IsKeeping ? tree : null;
    }

    /// <summary>Gives the present tree up. Another one may be offered.</summary>
    public void Forget() => Volatile.Write(ref _tree, null);

    /// <summary>Allows a tree until <see cref="CapturedRecords.OutlivedBytes"/> is above a limit.</summary>
    public void KeepUntil(long outlivedBytes)
    {
        lock (_gate)
            _mostOutlivedBytes = outlivedBytes;
    }

    /// <summary>Drops the tree if the limit is passed. Returns whether this call has done that.</summary>
    public bool DropIfPassed(long outlivedBytes)
    {
        bool isPassed = outlivedBytes > _mostOutlivedBytes;
        if (isPassed)
            Drop();
        return isPassed;
    }

    /// <summary>Gives the present tree up, and takes no other before the next <see cref="KeepUntil"/>.</summary>
    public void Drop()
    {
        lock (_gate)
            (_tree, _mostOutlivedBytes) = (null, null);
    }
}
