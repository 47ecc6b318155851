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
        List<(byte Id, bool Serves)> applied = [];
        world.Applying = id => applied.Add((id, !returned.Ensemble.IsSuspended));
        await world.PassAsync(5_000);

        Assert.True(returned.IsReady);
        Assert.Contains((away, false), applied);
        Assert.DoesNotContain((away, true), applied);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_rolling_update_that_waits_for_readiness_keeps_the_data_even_if_directories_are_lost() =>
        Simulation.SweepAsync(TestScale.Cases(3, quick: 1), async simulation =>
    {
        var world = new MemberWorld(simulation) { AutoJoin = true };
        await world.StartThreeAsync();
        TimeSpan latency = simulation.Random.NextTime(TimeSpan.Zero, world.Tick);
        world.Network.Latency = draw => draw.NextTime(TimeSpan.Zero, latency);
        for (int step = 0; step < 8; step++)
        {
            byte id = (byte)simulation.Random.Next(1, 4);
            await world.Replicas[id].HandOverAsync();
            await world.StopAsync(id, isLost: simulation.Random.Chance(0.6));
            RunningReplica next = world.Start(id, 1, 2, 3);
            await using (CoordinationClient writer = await world.ConnectAsync("writer", (byte)((id % 3) + 1)))
                await writer.CreateAsync($"/{step}");
            for (int waitedMs = 0; !next.IsReady; waitedMs += 5)
            {
                Assert.True(waitedMs < 60_000, $"Replica {id} is not ready in step {step}.");
                await world.PassAsync(5);
            }
        }

        await using CoordinationClient reader = await world.ConnectAsync("reader", 1);
        Assert.Equal(8 + 1, (await reader.GetChildrenAsync("/")).Names.Count);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_replica_that_serves_only_reads_is_not_ready() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AllowsReadOnly = true };
        await world.StartThreeAsync();
        await using (CoordinationClient writer = await world.ConnectAsync("writer", 1))
            await writer.CreateAsync("/a");

        world.CutOff(1);
        await world.PassAsync(5_000);

        Assert.Equal(("read-only", false), (world.Replicas[1].Ensemble.Mode, world.Replicas[1].IsReady));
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
