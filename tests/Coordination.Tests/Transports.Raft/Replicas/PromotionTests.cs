using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A second member joins the first one. Once it votes, all writes wait for it.</summary>
public sealed class PromotionTests
{
    [Fact]
    public Task It_does_not_vote_while_it_lacks_few_but_large_entries() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        await using CoordinationClient client = await world.ConnectAsync("writer", 1);
        for (int i = 0; i < 20; i++)
            await client.SetAsync(ZPath.Root, new byte[1_000_000]);
        world.Network.BytesPerSecond = 10_000_000;

        for (Task adding = world.AddAsync(2, over: 1); !adding.IsCompleted; await world.PassAsync(10))
        {
            TimeSpan before = simulation.Elapsed;
            await client.SetAsync(ZPath.Root, new byte[1]);
            Assert.InRange((simulation.Elapsed - before).TotalSeconds, 0, 0.6);
        }

        Assert.Equal([1, 2], world.VotersOf(1));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_distant_one_votes_although_writes_never_pause() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation);
        await using CoordinationClient client = await world.ConnectAsync("writer", 1);
        world.Network.Latency = static _ => TimeSpan.FromMilliseconds(100);

        // An acknowledgement is always 1,200 entries behind.
        Task adding = world.AddAsync(2, over: 1);
        for (int turn = 0; turn < 150 && !adding.IsCompleted; turn++)
        {
            await Task.WhenAll(Enumerable.Range(0, 120).Select(_ => client.SetAsync(ZPath.Root, new byte[1]).AsTask()));
            await world.PassAsync(20);
        }

        Assert.Equal([1, 2], world.VotersOf(1));
        await world.StopAllAsync();
    });

    private static async Task<MemberWorld> StartAsync(Simulation simulation)
    {
        var world = new MemberWorld(simulation) { Snapshots = new SnapshotPolicy() };
        world.Start(1, 1);
        await world.PassAsync(3_000);
        world.Start(2, 1, 2);
        return world;
    }
}
