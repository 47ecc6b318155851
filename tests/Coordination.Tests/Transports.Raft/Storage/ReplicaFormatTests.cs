using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Tree;
using Coordination.Work;
using static Coordination.Tests.Tree.Snapshots.SnapshotBytes;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>
/// What a replica stored once opens for ever, with all that users had in it. <c>Goldens/replica-N.txt</c> is the
/// directory of <see cref="StoredReplica"/> at feature level N, as <see cref="GoldenDisk.Describe"/> has it.
/// <c>replica-N-base.txt</c> has the whole base of its zxids. None of them is ever written again.
/// </summary>
public sealed class ReplicaFormatTests
{
    public static MatrixTheoryData<byte, bool> Goldens => new(Levels, [true, false]);

    public static MatrixTheoryData<byte, bool, bool> Directories => new(Levels, [true, false], [true, false]);

    private static IEnumerable<byte> Levels => Enumerable.Range(1, FeatureLevels.Newest).Select(n => (byte)n);

    /// <summary>Without its snapshot it comes to the same by all of its log.</summary>
    [Theory, MemberData(nameof(Directories))]
    public Task A_replica_comes_to_what_was_stored(byte level, bool hasWholeBase, bool hasSnapshot) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var stored = new StoredReplica(level, hasWholeBase);
        SimulatedDisk disk = GoldenDisk.Read(GoldenOf(level, hasWholeBase));
        Assert.Equal(level < FeatureLevels.LinkedSnapshots ? 1 : 2, disk.SnapshotNames().Length);
        if (!hasSnapshot)
            Array.ForEach(disk.SnapshotNames(), disk.Delete);
        var machine = new ReplicaUnderTest(simulation) { Disk = disk, EntriesPerDigest = 1 };

        await using RunningReplica replica = machine.Start(new NoPeers(), MemberWorld.Peers(1, 2, 4));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

        Assert.Null(replica.Ensemble.Failure);
        Assert.DoesNotContain(machine.Log.Lines, line => line.Id == EventIds.SnapshotLeftOut);
        ZnodeTree tree = Read(Write(replica.Ensemble.Capture()));
        Assert.Equal(stored.Tree.Sessions, tree.Sessions);
        Assert.Equal((stored.Tree.LastZxid, stored.Tree.Digest), (tree.LastZxid, tree.Digest));
        Assert.Equal(stored.Members.Members, replica.Members!.Members); // Not null: it belongs to a cluster.
    });

    [Theory, MemberData(nameof(Goldens))]
    public void Each_level_is_written_as_ever(byte level, bool hasWholeBase) => Assert.Equal(
        GoldenDisk.TextOf(GoldenOf(level, hasWholeBase)),
        GoldenDisk.Describe(new StoredReplica(level, hasWholeBase).Disk));

    private static string GoldenOf(byte level, bool hasWholeBase) =>
        $"replica-{level}{(hasWholeBase ? "-base" : "")}.txt";
}
