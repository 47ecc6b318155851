using Coordination.Ensemble.Internal;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Internal;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;
using Coordination.Tree.Snapshots;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The tree in the newest valid snapshot, or the tree before the first entry. A <see cref="TreeReplay"/> may have
/// applied later entries to it.
/// </summary>
/// <param name="Tree">The tree.</param>
/// <param name="Header">The position of the tree in the log, and the members there.</param>
/// <param name="Origin">The parameters with which the cluster was founded.</param>
internal sealed record RestoredTree(ZnodeTree Tree, SnapshotHeader Header, ClusterOrigin Origin)
{
    private const int PieceBytes = 1 << 20;

    /// <summary>The last index of the log at the start of the replica; 0 for a tree that was installed later.</summary>
    public long LogEnd { get; init; }

    /// <summary>The tree as the snapshot has it. Without a snapshot, the index is 0 and the zxid is -1.</summary>
    public (long Index, long Zxid, int ZnodeCount, long ContentBytes) Stored { get; } = (
        Header.Position.Index, Header.Position.Index == 0 ? -1 : Tree.LastZxid.Value, Tree.ZnodeCount,
        Tree.ContentBytes);

    /// <summary>Has the tree of that snapshot's base, if the next snapshot can build on it.</summary>
    public BaseKeeper Bases { get; } = new();

    /// <summary>The size of the payloads that were applied since that snapshot, in bytes.</summary>
    public long ReplayedBytes { get; init; }

    /// <summary>The members that those entries have replaced, the oldest first.</summary>
    public IReadOnlyList<Membership> EarlierMembers { get; init; } = [];

    /// <param name="directory">The directory of the replica.</param>
    /// <param name="log">The recovered log.</param>
    /// <param name="leftOut">Called for each newer snapshot that cannot be used.</param>
    /// <param name="newest">The newest snapshot, if the replica starts with one; else null.</param>
    /// <param name="told">The members, for a new replica without entries; else null.</param>
    public static RestoredTree Load(
        DataDirectory directory, RecoveredLog log, Action<string> leftOut, NewestSnapshot? newest, Membership? told)
    {
        RestoredTree? loaded = newest?.TakeFor(log);
        if (newest is null || loaded is null)
            directory.Snapshots.Load(log, Try, leftOut);
        else
            directory.Snapshots.LeaveOut(newest.SkippedIn(log), (position, _) => newest.FaultOf(position), leftOut);
        if (loaded is not null)
            return loaded with { LogEnd = log.Last.Index };

        // The first entry of the log names the founders.
        Membership? founders = told;
        if (log.Entries is [{ Kind: EntryKind.Members } first, ..])
            MembershipCodec.TryDecode(first.Payload.Span, out founders);
        if (founders is not null && ClusterOrigin.TryRead(founders.Context.Span, out ClusterOrigin origin))
        {
            return new RestoredTree(origin.NewTree(), new SnapshotHeader(default, founders), origin)
            {
                LogEnd = log.Last.Index,
            };
        }

        // Recovery has verified the checksums. So members that cannot be read have a later format.
        throw new StorageException(
            log.Entries is [{ Kind: EntryKind.Members }, ..] ? StorageFault.TooNew : StorageFault.Damaged,
            $"{directory.Storage.Locate("log")} does not begin with a list of members that this version can read.");

        string? Try(LogPosition position, IReadableFile file)
        {
            string? fault = newest?.FaultOf(position);
            if (fault is null)
                loaded = TryLoad(file, position, directory.Snapshots.Cluster, out fault);
            return fault;
        }
    }

    /// <summary>Loads a snapshot that was checked before.</summary>
    public static RestoredTree Load(SnapshotFiles files, LogPosition position) =>
        TryLoad(files, position, out string? fault)
        ?? throw new StorageException(StorageFault.Damaged, files.Describe(position, fault ?? "it is gone."));

