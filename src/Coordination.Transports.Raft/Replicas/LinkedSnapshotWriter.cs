using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Transports.Raft.Internal;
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
/// <param name="time">The clock.</param>
/// <param name="isOver">Called before each chunk. Returns true to cancel.</param>
internal sealed class LinkedSnapshotWriter(SnapshotFiles files, BaseKeeper keeper, TimeProvider time, Func<bool> isOver)
{
    /// <summary>
    /// An older base is replaced. Only writing it checks the memory of all znodes, and ends unnoticed damage to its
    /// files.
    /// </summary>
    public static readonly TimeSpan LongestLife = TimeSpan.FromHours(1);

    // An earlier process or a failed attempt may have left a base without a snapshot. The log deletes all others.
    private bool _mayHaveLeftBase = true;
    private long _usedSince = time.GetTimestamp();

    /// <summary>Called with a sentence about each stored copy that has to be written again.</summary>
    public Action<string>? Damaged { get; init; }

    /// <summary>Writes a snapshot. Returns false if it was cancelled.</summary>
    /// <param name="present">The tree of the snapshot.</param>
    /// <param name="mostChangedBytes">See <see cref="TreeChanges.Find"/>.</param>
    public bool TryWrite(BaseTree present, long mostChangedBytes)
    {
        Plan plan = PlanChanges(present, mostChangedBytes) ?? PlanNewBase(present);
        if (_mayHaveLeftBase)
            DeleteLeftBases();
        try
        {
            if (!TryWrite(present.Header, plan))
                return false;
        }
        catch (Exception error) when (SnapshotShortages.Of(error) != SnapshotShortage.None)
        {
            FreeRoomAfterShortage();
            throw;
        }

        if (plan.Changes is null)
            keeper.Offer(present);
        return true;
    }

    private bool TryWrite(SnapshotHeader header, Plan plan)
    {
        files.Bases.Hold(plan.Name);
        try
        {
            return (IsStored(plan) || TryWriteBase(plan)) && TryWriteLink(header, plan);
        }
        finally
        {
            files.Bases.Hold(null);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // Its locals must not keep the old tree while a new one is written.
    private Plan? PlanChanges(BaseTree present, long mostChangedBytes)
    {
        if (keeper.Tree is not { } known || IsOld(known, present))
            return null;
        LogPosition last = files.List().FirstOrDefault(snapshot => snapshot.Index < present.Header.Position.Index);
        return files.BaseOf(last) is { } used && used.Position == known.Header.Position
            && TreeChanges.Find(known.Image, present.Image, mostChangedBytes) is { } changes
                ? new Plan(PlantedBugs.IsOn(PlantedBaseBugs.SharesCopy) ? used : used.OtherCopy, known, changes)
                : null;
    }

    // The tree's clock also counts earlier processes. But it stands still after a wall clock has been set back.
    private bool IsOld(BaseTree known, BaseTree present) =>
        present.Image.TimeMs - known.Image.TimeMs > LongestLife.TotalMilliseconds
        || time.GetElapsedTime(_usedSince) > LongestLife;

    private Plan PlanNewBase(BaseTree present)
    {
        _usedSince = time.GetTimestamp();
        keeper.Forget();
        files.Bases.DistrustAll(); // Otherwise the names of all earlier bases would pile up.
        return new Plan(new BaseName(present.Header.Position, Copy: 0), present, Changes: null);
    }

    // A copy without a snapshot may be one whose name is not durable.
    private bool IsStored(Plan plan)
    {
        if (PlantedBugs.IsOn(PlantedBaseBugs.AssumesCopy))
            return plan.Changes is not null;
        if (plan.Changes is null || !files.List().Any(snapshot => files.BaseOf(snapshot) == plan.Name))
            return false;
        if (FindFault(plan) is not { } fault)
            return true;
        if (!isOver()) // A cancelled check finds a fault too.
            Damaged?.Invoke(fault);
        return false;
    }

    private string? FindFault(Plan plan)
    {
        try
        {
            string location = files.Bases.Locate(plan.Name);
            using IReadableFile? file = files.Bases.Open(plan.Name);
            if (file is null || !SnapshotHeader.TryRead(file, out SnapshotHeader? header, out _)
                || (header.Position, header.Cluster) != (plan.Tree.Header.Position, plan.Tree.Header.Cluster))
                return $"{location} is missing, or has a wrong header.";
            return files.Bases.CheckOnce(plan.Name, () => SnapshotCheck.FindFault(file, isOver)) is { } fault
                ? $"{location} is damaged: {fault}"
                : null;
        }
        catch (StorageException error) when (error.Fault == StorageFault.Failed && !error.LacksHandles)
        {
            return error.Message;
        }
    }

    private bool TryWriteBase(Plan plan)
    {
        using SnapshotFileWriter file = files.Bases.Create(plan.Name);
        if (!file.TryCommit(plan.Tree.Header, plan.Tree.Image, isOver))
            return false;
        files.Bases.Trust(plan.Name);
        return true;
    }

    private bool TryWriteLink(SnapshotHeader header, Plan plan)
    {
        using SnapshotFileWriter file = files.Create(header.Position, isLinked: true);
        file.Write(HeaderFor(changesBytes: 0));
        long start = file.Length;
        if (plan.Changes is { } changes && !file.TryWrite(changes, isOver))
            return false;
        file.File.Write(0, HeaderFor(file.Length - start));
        file.Commit();
        return true;

        byte[] HeaderFor(long changesBytes) =>
            (header with { Link = new BaseLink(plan.Name, changesBytes) }).ToBytes();
    }

    private void DeleteLeftBases()
    {
        files.Bases.DeleteUnlinked();
        _mayHaveLeftBase = false;
    }

    private void FreeRoomAfterShortage()
    {
        try
        {
            DeleteLeftBases();
        }
        catch (StorageException error) when (SnapshotShortages.Of(error) != SnapshotShortage.None)
        {
            _mayHaveLeftBase = true; // The first shortage is the one to report.
        }
    }

    /// <param name="Name">The base that the snapshot links to.</param>
    /// <param name="Tree">Its content.</param>
    /// <param name="Changes">The changes since then; null for a new base.</param>
    private sealed record Plan(BaseName Name, BaseTree Tree, TreeChanges? Changes);
}
