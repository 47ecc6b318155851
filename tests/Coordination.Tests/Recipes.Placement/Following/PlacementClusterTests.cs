using Coordination.Recipes.Placement;
using Coordination.Testing;
using Coordination.Tests.Client;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Placement.Following;

public sealed class PlacementClusterTests
{
    private static readonly PlacementOptions Options = new()
    {
        Grace = TimeSpan.FromMinutes(1),
        Stagger = TimeSpan.FromSeconds(1),
    };

    [Fact]
    public Task A_client_follows_the_map_and_sees_what_moves() => RunAsync(async (cluster, _) =>
    {
        await using PlacementFollower follower = await cluster.FollowAsync();
        await using IAsyncEnumerator<PlacementUpdate> updates = follower.WatchAsync().GetAsyncEnumerator();
        PlacementProposal proposal = follower.Current.Propose(map => map.With(DeviceStanding.Out, 3));

        Assert.Equal(1, await cluster.ApplyAsync(proposal));

        Assert.True(await updates.MoveNextAsync());
        Assert.Equal((0, 1), (updates.Current.Before.Version, updates.Current.After.Version));
        Assert.True(updates.Current.IsMapChanged);
        Assert.Equal(proposal.Movement.Movement, updates.Current.Movement.Movement);
        Assert.Same(updates.Current.After, follower.Current);
    });

    // A writer that has lost its answer looks for its change there, and would make it again.
    [Fact]
    public Task A_change_to_an_unrelated_map_keeps_the_remembered_changes() => RunAsync(async (cluster, _) =>
    {
        await cluster.ChangeAsync(map => map.With(DeviceStanding.Out, 3));

        PlacementProposal reset = await cluster.ChangeAsync(_ => Racks.Map());

        Assert.Equal(reset.Before.Changes, (await cluster.ReadAsync()).Map.Changes.SkipLast(1));
    });

    [Fact]
    public async Task A_change_over_a_slow_line_gets_in_beside_many_over_fast_ones()
    {
        TimeSpan took = TimeSpan.MaxValue;
        await Simulation.RunAsync(1, async simulation =>
        {
            simulation.InMemory();
            await simulation.Spawn("setup", async process =>
                await process.Client.Placement("/p").CreateAsync(Racks.Map(groups: 16))).Ended;
            for (int i = 0; i < 4; i++)
                simulation.Spawn($"fast{i}", process => ChangeAgainAndAgainAsync(process, device: i));
            await simulation.Spawn("slow", async process =>
            {
                process.Transport.Faults = new Faults
                {
                    MinLatency = TimeSpan.FromMilliseconds(50),
                    MaxLatency = TimeSpan.FromMilliseconds(60),
                };
                TimeSpan began = simulation.Elapsed;
                await process.Client.Placement("/p").ChangeAsync(map => map.With(DeviceStanding.Out, 23));
                took = simulation.Elapsed - began;
            }).Ended.WaitAsync(TimeSpan.FromSeconds(30), simulation.TimeProvider);
        });

        Assert.InRange(took, TimeSpan.Zero, TimeSpan.FromSeconds(10));
    }

    [Fact]
    public Task Of_two_changes_of_one_version_the_second_is_refused() => RunAsync(async (cluster, _) =>
    {
        PlacementSnapshot now = await cluster.ReadAsync();
        await cluster.ApplyAsync(now.Propose(map => map.With(DeviceStanding.Out, 3)));

        var conflict = await Assert.ThrowsAsync<RequestRejectedException>(
            async () => await cluster.ApplyAsync(now.Propose(map => map.With(DeviceStanding.Out, 4))));

        Assert.Equal(ErrorCode.BadVersion, conflict.Code);
        await cluster.ChangeAsync(map => map.With(DeviceStanding.Out, 4));
        Assert.Equal([3, 4], (await cluster.ReadAsync()).Map.Statuses.Keys);
        Assert.Equal(2, (await cluster.ReadAsync()).Version);
        await cluster.ChangeAsync(map => map);
        Assert.Equal(2, (await cluster.ReadAsync()).Version);
    });

