using Coordination.Raft;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using ConnectionOrigin = Coordination.Ensemble.ConnectionOrigin;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Snapshots that a replica has to do without, and what it still has then.</summary>
public sealed class MissedSnapshotTests
{
    [Fact]
    public Task Without_room_for_a_snapshot_a_replica_goes_on_and_takes_a_later_one() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { SegmentBytes = 1 << 20 };
        await using RunningReplica replica = world.Start();
        world.Disk.Plan = (world.Disk.Steps + 1, DiskFault.Full);

        await WriteAsync(simulation, replica, 100);
        Assert.Contains(world.Log.Lines, line => line.Id == EventIds.NoRoomForSnapshot);
        Assert.Empty(world.Disk.List("snap"));

        world.Disk.Spare();
        await WriteAsync(simulation, replica, 100);
        Assert.NotEmpty(world.Disk.List("snap"));
        Assert.False(replica.Failed.IsCancellationRequested);
    });

    [Fact]
    public Task Without_a_file_handle_it_goes_on_too() => Simulation.RunAsync(1, async simulation =>
    {
        var preparing = new LaterWork();
        var world = new ReplicaUnderTest(simulation) { SegmentBytes = 1 << 20, PreparesOn = preparing };
        await using RunningReplica replica = world.Start();
        await WriteAsync(simulation, replica, 5);
        world.Disk.LacksHandles = true;

        preparing.Run();
        await WriteAsync(simulation, replica, 100);
        Assert.Contains(world.Log.Lines, line => line.Id == EventIds.DiskShort);
        Assert.Contains(world.Log.Lines, line => line.Id == EventIds.NoRoomForSnapshot);

        world.Disk.LacksHandles = false;
        await WriteAsync(simulation, replica, 100);
        Assert.NotEmpty(world.Disk.List("snap"));
        Assert.False(replica.Failed.IsCancellationRequested);
    });

    [Fact]
    public Task One_free_handle_is_enough() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { SegmentBytes = 1 << 20 };
        await using RunningReplica replica = world.Start();
        await WriteAsync(simulation, replica, 5);
        world.Disk.MostOpenFiles = world.Disk.OpenFiles + 1;

        await WriteAsync(simulation, replica, 100);

        Assert.DoesNotContain(world.Log.Lines, line => line.Id == EventIds.NoRoomForSnapshot);
        Assert.NotEmpty(world.Disk.List("snap"));
    });

    [Fact]
    public Task Misses_count_anew_after_a_snapshot_from_the_leader() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { SegmentBytes = 1 << 20 };
        await world.StartThreeAsync();
        (byte leader, byte member) = (world.Leader, (byte)(world.Leader % 3 + 1));
        await MissAsync(until: 6);
        world.Network.Cut(leader, member);
        world.Network.Cut(member, leader);
        await world.PassAsync(5_000);
        await WriteAsync(simulation, world.Replicas[leader], 200);
        world.Network.Heal();
        await world.PassAsync(10_000);
        Assert.True(world.HasGotSnapshot(member));

        await MissAsync(until: 12);

        await world.StopAllAsync();

        async Task MissAsync(int until)
        {
            world.DiskOf(member).SnapshotsLackMemory = true;
            while (world.LogOf(member).Lines.Count(line => line.Id == EventIds.NoRoomForSnapshot) < until)
            {
                await WriteAsync(simulation, world.Replicas[leader], 1);
                Assert.Null(world.Replicas[member].Ensemble.Failure);
            }

            world.DiskOf(member).SnapshotsLackMemory = false;
        }
    });

    [Fact]
    public Task Without_memory_it_goes_on_too() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation);
        await using RunningReplica replica = world.Start();
        world.Disk.SnapshotsLackMemory = true;

        await WriteAsync(simulation, replica, 100);
        Assert.Contains(world.Log.Lines, line => line.Id == EventIds.NoRoomForSnapshot);
        Assert.Empty(world.Disk.List("snap"));

        world.Disk.SnapshotsLackMemory = false;
        await WriteAsync(simulation, replica, 100);
        Assert.NotEmpty(world.Disk.List("snap"));
        Assert.False(replica.Failed.IsCancellationRequested);
    });

    [Fact]
    public Task Without_room_for_eight_in_a_row_a_replica_ends() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new ReplicaUnderTest(simulation) { SegmentBytes = 1 << 20 };
        await using RunningReplica replica = world.Start();
        world.Disk.Plan = (world.Disk.Steps + 1, DiskFault.Full);

        await Assert.ThrowsAnyAsync<Exception>(() => WriteAsync(simulation, replica, 500));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1)); // The call may end before the token.

        Assert.Equal(7, world.Log.Lines.Count(line => line.Id == EventIds.NoRoomForSnapshot));
        Assert.Equal(StorageFault.Full, Assert.IsType<StorageException>(replica.Ensemble.Failure).Fault);
        Assert.True(replica.Failed.IsCancellationRequested);
    });

    [Fact]
    public Task With_little_room_left_for_the_log_one_is_taken_early() => Simulation.RunAsync(1, async simulation =>
    {
        var preparing = new LaterWork();
        var world = new ReplicaUnderTest(simulation) { SegmentBytes = 1 << 20, PreparesOn = preparing };
        await using RunningReplica replica = world.Start();
        await WriteAsync(simulation, replica, 5);
        world.Disk.Plan = (world.Disk.Steps + 1, DiskFault.Full);
        await WriteAsync(simulation, replica, 1);
        Assert.DoesNotContain(world.Log.Lines, line => line.Id == EventIds.NoRoomForSnapshot);

        preparing.Run();
        await WriteAsync(simulation, replica, 1);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

        Assert.Contains(world.Log.Lines, line => line.Id == EventIds.DiskShort);
        Assert.Contains(world.Log.Lines, line => line.Id == EventIds.NoRoomForSnapshot); // It was tried at least.
        Assert.False(replica.Failed.IsCancellationRequested);
    });

    [Fact]
    public Task One_that_became_due_while_another_was_written_is_taken_though_nothing_more_comes() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var gate = new Gate(WorkScheduler.For(simulation.TimeProvider), holds: item => item is SnapshotTaker);
        var world = new ReplicaUnderTest(simulation) { SegmentBytes = 1 << 20, WritesOn = gate };
        await using RunningReplica replica = world.Start();
        await WriteAsync(simulation, replica, 200);
        Assert.Empty(world.Disk.List("snap"));

        gate.Open();
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

        Assert.Equal(2, world.Disk.List("snap").Count);
    });

    [Fact]
    public Task One_that_is_overtaken_before_it_is_loaded_is_passed_over() =>
        Simulation.SweepAsync(3, async simulation =>
    {
        var world = new MemberWorld(simulation);
        for (byte id = 1; id <= 3; id++)
            world.Start(id, 1, 2, 3);
        await WriteAsync(simulation, world.Replicas[1], 1);
        await world.StopAsync(3);
        await WriteAsync(simulation, world.Replicas[1], 200);
        var gate = new Gate(WorkScheduler.For(simulation.TimeProvider));
        world.AppliesOn = gate;
        RunningReplica slow = world.Start(3, 1, 2, 3);
        await world.PassAsync(5_000);
        LogPosition first = world.SnapshotsOf(3)[0];

        await LeaveBehindAsync(simulation, world);
        Assert.DoesNotContain(first, world.SnapshotsOf(3));
        gate.Open();
        await world.PassAsync(5_000);

        Assert.Null(slow.Ensemble.Failure);
        Assert.Equal(world.Replicas[1].Ensemble.Digest, slow.Ensemble.Digest);
        await world.StopAllAsync();
    });

    /// <summary>Otherwise they would count against the limits for pending commands until the replica ends.</summary>
    [Fact]
    public Task Commands_that_are_passed_over_with_it_are_not_pending_any_more() =>
        Simulation.SweepAsync(3, async simulation =>
    {
        bool isSlow = false;
        var gate = new Gate(WorkScheduler.For(simulation.TimeProvider), holds: _ => isSlow);
        var world = new MemberWorld(simulation) { Tick = TimeSpan.FromMilliseconds(200) };
        RunningReplica slow = await StartWithGateAsync(simulation, world, gate);

        // A client comes right after the first snapshot, while the last confirmation of the replica still holds.
        byte leader = await OutrunAsync(simulation, world);
        isSlow = true;
        await world.StopAsync(leader);
        while (!world.HasGotSnapshot(3))
            await world.PassAsync(10);
        await world.PassAsync(100);
        LogPosition first = world.SnapshotsOf(3)[0];
        using ITransportConnection connection = slow.Ensemble.Accept(new RecordingSink(), new ConnectionOrigin());
        connection.Connect(new ConnectRequest(SessionId.None, default, 30_000, Zxid.None, AcceptsReadOnly: false));
        await world.PassAsync(1_000);
        Assert.True(slow.HasPendingCommands);

        world.Start(leader, 1, 2, 3);
        await LeaveBehindAsync(simulation, world);
        Assert.DoesNotContain(first, world.SnapshotsOf(3));
        gate.Open();
        await world.PassAsync(5_000);

        Assert.Null(slow.Ensemble.Failure);
        Assert.False(slow.HasPendingCommands);
        await world.StopAllAsync();
    });

    /// <summary>It was loaded when it came, to check it.</summary>
    [Fact]
    public Task One_that_the_leader_has_sent_need_not_be_read_again() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        for (byte id = 1; id <= 3; id++)
            world.Start(id, 1, 2, 3);
        await WriteAsync(simulation, world.Replicas[1], 1);
        await world.StopAsync(3);
        await WriteAsync(simulation, world.Replicas[1], 200);
        var gate = new Gate(WorkScheduler.For(simulation.TimeProvider));
        world.AppliesOn = gate;
        RunningReplica late = world.Start(3, 1, 2, 3);
        await world.PassAsync(5_000);

        foreach ((string name, SimulatedFile file) in world.DiskOf(3).Files)
            file.IsUnreadable = name.EndsWith(".snap", StringComparison.Ordinal);
        gate.Open();
        await world.PassAsync(5_000);

        Assert.Null(late.Ensemble.Failure);
        Assert.Equal(world.Replicas[1].Ensemble.Digest, late.Ensemble.Digest);
        await world.StopAllAsync();
    });

    /// <summary>A client of ZooKeeper may lose its last writes with its connection, but none between others.</summary>
    [Fact]
    public Task One_that_is_loaded_late_leaves_no_gap_in_the_writes_of_a_connection() =>
        Simulation.SweepAsync(10, async simulation =>
    {
        bool isSlow = false;
        var gate = new Gate(WorkScheduler.For(simulation.TimeProvider), holds: _ => isSlow);
        var world = new MemberWorld(simulation) { Tick = TimeSpan.FromMilliseconds(200) };
        RunningReplica slow = await StartWithGateAsync(simulation, world, gate);
        using ITransportConnection connection =
            slow.Ensemble.Accept(new RecordingSink(), new ConnectionOrigin { RemembersAnswers = false });
        connection.Connect(new ConnectRequest(SessionId.None, default, 30_000, Zxid.None, AcceptsReadOnly: false));
        await world.PassAsync(1_000);

        byte leader = await OutrunAsync(simulation, world);
        isSlow = true;
        await world.StopAsync(leader);
        for (int xid = 1; xid <= 900; xid++)
        {
            connection.Send(new(xid, 0), new CreateRequest($"/w{xid:D3}", default, Acl.Open, CreateMode.Persistent));
            await world.PassAsync(3);
        }

        gate.Open();
        await world.PassAsync(5_000);

        Assert.Contains(world.LogOf(3).Lines, line => line.Id == EventIds.SnapshotReceived);
        await using (CoordinationClient reader = await world.ConnectAsync("reader", 3))
        {
            string[] done = [.. (await reader.GetChildrenAsync("/")).Names.Where(name => name[0] == 'w').Order()];
            Assert.Equal(Enumerable.Range(1, done.Length).Select(xid => $"w{xid:D3}"), done);
        }

        await world.StopAllAsync();
    });

    /// <summary>Otherwise it would keep the file open, and with it the room on the disk.</summary>
    [Fact]
    public Task A_former_leader_gives_up_one_that_it_was_sending() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.StopAsync(3);
        await WriteAsync(simulation, world.Replicas[1], 200);
        byte leader = world.Leader;
        world.Network.Loses = static (_, message) => message is PeerMessage.SnapshotPart;
        world.Start(3, 1, 2, 3);
        while (!world.LogOf(leader).Lines.Any(line => line.Id == EventIds.SendsSnapshot))
            await world.PassAsync(10);

        foreach (byte other in world.Replicas.Keys)
            world.Network.Cut(other, leader);
        await world.PassAsync(5_000);

        Assert.Contains(world.LogOf(leader).Lines, line => line.Id == EventIds.SendingStopped);
        await world.StopAllAsync();
    });

    /// <summary>Starts three members, and returns member 3. It follows, and its applier is behind a gate.</summary>
    private static async Task<RunningReplica> StartWithGateAsync(Simulation simulation, MemberWorld world, Gate gate)
    {
        await world.StartThreeAsync();
        await world.StopAsync(3);
        await WriteAsync(simulation, world.Replicas[1], 1);
        world.AppliesOn = gate;
        RunningReplica third = world.Start(3, 1, 2, 3);
        world.AppliesOn = null;
        await world.PassAsync(5_000);
        return third;
    }

    /// <summary>
    /// Cuts member 3 from the leader, and returns the leader. The next one has a snapshot in the place of the entries
    /// that member 3 lacks.
    /// </summary>
    private static async Task<byte> OutrunAsync(Simulation simulation, MemberWorld world)
    {
        byte leader = world.Leader;
        world.Network.Cut(leader, 3);
        await WriteAsync(simulation, world.Replicas[leader], 60);
        world.Network.Cut(3, leader);
        return leader;
    }

    /// <summary>Cuts member 3 off until it needs a snapshot, and lets it get one.</summary>
    private static async Task LeaveBehindAsync(Simulation simulation, MemberWorld world)
    {
        for (byte id = 1; id <= 2; id++)
        {
            world.Network.Cut(id, 3);
            world.Network.Cut(3, id);
            world.Network.Break(id, 3);
        }

        await world.PassAsync(5_000); // A leader that still hears it would keep the entries that it needs.
        await WriteAsync(simulation, world.Replicas[1], 200);
        world.Network.Heal();
        await world.PassAsync(10_000);
    }

    private static async Task WriteAsync(Simulation simulation, RunningReplica replica, int times)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new ReplicaTransport(replica.Ensemble),
            new CoordinationClientOptions { TimeProvider = simulation.TimeProvider, Random = simulation.Random });
        for (int i = 0; i < times; i++)
            await client.CreateAsync("/a-", default, CreateMode.PersistentSequential);
    }

    /// <summary>Holds back what is to run until it is opened.</summary>
    /// <param name="scheduler">What it runs on.</param>
    /// <param name="holds">What is held back; null for everything.</param>
    private sealed class Gate(IWorkScheduler scheduler, Predicate<IThreadPoolWorkItem>? holds = null) : IWorkScheduler
    {
        private readonly List<IThreadPoolWorkItem> _held = [];
        private bool _isOpen;

        public void Post(IThreadPoolWorkItem item)
        {
            if (_isOpen || holds?.Invoke(item) == false)
                scheduler.Post(item);
            else
                _held.Add(item);
        }

        public void Open()
        {
            _isOpen = true;
            _held.ForEach(scheduler.Post);
        }
    }
}
