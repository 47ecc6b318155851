using System.Runtime.CompilerServices;
using Coordination.Raft;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Snapshots;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Writes the snapshot of a large tree: only its changes since a base, or a new base.</summary>
/// <remarks>
/// Most writes to a large tree concern few of its znodes. Each snapshot has all changes since the base, so a start
/// reads two files, and never a chain. The base is stored twice, and snapshots use the copies in turn. So one damaged
/// file still leaves one of the two kept snapshots.
/// </remarks>
/// <param name="files">The snapshots on the disk.</param>
/// <param name="keeper">Has the tree of the newest base.</param>
/// <param name="isOver">Called before each chunk. Returns true to cancel.</param>
internal sealed class LinkedSnapshotWriter(SnapshotFiles files, BaseKeeper keeper, Func<bool> isOver)
{
    /// <summary>
    /// An older base is replaced. Only writing it checks the memory of all znodes, and ends unnoticed damage to its
    /// files.
    /// </summary>
    public static readonly TimeSpan LongestLife = TimeSpan.FromHours(1);

    // The copies of the newest base that this process has written or checked.
    private readonly HashSet<BaseName> _sound = [];

    /// <summary>Writes a snapshot. Returns false if it was cancelled.</summary>
    /// <param name="present">The tree of the snapshot.</param>
    /// <param name="mostChangedBytes">See <see cref="TreeChanges.Find"/>.</param>
    public bool TryWrite(BaseTree present, long mostChangedBytes)
    {
        try
        {
            if (TryWriteChanges(present, mostChangedBytes) is { } isWritten)
                return isWritten;
            keeper.Tree = null;
            _sound.Clear();
            files.Bases.Held = present.Header.Position.Index;
            if (!TryWrite(present.Header, new BaseName(present.Header.Position, Copy: 0), present, changes: null))
                return false;
            keeper.Tree = present;
            return true;
        }
        finally
        {
            files.Bases.Held = 0;
        }
    }

    // Returns null if a new base is needed. Not inlined: its frame must not keep the old tree alive after that.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private bool? TryWriteChanges(BaseTree present, long mostChangedBytes)
    {
        if (keeper.Tree is not { } known || present.Image.TimeMs - known.Image.TimeMs > LongestLife.TotalMilliseconds)
            return null;
        files.Bases.Held = known.Header.Position.Index;
        IReadOnlyList<LogPosition> snapshots = files.List();
        LogPosition last = snapshots.FirstOrDefault(snapshot => snapshot.Index < present.Header.Position.Index);
        if (files.BaseOf(last) is not { } used || used.Position != known.Header.Position
            || TreeChanges.Find(known.Image, present.Image, mostChangedBytes) is not { } changes)
            return null;

        // A copy without a snapshot may be the damaged one.
        BaseName name = used.OtherCopy;
        bool isStored = snapshots.Any(snapshot => files.BaseOf(snapshot) == name) && IsSound(name, known.Header);
        return TryWrite(present.Header, name, isStored ? null : known, changes);
    }

    private bool IsSound(BaseName name, SnapshotHeader expected)
    {
        if (files.Bases.TryReadHeader(name.Path) is not { } header
            || (header.Position, header.Cluster) != (expected.Position, expected.Cluster))
            return false;
        try
        {
            using IReadableFile? file = _sound.Contains(name) ? null : files.Bases.Open(name);
            if (file is not null && SnapshotCheck.FindFault(file, isOver) is null)
                _sound.Add(name);
            return _sound.Contains(name);
        }
        catch (StorageException error) when (error.Fault == StorageFault.Failed && !error.LacksHandles)
        {
            return false;
        }
    }

    private bool TryWrite(SnapshotHeader header, BaseName name, BaseTree? unstored, TreeChanges? changes)
    {
        if (unstored is not null && !TryWriteBase(name, unstored))
            return false;
        bool isCommitted = false;
        try
        {
            isCommitted = TryWriteLink(header, name, changes);
        }
        finally
        {
            if (!isCommitted && unstored is not null)
                files.Bases.Abandon(name);
        }

        return isCommitted;
    }

    private bool TryWriteBase(BaseName name, BaseTree tree)
    {
        using SnapshotFileWriter file = files.Bases.Create(name);
        file.Write(tree.Header.ToBytes());
        if (!file.TryWrite(tree.Image, isOver))
            return false;
        file.Commit();
        _sound.Add(name);
        return true;
    }

    private bool TryWriteLink(SnapshotHeader header, BaseName name, TreeChanges? changes)
    {
        using SnapshotFileWriter file = files.Create(header.Position, isLinked: true);
        file.Write(HeaderFor(changesBytes: 0));
        long start = file.Length;
        if (changes is not null && !file.TryWrite(changes, isOver))
            return false;
        file.File.Write(0, HeaderFor(file.Length - start));
        file.Commit();
        return true;

        byte[] HeaderFor(long changesBytes) => (header with { Link = new BaseLink(name, changesBytes) }).ToBytes();
    }
}
