using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A member has ended after it received a snapshot, and before its log noted that.</summary>
public sealed class LeftoverSnapshotTests
{
    private static readonly LogPosition Leftover = new(Index: 100, Term: 1);
    private static readonly LogPosition Coming = new(Index: 300, Term: 1);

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

    [Theory]
    [InlineData(50, false, false)]
    [InlineData(100, true, true)]
    [InlineData(200, false, true)]
    [InlineData(200, true, false)]
    public void It_is_no_leftover_once_the_log_may_rely_on_it(long index, bool isReceived, bool isKept)
    {
        var disk = new SimulatedDisk(new SeededRandom(1)) { FreeBytes = 1_000_000 };
        SnapshotFiles files = StartWithLeftover(disk);

        files.Create(new LogPosition(index, Term: 1), isReceived).Dispose();
        files.MakeRoomFor(Coming);

        Assert.Equal(isKept, files.List().Contains(Leftover));
    }

    [Theory]
    [InlineData(1_000_000, false)]
    [InlineData(2L << 30, true)]
    public void Without_file_handles_the_room_alone_decides(long freeBytes, bool isKept)
    {
        var disk = new SimulatedDisk(new SeededRandom(1)) { FreeBytes = freeBytes };
        SnapshotFiles files = StartWithLeftover(disk);
        disk.LacksHandles = true;

        files.MakeRoomFor(Coming);

        Assert.Equal(isKept, disk.Files.ContainsKey(NameOf(Leftover)));
    }

    private static LogPosition CopyNewestSnapshot(SimulatedDisk from, SimulatedDisk to)
    {
        LogPosition position = new SnapshotFiles(from).List()[0];
        to.Replace(NameOf(position), from.Files[NameOf(position)].Bytes);
        return position;
    }

    private static SnapshotFiles StartWithLeftover(SimulatedDisk disk)
    {
        disk.Replace(NameOf(Leftover), [1]);
        var files = new SnapshotFiles(disk);
        files.NoteLeftovers(new RecoveredLog(default, default, default, ArraySegment<Entry>.Empty, Warning: null));
        return files;
    }

    private static string NameOf(LogPosition position) => $"snap/{PositionName.Of(position)}.snap";
}
