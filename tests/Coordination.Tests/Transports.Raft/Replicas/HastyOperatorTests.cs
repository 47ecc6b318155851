using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Each step follows as soon as the manual allows it.</summary>
public sealed class HastyOperatorTests
{
    [Fact]
    public Task A_member_that_returns_serves_only_after_it_has_applied_what_it_has_missed() =>
        Simulation.SweepAsync(TestScale.Cases(3, quick: 2), async simulation =>
    {
        var world = new MemberWorld(simulation) { Snapshots = new SnapshotPolicy() };
        await world.StartThreeAsync();
        byte away = (byte)((world.Leader % 3) + 1);
        await using CoordinationClient client = await world.ConnectAsync("a", world.Leader);
        await world.StopAsync(away);
        for (int i = 0; i < 20; i++)
            await client.CreateAsync($"/{i}", new byte[50_000]);
        world.Network.BytesPerSecond = 5_000_000;
        world.AppliesOn = new Late(simulation.TimeProvider);

        RunningReplica returned = world.Start(away, 1, 2, 3);
        int appliedWhileServing = 0;
        world.Applying = id => appliedWhileServing += id == away && !returned.Ensemble.IsSuspended ? 1 : 0;
        await world.PassAsync(5_000);

        Assert.Equal(("follower", 0), (returned.Ensemble.Mode, appliedWhileServing));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_member_can_be_added_right_after_the_first_start() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        world.Start(1, 1);
        world.Start(2, 1, 2);

        await world.AddAsync(2, over: 1);

        Assert.Equal([1, 2], world.VotersOf(1));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_change_that_waits_for_the_founding_ends_with_its_replica() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        world.Start(1, 1, 2);
        Task adding = world.AddAsync(3, over: 1);
        await world.PassAsync(6_000);

        await world.StopAllAsync();

        await Assert.ThrowsAsync<ObjectDisposedException>(() => adding);
        Assert.Contains(world.LogOf(1).Lines, line => line.Text.EndsWith("not founded yet.", StringComparison.Ordinal));
    });

    [Fact]
    public Task A_replica_that_waits_to_be_added_cannot_add_itself() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        world.Start(4, 1, 2, 3, 4);

        await Assert.ThrowsAsync<InvalidOperationException>(() => world.AddAsync(4, over: 4));

        await world.StopAllAsync();
    });

    private sealed class Late(SimulatedTimeProvider time) : IWorkScheduler
    {
        public void Post(IThreadPoolWorkItem item) => time.Post(item, TimeSpan.FromMilliseconds(700));
    }
}
