using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Backups;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Creates the first entry of a cluster, which names its founders. It is the same on all founders, byte for byte. A
/// cluster that begins with a tree has a snapshot with the founders and the tree at this entry. A member without the
/// snapshot gets it from the leader.
/// </summary>
internal static class Founders
{
    private static readonly LogPosition First = new(1, 1);

    /// <param name="founders">The members.</param>
    /// <param name="tree">The tree that the cluster begins with; null for an empty one.</param>
    public static Membership Of(Member[] founders, ZnodeTree? tree)
    {
        ClusterOrigin origin = tree is null ? ClusterOrigin.Of(founders) : ClusterOrigin.Of(founders, tree);
        return new Membership(founders, origin.ToBytes());
    }

    public static Guid ClusterOf(Membership founders) =>
        new(SHA256.HashData(MembershipCodec.Encode(founders)).AsSpan(0, 16));

    /// <summary>
    /// Makes the directory that of a member. A founder also writes the first entry. A later member gets it from the
    /// others, with all entries after it.
    /// </summary>
    /// <remarks>It opens the log anew, and returns its content. The caller disposes it, also after a failure.</remarks>
    public static RecoveredLog Join(
        DataDirectory directory, [NotNull] ref WriteAheadLog? log, Guid cluster, Membership members, ZnodeTree? tree)
    {
        directory.Join(cluster);
        log?.Dispose();
        log = WriteAheadLog.Open(directory, out RecoveredLog recovered);
        if (members.Version != Membership.FirstVersion)
            return recovered;
        if (ClusterOrigin.TryRead(members.Context.Span, out ClusterOrigin origin) && origin.Tree != default)
        {
            if (tree?.Digest != origin.Tree)
                return recovered; // The founding tree is lost. The others send the snapshot.
            Write(directory.Snapshots, members, origin, tree);
            log.InstalledAt(First);
            log.Dispose();
            log = WriteAheadLog.Open(directory, out recovered);
            FoundingTree.Forget(directory.Storage);
            return recovered;
        }

        // This replica may have voted since it learned the members, so its term and its vote stay.
        var first = new Entry(First.Index, First.Term, EntryKind.Members, MembershipCodec.Encode(members));
        HardState state = recovered.HardState with { Term = Math.Max(1, recovered.HardState.Term), Commit = 1 };
        log.Append(new LogWrite(state, null, new[] { first }));
        return recovered with { HardState = state, Entries = new[] { first } };
    }

    private static void Write(SnapshotFiles files, Membership members, ClusterOrigin origin, ZnodeTree tree)
    {
        // Sessions belong to a replica, which ends them. So a voter takes over those of replicas that are not members.
        byte heir = members.Voters[0];

        // All founders must write the same time, so it is that of the latest directory.
        long bornMs = members.Members.ToArray().Max(member => ReplicaIdentity.BornMs(member.Incarnation));
        ZnodeTree first = tree.BeginAnew(
            origin.ZxidAt(First.Index), bornMs, replica => members.TryFind(replica, out _) ? replica : heir);
        using SnapshotFileWriter file = files.Create(First);
        file.TryCommit(new SnapshotHeader(First, members), first.Capture());
    }
}