    [Fact]
    public Task A_device_goes_out_after_the_grace_and_comes_in_when_it_is_back() => RunAsync(async (cluster, process) =>
    {
        await using PlacementMember member = await cluster.JoinAsync();
        DeviceRegistration[] devices = await RegisterAllAsync(member);
        await devices[5].DisposeAsync();
        await member.Follower.WaitForAsync(now => !now.IsUp(5));
        Assert.True(member.Current.Map.StatusOf(5).IsIn);

        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(59));
        Assert.True(member.Current.Map.StatusOf(5).IsIn);
        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(2));
        Assert.Equal(DeviceStanding.Absent, member.Current.Map.StatusOf(5).Standing);

        await using DeviceRegistration again = await member.RegisterAsync(new DeviceDescription { Id = 5 });
        Assert.True(again.IsRegistered);
        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        Assert.True(member.Current.Map.StatusOf(5).IsIn);
    });

    [Fact]
    public Task A_device_that_never_registered_goes_out_too() => RunAsync(async (cluster, process) =>
    {
        await using PlacementMember member = await cluster.JoinAsync();
        await using DeviceRegistration only = await member.RegisterAsync(new DeviceDescription { Id = 0 });

        await process.TimeProvider.DelayAsync(TimeSpan.FromMinutes(2));

        // Half of 24 may be out for absence.
        Assert.Equal(12, member.Current.Map.Statuses.Count(one => one.Value.Standing == DeviceStanding.Absent));
        await using DeviceRegistration late = await member.RegisterAsync(new DeviceDescription { Id = 1 });
        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        Assert.True(member.Current.Map.StatusOf(1).IsIn);
    });

    [Fact]
    public Task A_device_drains_on_its_own_wish_and_serves_meanwhile() => RunAsync(async (cluster, process) =>
    {
        await using PlacementMember member = await cluster.JoinAsync();
        DeviceRegistration[] devices = await RegisterAllAsync(member);

        await devices[7].UpdateAsync(devices[7].Description with { Draining = true, Endpoint = "here:1" });
        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(2));
        Assert.Equal(DeviceStanding.Draining, member.Current.Map.StatusOf(7).Standing);
        Assert.True(member.Current.IsUp(7));
        Assert.Equal("here:1", member.Current.DescriptionOf(7)?.Endpoint);

        await devices[7].UpdateAsync(devices[7].Description with { Draining = false });
        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(2));
        Assert.True(member.Current.Map.StatusOf(7).IsIn);
    });

    [Fact]
    public Task Overlapping_updates_that_are_refused_leave_the_description() => RunAsync(async (cluster, process) =>
    {
        await using PlacementMember member = await cluster.JoinAsync();
        await using DeviceRegistration device = await member.RegisterAsync(new DeviceDescription { Id = 3 });
        DeviceDescription registered = device.Description;
        await process.Client.SetAclAsync("/p/devices/3", Acl.ReadOnly);

        Task first = device.UpdateAsync(registered with { Endpoint = "here:1" }).AsTask();
        Task second = device.UpdateAsync(registered with { Endpoint = "here:2" }).AsTask();

        await Assert.ThrowsAsync<RequestRejectedException>(() => first);
        await Assert.ThrowsAsync<RequestRejectedException>(() => second);
        Assert.Equal(registered, device.Description);
    });

    [Fact]
    public Task An_update_leaves_the_record_of_a_successor() => RunAsync(async (cluster, process) =>
    {
        await using PlacementMember member = await cluster.JoinAsync();
        DeviceRegistration first = await member.RegisterAsync(new DeviceDescription { Id = 3, Endpoint = "old:1" });
        ICoordinationClient other = await process.ConnectAsync();
        await other.Transaction().Delete("/p/up/3").Create("/p/up/3", default, CreateMode.Ephemeral).CommitAsync();
        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

        Task update = first.UpdateAsync(first.Description with { Endpoint = "new:1" }).AsTask();

        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        Assert.Equal((false, "old:1"), (update.IsCompleted, member.Current.DescriptionOf(3)?.Endpoint));
        await other.DisposeAsync();
        await update;
        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        Assert.Equal("new:1", member.Current.DescriptionOf(3)?.Endpoint);
        await first.DisposeAsync();
        await first.UpdateAsync(first.Description with { Draining = true });
        await using DeviceRegistration next = await member.RegisterAsync(new DeviceDescription { Id = 3 });
        await Assert.ThrowsAsync<ObjectDisposedException>(() => first.UpdateAsync(first.Description).AsTask());
    });

    [Fact]
    public Task A_new_device_is_admitted_where_it_stands() => RunAsync(async (cluster, process) =>
    {
        await using PlacementMember member = await cluster.JoinAsync();
        var description = new DeviceDescription { Id = 24, Location = "root=default rack=rack1 host=host99" };
        await using DeviceRegistration added = await member.RegisterAsync(description);

        await member.Follower.WaitForAsync(now => now.Map.Devices.Contains(24));

        Assert.True(member.Current.IsUp(24));
        Assert.Equal(description, member.Current.DescriptionOf(24));
    });

    [Fact]
    public Task What_makes_the_map_too_large_is_left_out_and_the_rest_goes_on() => RunAsync(async (cluster, process) =>
    {
        await using PlacementMember member = await cluster.JoinAsync();
        string ballast = Noise(1_250_000);
        await cluster.ChangeAsync(map => map.Edit(edit => edit.AddBucket(ballast, "root")));
        string place = "root=default rack=rack1 host=";
        var tooLarge = new DeviceDescription { Id = 24, Location = place + Noise(60_000) };
        var small = new DeviceDescription { Id = 25, Location = place + "host99", DeviceClass = "ssd" };

        await using DeviceRegistration first = await member.RegisterAsync(tooLarge);
        await using DeviceRegistration second = await member.RegisterAsync(small);
        await member.Follower.WaitForAsync(now => now.Map.Devices.Contains(25));
        Assert.DoesNotContain(24, member.Current.Map.Devices);
        Assert.Equal("ssd", member.Current.Map.Crush.ClassOf(25));

        // It is tried again with every new map.
        await cluster.ChangeAsync(map => map.Edit(edit => edit.Remove(ballast)));
        await member.Follower.WaitForAsync(now => now.Map.Devices.Contains(24));
    });

    [Fact]
    public Task A_second_holder_of_an_id_waits_until_the_first_is_gone() => RunAsync(async (cluster, process) =>
    {
        await using PlacementMember member = await cluster.JoinAsync();
        DeviceRegistration first = await member.RegisterAsync(new DeviceDescription { Id = 2 });
        await using ICoordinationClient other = await process.ConnectAsync();
        await using PlacementMember late = await other.Placement("/p", Options).JoinAsync();

        Task<DeviceRegistration> second = late.RegisterAsync(new DeviceDescription { Id = 2 }).AsTask();
        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(10));
        Assert.False(second.IsCompleted);
        await first.DisposeAsync();

        await using DeviceRegistration mine = await second;
        Assert.True(mine.IsRegistered);
        Assert.False(first.IsRegistered);
        await Assert.ThrowsAsync<InvalidOperationException>(
            async () => await late.RegisterAsync(new DeviceDescription { Id = 2 }));
    });

    [Fact]
    public Task A_device_znode_that_a_person_made_neither_holds_the_device_up_nor_keeps_it_from_registering() =>
        RunAsync(async (cluster, process) =>
        {
            await using PlacementMember member = await cluster.JoinAsync();
            await using DeviceRegistration first = await member.RegisterAsync(new DeviceDescription { Id = 2 });
            await process.Client.CreateAsync("/p/up/7");
            await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
            Assert.False(member.Current.IsUp(7));

            await using DeviceRegistration mine = await member.RegisterAsync(new DeviceDescription { Id = 7 }).AsTask()
                .WaitAsync(TimeSpan.FromMinutes(1), process.TimeProvider);

            await member.Follower.WaitForAsync(now => now.IsUp(7));
            Assert.True(mine.IsRegistered);
        });

    [Fact]
    public Task A_registration_that_is_disposed_while_cut_off_is_down_when_the_session_goes_on() =>
        RunAsync(async (cluster, process) =>
        {
            await using PlacementMember member = await cluster.JoinAsync();
            DeviceRegistration device = await member.RegisterAsync(new DeviceDescription { Id = 2 });
            SessionId session = process.Client.Session.Id;
            process.Transport.Partition();
            await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(5));

            Task disposing = device.DisposeAsync().AsTask();
            await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
            process.Transport.Heal();
            await disposing;

            await member.Follower.WaitForAsync(now => !now.IsUp(2));
            Assert.Equal(session, process.Client.Session.Id);
        });

    [Fact]
    public Task The_last_good_map_stays_when_its_znode_is_broken_or_deleted() => RunAsync(async (cluster, process) =>
    {
        await using PlacementFollower follower = await cluster.FollowAsync();
        PlacementSnapshot good = follower.Current;

        await process.Client.SetAsync("/p/map", "no map"u8.ToArray());
        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        Assert.Equal((good.Map, 0), (follower.Current.Map, follower.Current.Version));
        await Assert.ThrowsAsync<PlacementFormatException>(async () => await cluster.ReadAsync());

        await process.Client.DeleteAsync("/p/map");
        await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        Assert.Equal(good.Map, follower.Current.Map);

        await cluster.CreateAsync(Racks.Map(racks: 3));
        await follower.WaitForAsync(now => now.Mzxid > good.Mzxid);
        Assert.Equal(18, follower.Current.Map.Devices.Count);
    });

    [Fact]
    public Task A_map_that_may_not_be_read_for_a_while_is_followed_and_kept_again_afterwards() =>
        RunAsync(async (cluster, process) =>
        {
            await using PlacementMember member = await cluster.JoinAsync();
            DeviceRegistration[] devices = await RegisterAllAsync(member);

            await process.Client.SetAclAsync("/p/map", [new Acl(Permissions.All & ~Permissions.Read, AuthId.Anyone)]);
            await process.Client.SetAsync("/p", "All is read again."u8.ToArray());
            await process.TimeProvider.DelayAsync(TimeSpan.FromMinutes(1));
            Assert.Equal(24, member.Current.Map.Devices.Count);
            await process.Client.SetAclAsync("/p/map", Acl.Open);
            await devices[5].DisposeAsync();

            await member.Follower.WaitForAsync(now => !now.Map.StatusOf(5).IsIn).AsTask()
                .WaitAsync(TimeSpan.FromMinutes(5), process.TimeProvider);
        });

    [Fact]
    public Task Who_waits_for_a_snapshot_learns_that_the_follower_has_ended() => RunAsync(async (cluster, _) =>
    {
        PlacementFollower follower = await cluster.FollowAsync();
        Task<PlacementSnapshot> waiting = follower.WaitForAsync(_ => false).AsTask();

        await follower.DisposeAsync();

        await Assert.ThrowsAsync<ObjectDisposedException>(() => waiting);
    });

    [Fact]
    public void Options_out_of_range_are_named()
    {
        var wrong = new PlacementOptions { Grace = TimeSpan.FromDays(2), Stagger = default, MostAbsent = double.NaN };
        IEnumerable<string> failures = new PlacementOptionsValidator().Validate(null, wrong).Failures ?? [];
        Assert.Equal(
            ["Grace", "Stagger", "MostAbsent"], failures.Select(failure => failure[..failure.IndexOf(' ')]));
    }

    /// <summary>A name that packs to six bits a letter.</summary>
    private static string Noise(int length) =>
        new(new System.Random(length).GetItems<char>(
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_", length));

    private static Task RunAsync(Func<PlacementCluster, SimulatedProcess, Task> body) =>
        Simulation.RunAsync(1, ServedEnsemble.Served(async simulation =>
        {
            SimulatedProcess process = simulation.Spawn("process", async process =>
            {
                PlacementCluster cluster = process.Client.Placement("/p", Options);
                Assert.True(await cluster.CreateAsync(Racks.Map()));
                await body(cluster, process);
            });
            await process.Ended;
        }));

    private static async Task ChangeAgainAndAgainAsync(SimulatedProcess process, int device)
    {
        PlacementCluster cluster = process.Client.Placement("/p");
        for (uint affinity = 0; ; affinity++)
        {
            await cluster.ChangeAsync(
                map => map.With(map.StatusOf(device) with { PrimaryAffinity = affinity }, device));
            await process.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(50));
        }
    }

    private static async Task<DeviceRegistration[]> RegisterAllAsync(PlacementMember member)
    {
        List<DeviceRegistration> devices = [];
        foreach (int device in member.Current.Map.Devices)
            devices.Add(await member.RegisterAsync(new DeviceDescription { Id = device }));
        return [.. devices];
    }
}