    /// <summary>Loads a stored snapshot. Returns null if it is missing, or with a fault if it is damaged.</summary>
    /// <exception cref="StorageException">A later version wrote the snapshot.</exception>
    public static RestoredTree? TryLoad(SnapshotFiles files, LogPosition position, out string? fault)
    {
        using IReadableFile? file = files.Open(position);
        string? found = null;
        RestoredTree? tree = LaterVersion.Read(
            files.Locate(position), () => file is null ? null : TryLoad(file, position, files.Cluster, out found));
        fault = found;
        return tree;
    }

    /// <summary>Loads a snapshot from a file. Returns null if it is damaged.</summary>
    /// <param name="file">The file.</param>
    /// <param name="position">The position that the file stands for, by its name or by its sender. The log was searched
    /// for this one, so a file that has the tree of another entry is damaged: entries would be applied twice, or left
    /// out.</param>
    /// <param name="cluster">The cluster of this replica.</param>
    /// <param name="fault">What is wrong with it, as a sentence that names the offset.</param>
    /// <param name="background">What does a part of the work; null if nobody does.</param>
    /// <param name="isOver">Returns true to cancel.</param>
    /// <param name="policy">The policy of a replica that goes on with this tree; null to keep no base.</param>
    /// <exception cref="OperationCanceledException">It was cancelled. The file may be whole.</exception>
    /// <exception cref="StorageException">A later version wrote the snapshot.</exception>
    public static RestoredTree? TryLoad(
        IReadableFile file, LogPosition position, Guid cluster, out string? fault, IWorkScheduler? background = null,
        Func<bool>? isOver = null, SnapshotPolicy? policy = null)
    {
        fault = file.Describe(0, "its header is invalid.");
        if (!SnapshotHeader.TryRead(file, out SnapshotHeader? header, out int length) || header.Link is not null)
            return null;
        if (!ClusterOrigin.TryRead(header.Members.Context.Span, out ClusterOrigin origin))
            throw new StorageException(StorageFault.TooNew, "A snapshot has an origin in an unknown format.");
        if (header.Cluster != default && header.Cluster != cluster)
        {
            fault = $"it belongs to cluster {header.Cluster}, not to {cluster}.";
            return null;
        }

        if (header.Position != position)
        {
            fault = $"it has the tree of entry {header.Position.Index} in term {header.Position.Term}.";
            return null;
        }

        SnapshotHeader? baseHeader = (file as LinkedSnapshot)?.Base;
        long? mostChangedBytes = baseHeader is null ? null : policy?.MostChangedBytes(file.Length);
        var reader = new SnapshotReader(Beside, FreshPages.Ask) { KeepsBase = mostChangedBytes is not null };
        byte[] piece = new byte[Math.Min(PieceBytes, file.Length)];
        long offset = length;
        for (int read; reader.Fault is null && (read = file.Read(offset, piece)) > 0; offset += read)
        {
            if (isOver?.Invoke() == true)
                throw new OperationCanceledException();
            reader.TryRead(piece.AsSpan(0, read));
        }

        bool isWhole = reader.TryFinish(out ZnodeTree? tree, out SnapshotFault? found);
        if (reader.IsOfLaterVersion)
            throw new StorageException(StorageFault.TooNew, found!.Reason); // Not null: that is a fault.
        fault = isWhole ? null : file.Describe(length + found!.Offset, found.Reason); // Not null: it is not whole.
        if (tree is null)
            return null;
        var restored = new RestoredTree(tree, header, origin);
        if (baseHeader is not null && mostChangedBytes is { } most && reader.Base is { } image)
        {
            restored.Bases.KeepUntil(tree.Captured.OutlivedBytes + most);
            restored.Bases.Offer(new BaseTree(baseHeader, image));
        }

        return restored;

        Func<string?> Beside(Func<string?> work)
        {
            var ahead = new Ahead<string?>(background, work);
            return () => ahead.Result;
        }
    }
}
