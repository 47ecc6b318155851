using System.Buffers.Binary;
using Coordination.Ensemble;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Backups;
using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Backups;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Snapshots;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>
/// Entries and snapshots have parts with versions of their own. A later one is refused as such, and not taken for
/// damage. Each test changes only the version, and gives the part its right checksum.
/// </summary>
public sealed class LaterFormatTests
{
    private const byte Later = 99;

    // In the header of a snapshot: see SnapshotHeader and MembershipCodec.
    private const int VersionAt = 8;
    private const int ChecksumAt = 12;
    private const int CheckedAt = 16;
    private const int ClusterAt = 36;
    private const int MembersAt = 52;

    // In encoded members. All but the founders have their version before it.
    private const int OriginOfFoundersAt = 4;

    public static MatrixTheoryData<string, string> Snapshots =>
        new(["header", "members", "origin", "tree"], ["newest", "salvaged"]);

    /// <summary>With many entries behind it, the replay finds it. Otherwise a later step of the start does.</summary>
    public static MatrixTheoryData<string, int> Entries => new(["origin", "command", "members", "digest"], [0, 20]);

    // Of an older snapshot, a start decodes only the header.
    [Theory, MemberData(nameof(Snapshots)), InlineData("header", "older"), InlineData("members", "older")]
    public Task A_snapshot_is_named_and_stays_as_it_is(string part, string which) =>
        Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest world = await FillAsync(simulation);
        world.Configure = options => options.RefuseDamagedSnapshot = which == "older";
        string[] names = world.Disk.SnapshotNames();
        string name = which == "older" ? names[0] : names[^1];
        byte[] bytes = world.Disk.Files[name].Bytes;
        MakeLater(bytes, part);
        byte[] before = [.. bytes];

        StorageException refused = which == "salvaged"
            ? Assert.Throws<StorageException>(() => Salvage.Fill(new SimulatedDisk(simulation.Random), world.Disk))
            : Assert.Throws<StorageException>(() => world.Start());

