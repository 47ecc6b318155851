using Coordination.Raft;
using Coordination.Transports.Raft.Internal;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Loads one snapshot for a start, and applies later entries to it. It does not change the disk.</summary>
/// <remarks>
/// Under load, a million entries may follow the snapshot. In memory they would be larger than the tree, or than the
/// heap. So most of the committed ones are applied here, straight from the disk. The replica then starts as if it had a
/// snapshot of that tree, and takes a real one when it is due, or when a member needs it.
/// </remarks>
internal sealed class SnapshotReplay
{
    private readonly DataDirectory _directory;
    private readonly LogPosition _position;
    private readonly SnapshotPolicy _policy;
    private readonly bool _isAlone;
    private readonly Ahead<SegmentChain> _chain;
    private readonly Ahead<long> _treeIndex;
    private readonly Ahead<RestoredTree?> _replayed;
    private RestoredTree? _tree; // Only until the replay, so that one that fails leaves no tree behind.
    private volatile bool _isCancelled;

    /// <summary>Begins the work, in the background if there is a scheduler.</summary>
    /// <param name="directory">The directory of the replica.</param>
    /// <param name="position">The position of the snapshot.</param>
    /// <param name="policy">Limits the entries that stay in memory.</param>
    /// <param name="isAlone">Whether there are no other replicas, which may need entries before the tree.</param>
    public SnapshotReplay(DataDirectory directory, LogPosition position, SnapshotPolicy policy, bool isAlone)
    {
        (_directory, _position, _policy, _isAlone) = (directory, position, policy, isAlone);
        _chain = new(background: null, () => SegmentChain.Find(directory));
        _treeIndex = new(background: null, FindTreeIndex);
        Fault = new(background: null, Load);
        _replayed = new(directory.Options.Background, ReplayAndEndDelay);
    }

    /// <summary>The fault of the snapshot; null if it has none. Once known, it keeps no tree alive.</summary>
    public Ahead<string?> Fault { get; }

    /// <summary>Waits for the tree. Null if the snapshot or the entries after it cannot be used.</summary>
    public RestoredTree? Tree => _replayed.TryGet(out RestoredTree? tree) ? tree : null;

    /// <summary>The first entry that a replica with this tree keeps in memory. It does not wait for the tree.</summary>
    public long FirstNeeded => _isAlone ? TreeIndex : KeptBefore(TreeIndex);

    // The index up to which entries are applied here. The applier gets at least the last ones, and so the ensemble
    // can tell their changes to clients that return.
    private long TreeIndex => _treeIndex.TryGet(out long index) ? Math.Max(index, _position.Index) : _position.Index;

    private CommittedEntries Committed => new(_directory.Storage, _chain.Result.Segments);

    /// <inheritdoc cref="CheckDelay" />
    public void DelayCheck() => _directory.Options.CheckDelay?.Wait(TreeIndex - _position.Index);

    /// <summary>Ends the work, and waits for that.</summary>
    public void Cancel()
    {
        _isCancelled = true;
        _replayed.TryGet(out _);
    }

    // The beginning of the entries that stay in memory before an index. 10,000 large writes would be gigabytes, so
    // their size is limited too. It is counted in whole segments.
    private long KeptBefore(long index)
    {
        long byCount = index - _policy.EntriesKept;
        return _chain.TryGet(out SegmentChain? chain)
            ? Math.Clamp(chain.FirstIndexWithin(_policy.BytesKept, before: index), byCount, index)
            : byCount; // Opening the log reports the fault.
    }

    private void ThrowIfCancelled()
    {
        if (_isCancelled)
            throw new OperationCanceledException();
    }

    private string? Load()
    {
        ThrowIfCancelled();
        using IReadableFile? file = _directory.Snapshots.Open(_position);
        if (file is null)
            return "it is gone.";
        _tree = RestoredTree.TryLoad(
            file, _position, _directory.Snapshots.Cluster, out string? fault, _directory.Options.Background,
            () => _isCancelled, _policy);
        return fault;
    }

    // A member that lacks older entries needs a new snapshot. If the disk may have no room for one, more entries stay.
    private long FindTreeIndex()
    {
        SegmentChain chain = _chain.Result;
        using IReadableFile? file = _directory.Snapshots.Open(_position);
        long mostSnapshotBytes = (file?.Length ?? 0) + chain.Lengths.Sum();
        long usual = KeptBefore(Committed.LastIndex);
        return _isAlone || _directory.Storage.FreeBytes >= mostSnapshotBytes
            ? usual
            : chain.FirstIndexWithin(_policy.RoomForMembersBytes, before: usual);
    }

    private RestoredTree? ReplayAndEndDelay()
    {
        try
        {
            return Replay();
        }
        finally
        {
            _directory.Options.CheckDelay?.End();
        }
    }

    private RestoredTree? Replay()
    {
        RestoredTree? tree = Fault.Result is null ? _tree : null;
        _tree = null;
        if (tree is null || TreeIndex == _position.Index)
            return tree;
        var replay = new TreeReplay(tree);
        return Committed.TryRead(_position, TreeIndex, Apply) ? replay.Result : null;

        void Apply(ReadOnlyMemory<Entry> entries)
        {
            ThrowIfCancelled();
            replay.Apply(entries.Span);
            _directory.Options.CheckDelay?.OnApplied(entries.Span[^1].Index - _position.Index);
        }
    }
}
