using Coordination.Recipes.Locks;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Backups;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Snapshots;
using Coordination.Work;
using static Coordination.Tests.Transports.Raft.Backups.BackupWorld;

namespace Coordination.Tests.Transports.Raft.Backups;

/// <summary>A replica is saved while it runs, and what was saved becomes another cluster.</summary>
public sealed class BackupTests
{
    private static readonly RaftPeer[] Members = [new(1, "a:1"), new(2, "b:1"), new(3, "c:1")];

    [Fact]
    public Task It_is_the_state_between_two_changes_while_clients_go_on() =>
        Simulation.SweepAsync(TestScale.Cases(5, quick: 2), async simulation =>
    {
        RunningReplica replica = new ReplicaUnderTest(simulation).Start();
        var written = new SortedDictionary<long, int>();
        bool isOver = false;
        await using (CoordinationClient first = await ConnectAsync(simulation, replica))
            await first.Transaction().Create("/1").Create("/2").CommitAsync();
        Task writing = WriteAsync();
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(simulation.Random.Next(20, 50)));
        Zxid saved = replica.Ensemble.LastZxid;
        byte[] backup = await SaveAsync(replica);
        isOver = true;
        await writing;
        await replica.DisposeAsync();

        var other = new ReplicaUnderTest(simulation);
        await RestoreAsync(other.Disk, backup);
        RunningReplica restored = other.Start();
        await using CoordinationClient client = await ConnectAsync(simulation, restored);
        Stat one = (await client.GetAsync("/1")).Stat;

        Assert.Equal(written.Last(write => write.Key <= saved.Value), new(one.Mzxid.Value, one.Version));
        Assert.Equal(one.Version, (await client.GetAsync("/2")).Stat.Version);
        await restored.DisposeAsync();

        async Task WriteAsync()
        {
            await using CoordinationClient client = await ConnectAsync(simulation, replica);
            while (!isOver)
            {
                IReadOnlyList<OperationResult> results =
                    await client.Transaction().Set("/1", default).Set("/2", default).CommitAsync();
                Stat stat = results[0].Stat!.Value; // Not null: it was set.
                written.Add(stat.Mzxid.Value, stat.Version);
                await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(1));
            }
        }
    });

    [Fact]
    public Task A_backup_that_has_begun_is_whole_although_its_replica_stops() =>
        Simulation.RunAsync(1, async simulation =>
    {
        RunningReplica replica = new ReplicaUnderTest(simulation).Start();
        await using (CoordinationClient client = await ConnectAsync(simulation, replica))
            await client.CreateAsync("/a", new byte[100_000]);
        byte[] undisturbed = await SaveAsync(replica);
        using var backup = new MemoryStream();

        TreeImage begun = replica.Ensemble.Capture();
        await replica.DisposeAsync();
        await Backup.WriteAsync(begun, backup, CancellationToken.None);

        Assert.Equal(undisturbed, backup.ToArray());
    });

    [Theory, InlineData(0), InlineData(10_000)]
    public Task Sessions_go_on_and_fencing_tokens_grow_however_often_it_is_restored(int daysAhead) =>
        Simulation.RunAsync(3, async simulation =>
    {
        SimulatedProcess machine = simulation.AddProcess("replica");
        machine.JumpWallClock(TimeSpan.FromDays(daysAhead));
        RunningReplica replica = new ReplicaUnderTest(simulation, time: machine.TimeProvider).Start();
        CoordinationClient client = await ConnectAsync(simulation, replica);
        await client.CreateAsync("/mine", mode: CreateMode.Ephemeral);
        byte[] backup = await SaveAsync(replica);
        long token = await LockAsync(client);
        SessionTicket ticket = client.Session.Ticket;
        await replica.DisposeAsync();

        for (int i = 0; i < 3; i++)
        {
            await simulation.TimeProvider.DelayAsync(TimeSpan.FromMinutes(1));
            var next = new ReplicaUnderTest(simulation);
            await RestoreAsync(next.Disk, backup);
            await using RunningReplica restored = next.Start();
            await using CoordinationClient again = await ConnectAsync(simulation, restored, ticket);

            Assert.Equal(ticket.Id, again.Session.Id);
            Assert.Equal(ticket.Id, (await again.GetAsync("/mine")).Stat.EphemeralOwner);
            long later = await LockAsync(again);
            Assert.True(later > token, $"{later:x} is not above {token:x}.");
            token = later;
        }
    });

    /// <summary>A clock was years ahead. Within a cluster no time ever goes back.</summary>
    [Fact]
    public Task A_cluster_that_begins_with_it_has_the_present_time() => Simulation.RunAsync(8, async simulation =>
    {
        SimulatedProcess machine = simulation.AddProcess("replica");
        RunningReplica replica = new ReplicaUnderTest(simulation, time: machine.TimeProvider).Start();
        machine.JumpWallClock(TimeSpan.FromDays(10_000));
        await using (CoordinationClient client = await ConnectAsync(simulation, replica))
            await client.CreateAsync("/a");
        byte[] backup = await SaveAsync(replica);
        await replica.DisposeAsync();

        var next = new ReplicaUnderTest(simulation);
        await RestoreAsync(next.Disk, backup);
        await using RunningReplica restored = next.Start();
        await using CoordinationClient again = await ConnectAsync(simulation, restored);
        Stat stat = (await again.CreateWithStatAsync("/b")).Stat;

        Assert.True(stat.CtimeMs <= simulation.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds());
    });

    [Fact]
    public Task No_session_gets_the_id_of_one_that_came_after_it() => Simulation.RunAsync(8, async simulation =>
    {
        RunningReplica replica = new ReplicaUnderTest(simulation).Start();
        await (await ConnectAsync(simulation, replica)).DisposeAsync();
        byte[] backup = await SaveAsync(replica);
        CoordinationClient late = await ConnectAsync(simulation, replica);
        SessionId forgotten = late.Session.Id;
        await late.DisposeAsync();
        await replica.DisposeAsync();

        var next = new ReplicaUnderTest(simulation);
        await RestoreAsync(next.Disk, backup);
        await using RunningReplica restored = next.Start();

        await using CoordinationClient client = await ConnectAsync(simulation, restored);
        Assert.NotEqual(forgotten, client.Session.Id);
    });

    [Fact]
    public Task Several_members_begin_with_it() =>
        Simulation.RunAsync(4, async simulation =>
    {
        byte[] backup = await SaveSmallAsync(simulation);
        var network = new SimulatedNetwork(simulation);
        ReplicaUnderTest[] worlds = [.. Members.Select(member => new ReplicaUnderTest(simulation, member.Id))];
        foreach (ReplicaUnderTest world in worlds)
            await RestoreAsync(world.Disk, backup);
        RunningReplica[] replicas = [.. worlds.Select((_, i) => Start(i))];

        await using (CoordinationClient client = await ConnectAsync(simulation, replicas[2]))
        {
            Assert.Equal("kept"u8.ToArray(), (await client.GetAsync("/a")).Data);
            await client.CreateAsync("/new");
        }

        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        Assert.Single(replicas.Select(replica => replica.Ensemble.Digest).Distinct());
        foreach (RunningReplica replica in replicas)
            await replica.DisposeAsync();

        RunningReplica Start(int i) => worlds[i].Start(network.Connect(Members[i].Id), Members);
    });

    [Fact]
    public Task A_cluster_that_begins_with_it_does_not_name_the_old_servers() =>
        Simulation.RunAsync(7, async simulation =>
    {
        var old = new MemberWorld(simulation) { AllowsReconfiguration = true };
        for (byte id = 1; id <= 3; id++)
            old.Start(id, 1, 2, 3);
        await old.PassAsync(5_000);
        Assert.False(old.Replicas[1].Ensemble.Config.IsEmpty);
        byte[] backup = await SaveAsync(old.Replicas[1]);
        await old.StopAllAsync();

        var next = new ReplicaUnderTest(simulation);
        await RestoreAsync(next.Disk, backup);
        await using RunningReplica restored = next.Start();

        Assert.True(restored.Ensemble.Config.IsEmpty);
    });

    [Fact]
    public Task Members_of_which_one_lacks_it_found_no_cluster() => Simulation.RunAsync(6, async simulation =>
    {
        byte[] backup = await SaveSmallAsync(simulation);
        var network = new SimulatedNetwork(simulation);
        ReplicaUnderTest[] worlds = [.. Members.Select(member => new ReplicaUnderTest(simulation, member.Id))];
        await RestoreAsync(worlds[0].Disk, backup);
        await RestoreAsync(worlds[1].Disk, backup);

        RunningReplica[] replicas =
            [.. worlds.Select((world, i) => world.Start(network.Connect(Members[i].Id), Members))];
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

        Assert.Contains("or with another backup", replicas[2].Ensemble.Failure?.Message);
        foreach (RunningReplica replica in replicas)
            await replica.DisposeAsync();
    });

    /// <summary>Replica 3 gets the greeting with the other data while it still waits for the old cluster.</summary>
    [Fact]
    public Task Emptied_members_found_no_cluster_with_one_that_has_it() => Simulation.RunAsync(6, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte[] backup = await SaveAsync(world.Replicas[1]);
        await world.StopAsync(2, isLost: true);
        await world.StopAsync(3, isLost: true);
        world.Start(3, 1, 2, 3);
        await world.PassAsync(1_000);
        await world.StopAsync(1, isLost: true);
        var restored = new ReplicaUnderTest(simulation, 1, life: 9);
        await RestoreAsync(restored.Disk, backup);
        await using RunningReplica first = restored.Start(world.Network.Connect(1), MemberWorld.Peers(1, 2, 3));
        await world.PassAsync(3_000);

        world.CutOff(1);
        world.Network.Cut(1, 2);
        world.Network.Cut(2, 1);
        world.Start(2, 1, 2, 3);
        await world.PassAsync(3_000);

        Assert.All(world.Replicas.Values, replica => Assert.Null(replica.Members));
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_first_start_may_end_at_any_step() => Simulation.RunAsync(5, async simulation =>
    {
        byte[] backup = await SaveSmallAsync(simulation);
        bool isWhole = false;
        for (int step = 1; !isWhole; step++)
        {
            var world = new ReplicaUnderTest(simulation);
            await RestoreAsync(world.Disk, backup);
            world.Disk.Plan = (world.Disk.Steps + step, DiskFault.Stop);
            isWhole = await StartsAsync(world);
            world.Disk.CutPower();

            await using RunningReplica replica = world.Start();
            await using CoordinationClient client = await ConnectAsync(simulation, replica);
            Assert.Equal("kept"u8.ToArray(), (await client.GetAsync("/a")).Data);
        }
    });

    private static async Task<bool> StartsAsync(ReplicaUnderTest world)
    {
        try
        {
            int before = world.Disk.Plan.Step;
            await world.Start().DisposeAsync();
            return world.Disk.Steps < before;
        }
        catch (ProcessStoppedException)
        {
            return false;
        }
    }

    private static async Task<long> LockAsync(CoordinationClient client)
    {
        await using LockLease lease = await client.Lock("/lock").AcquireAsync();
        return lease.FencingToken;
    }
}