        Assert.Equal(StorageFault.TooNew, refused.Fault);
        Assert.StartsWith($"disk:{name} was written by a later version. ", refused.Message);
        Assert.Equal(names.Select(Path.GetFileName), world.Disk.List(SnapshotFiles.Directory).Order());
        Assert.Equal(before, world.Disk.Files[name].Bytes);
    });

    [Theory, MemberData(nameof(Entries))]
    public Task An_entry_is_named_and_ends_the_replica(string part, int behind) =>
        Simulation.RunAsync(1, async simulation =>
    {
        ReplicaUnderTest world = await FillAsync(simulation);
        long index = Append(world.Disk, part, behind);

        Exception? failure = await Record.ExceptionAsync(async () =>
        {
            await using RunningReplica replica = world.Start();
            await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
            if (replica.Ensemble.Failure is { } late)
                throw late;
        });

        StorageException refused = Assert.IsType<StorageException>(failure);
        Assert.Equal(StorageFault.TooNew, refused.Fault);
        Assert.Contains($"Entry {index} ", refused.Message);
        string[] told = [refused.Message, .. world.Log.Lines.Select(line => line.Text)];
        Assert.Contains(told, text => text.Contains($"Entry {index} ", StringComparison.Ordinal)
            && text.Contains("disk:", StringComparison.Ordinal));
    });

    [Theory, InlineData("members"), InlineData("origin")]
    public Task The_first_entry_is_no_damage_either(string part) => Simulation.RunAsync(1, simulation =>
    {
        var world = new ReplicaUnderTest(simulation);
        using (DataDirectory directory = StorageWorld.OpenMember(world.Disk))
        using (WriteAheadLog log = WriteAheadLog.Open(directory, out _))
        {
            var founder = new Member(1, directory.Identity.Incarnation, MemberRoles.Voter, "");
            byte[] payload = MembershipCodec.Encode(Founders.Of([founder], tree: null));
            payload[part == "members" ? 0 : OriginOfFoundersAt] = Later;
            Entry[] first = [new(1, term: 1, EntryKind.Members, payload)];
            log.Append(new LogWrite(new HardState(1, 0, Commit: 1), null, first));
        }

        StorageException refused = Assert.Throws<StorageException>(() => world.Start());

        Assert.Equal(StorageFault.TooNew, refused.Fault);
        Assert.StartsWith("disk:log ", refused.Message);
        return Task.CompletedTask;
    });

    [Fact]
    public Task A_follower_that_is_sent_a_snapshot_ends_and_names_the_sender() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.StopAsync(3);
        await using (CoordinationClient client = await world.ConnectAsync("writer", 1, 2))
        {
            for (int i = 0; i < 300; i++)
                await client.SetAsync("/", new byte[10]);
        }

        await world.PassAsync(1_000);
        foreach (SimulatedDisk disk in (SimulatedDisk[])[world.DiskOf(1), world.DiskOf(2)])
            MakeLater(disk.Files[disk.SnapshotNames()[^1]].Bytes, "tree");

        world.Start(3, 1, 2, 3);
        RunningReplica follower = world.Replicas[3];
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(3));

        StorageException refused = Assert.IsType<StorageException>(follower.Ensemble.Failure);
        Assert.Matches("^The snapshot from replica [12] was written by a later version. ", refused.Message);
        Assert.Empty(world.DiskOf(3).List(SnapshotFiles.Directory));
        foreach (RunningReplica replica in world.Replicas.Values)
            await replica.DisposeAsync();
    });

    [Fact]
    public Task A_follower_that_is_sent_members_ends_and_names_the_leader() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.PassAsync(1_000);
        (byte leader, RunningReplica follower) = (world.Leader, world.Replicas[(byte)((world.Leader % 3) + 1)]);
        world.Network.Changes = (_, message) =>
            message is PeerMessage.Core { Message: AppendRequest { Entries.Span: [var first, ..] } append }
                ? new PeerMessage.Core(append with
                {
                    Entries = new[] { new Entry(first.Index, first.Term, EntryKind.Members, new[] { Later }) },
                })
                : message;

        world.Replicas[leader].Ensemble.EnforceQuota(true);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

        StorageException refused = Assert.IsType<StorageException>(follower.Ensemble.Failure);
        Assert.Equal(StorageFault.TooNew, refused.Fault);
        Assert.StartsWith($"The log of replica {leader} was written by a later version. Entry ", refused.Message);
        foreach (RunningReplica replica in world.Replicas.Values)
            await replica.DisposeAsync();
    });

    [Fact]
    public Task A_backup_is_refused() => Simulation.RunAsync(1, async simulation =>
    {
        byte[] backup = await BackupWorld.SaveSmallAsync(simulation);
        MakeTreeLater(backup);
        var disk = new SimulatedDisk(simulation.Random);

        StorageException refused =
            await Assert.ThrowsAsync<StorageException>(() => BackupWorld.RestoreAsync(disk, backup));

        Assert.Equal(StorageFault.TooNew, refused.Fault);
        Assert.StartsWith("The backup was written by a later version. ", refused.Message);
        Assert.Contains($"the format is version {Later}", refused.Message);
        Assert.Empty(disk.Files);
    });

    private static async Task<ReplicaUnderTest> FillAsync(Simulation simulation)
    {
        var world = new ReplicaUnderTest(simulation);
        await using RunningReplica replica = world.Start();
        await using CoordinationClient client = await simulation.ConnectAsync(replica);
        while (world.Disk.SnapshotNames().Length < 2)
            await client.SetAsync("/", new byte[10]);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        return world;
    }

    // Appends a committed entry of a later format, and returns its index.
    private static long Append(SimulatedDisk disk, string part, int behind)
    {
        using DataDirectory directory = DataDirectory.Open(disk, 1, StorageWorld.Options());
        using WriteAheadLog log = WriteAheadLog.Open(directory, out RecoveredLog before);
        (long index, long term) = (log.Last.Index + 1, log.Last.Term);
        (EntryKind kind, byte[] payload) = part switch
        {
            "members" => (EntryKind.Members, MembershipCodec.Encode(
                RestoredTree.Load(directory.Snapshots, before.Snapshot).Header.Members)),
            "digest" => (EntryKind.Digest, StateDigests.ToBytes(replica: 1, index: 1, digest: 0)),
            _ => (EntryKind.Command, new PayloadBuffer()
                .Write(new EntryOrigin(1, 1), ServingState.CommandOf(new DeleteRequest("/a", -1))).ToArray()),
        };
        payload[part == "command" ? EntryOrigin.Length : 0] = Later;
        Entry[] entries =
        [
            new(index, term, kind, payload),
            .. Enumerable.Range(1, behind).Select(i => new Entry(index + i, term, EntryKind.Noop, default)),
        ];
        log.Append(new LogWrite(before.HardState with { Commit = index + behind }, null, entries));
        return index;
    }

    private static void MakeLater(Span<byte> snapshot, string part)
    {
        int treeAt = ClusterAt + BinaryPrimitives.ReadInt32LittleEndian(snapshot[CheckedAt..]);
        int originAt = MembersAt + OriginOfFoundersAt + (snapshot[MembersAt] == 1 ? 0 : sizeof(long));
        if (part == "tree")
            MakeTreeLater(snapshot[treeAt..]);
        else
            snapshot[part switch { "header" => VersionAt, "members" => MembersAt, _ => originAt }] = Later;
        uint checksum = Checksum.Of(snapshot[CheckedAt..treeAt]) + snapshot[VersionAt] - 1;
        BinaryPrimitives.WriteUInt32LittleEndian(snapshot[ChecksumAt..], checksum);
    }

    private static void MakeTreeLater(Span<byte> chunk)
    {
        Span<byte> payload =
            chunk.Slice(SnapshotFormat.ChunkHeaderBytes, BinaryPrimitives.ReadInt32LittleEndian(chunk));
        payload[sizeof(ulong)] = Later; // The version follows the magic.
        BinaryPrimitives.WriteUInt32LittleEndian(chunk[sizeof(int)..], SnapshotFormat.Crc32C(payload));
    }
}
