using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A member has ended after it received a snapshot, and before its log noted that.</summary>
public sealed class LeftoverSnapshotTests
{
    [Theory]
    [InlineData(1_000_000, false)]
    [InlineData(2L << 30, true)]
    public Task The_file_stays_until_the_next_transfer_may_need_its_room(long freeBytes, bool isKept) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.WriteAsync(100);
        byte late = world.Replicas.Keys.First(id => id != world.Leader);
        await world.StopAsync(late);
        await world.WriteAsync(100);
        LogPosition received = CopyNewestSnapshot(world.DiskOf(world.Leader), world.DiskOf(late));
        await using (CoordinationClient writer = await world.ConnectAsync("large", world.Leader))
        {
            for (int i = 0; i < 3; i++)
                await writer.CreateAsync($"/{i}", new byte[900_000]); // The next snapshot has several parts.
        }

        await world.WriteAsync(100);
        world.DiskOf(late).FreeBytes = freeBytes;
        bool? isThere = null;
        world.Network.Loses = (_, message) =>
        {
            if (message is PeerMessage.SnapshotWanted)
                isThere ??= world.SnapshotsOf(late).Contains(received);
            return false;
        };

        world.Start(late, 1, 2, 3);
        Assert.Contains(received, world.SnapshotsOf(late)); // A salvage needs it if there is no leader.
        await world.PassAsync(5_000);

        Assert.Equal(isKept, isThere);
        Assert.Equal(world.Replicas[world.Leader].Ensemble.LastZxid, world.Replicas[late].Ensemble.LastZxid);
        await world.StopAllAsync();
    });

    private static LogPosition CopyNewestSnapshot(SimulatedDisk from, SimulatedDisk to)
    {
        var files = new SnapshotFiles(from);
        LogPosition position = files.List()[0];
        using IReadableFile? source = files.Open(position);
        Assert.NotNull(source);
        byte[] bytes = new byte[source.Length];
        source.Read(0, bytes);
        using SnapshotFileWriter copy = new SnapshotFiles(to).Create(position, isReceived: true);
        copy.Write(bytes);
        copy.Commit();
        return position;
    }
}
