using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft;

/// <summary>The largest data that the limits allow. It exceeds the windows, and the segments of a small heap.</summary>
public sealed class LargestWriteTests : IDisposable
{
    private const int LargestBytes = 8 << 20;

    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-largest-").FullName;
    private readonly byte[] _data = new byte[LargestBytes];

    public LargestWriteTests() => new Random(1).NextBytes(_data);

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task It_is_forwarded_and_replicated_and_sent_in_a_snapshot()
    {
        TestScale.SkipIfQuick();
        RaftPeer[] peers = LoopbackMembers.Make(3);
        using var log = new RecordingLogger();
        await using RaftReplica first = Start(peers, 1, log), second = Start(peers, 2, log);
        await using (RaftReplica third = Start(peers, 3, log))
            await (await CoordinationClient.ConnectAsync(third.Transport)).DisposeAsync();

        await WriteAsync(first, "/first"); // One of the two is a follower.
        await WriteAsync(second, "/second");
        await RequireAsync(second, "/first", _data);
        await RequireAsync(first, "/second", _data);
        foreach (RaftReplica replica in new[] { first, second, first, second })
            await WriteUntilSnapshotAsync(replica); // Then the log of neither has the large writes.
        await using RaftReplica late = Start(peers, 3, log);

        await RequireAsync(late, "/first", _data);
        await RequireAsync(late, "/second", _data);
        Assert.Contains(log.Lines, line => line.Id == EventIds.SnapshotReceived);
    }

    [Fact]
    public Task It_is_read_again_from_a_log_with_smaller_segments() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation)
        {
            SegmentBytes = new MemoryShares(Bytes: 0).SegmentBytes,
            Configure = static options => options.Limits.DataBytes = LargestBytes,
        };
        await using (RunningReplica replica = world.Start())
        {
            await using CoordinationClient writer = await Backups.BackupWorld.ConnectAsync(simulation, replica);
            await writer.CreateAsync("/a", _data);
        }

        world.Disk.CutPower();

        await using RunningReplica again = world.Start();
        await using CoordinationClient reader = await Backups.BackupWorld.ConnectAsync(simulation, again);
        ReadOnlyMemory<byte> read = (await reader.GetAsync("/a")).Data;
        Assert.True(read.Span.SequenceEqual(_data));
    });

    private static async Task RequireAsync(RaftReplica replica, ZPath path, byte[] expected)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
        await client.SyncAsync(path);
        ReadOnlyMemory<byte> read = (await client.GetAsync(path)).Data;
        Assert.True(read.Span.SequenceEqual(expected));
    }

    private static async Task WriteUntilSnapshotAsync(RaftReplica replica)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
        long begun = replica.Ensemble.LastZxid.Value;
        while (replica.Ensemble.Places!.LastSnapshot() < begun) // Not null: it is durable.
            await client.SetAsync("/", default);
    }

    private async Task WriteAsync(RaftReplica replica, ZPath path)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
        await client.CreateAsync(path, _data);
    }

    private RaftReplica Start(RaftPeer[] peers, byte id, RecordingLogger log) => RaftReplica.Start(new()
    {
        Replica = id,
        Peers = peers,
        Directory = Path.Combine(_directory, $"{id}"),
        LoggerFactory = log,
        Limits = { DataBytes = LargestBytes },
        Snapshots = new SnapshotPolicy(Entries: 20, EntriesKept: 5),
    });
}
