using Coordination.Testing;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The planned end of replicas, one after the other, while clients write through all of them.</summary>
public sealed class HandOverTests
{
    private static readonly RaftPeer[] Members = [new(1, "a:1"), new(2, "b:1"), new(3, "c:1")];
    private static readonly TimeSpan LongestGap = TimeSpan.FromMilliseconds(50);

    [Fact]
    public Task Writes_go_on_at_once_whichever_replica_ends() =>
        Simulation.SweepAsync(TestScale.Cases(10, quick: 1), async simulation =>
    {
        var network = new SimulatedNetwork(simulation);
        ReplicaUnderTest[] worlds = [.. Members.Select(member => new ReplicaUnderTest(simulation, member.Id))];
        RunningReplica[] replicas = [.. Members.Select((_, i) => Start(i))];
        await PassAsync(3_000);
        bool isOver = false;
        Task[] writers = [.. Members.Select((_, i) => WriteAsync(i))];

        for (int i = 0; i < 2 * Members.Length; i++)
        {
            await PassAsync(2_000);
            await EndAsync(replicas[i % Members.Length]);
            network.Remove(Members[i % Members.Length].Id);
            replicas[i % Members.Length] = Start(i % Members.Length);
        }

        isOver = true;
        await Task.WhenAll(writers);
        foreach (RunningReplica replica in replicas)
            await replica.DisposeAsync();

        RunningReplica Start(int i) => worlds[i].Start(network.Connect(Members[i].Id), Members);

        Task PassAsync(int milliseconds) =>
            simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(milliseconds)).AsTask();

        async Task WriteAsync(int writer)
        {
            ITransport[] transports = [.. Members.Select((_, i) => new TransportOfPlace(() => replicas[i]))];
            var options = new CoordinationClientOptions
            {
                TimeProvider = simulation.TimeProvider,
                Random = simulation.Random.Fork($"client {writer}"),

                // Clients that have lost a replica draw up to so long before they dial another one.
                MinReconnectDelay = TimeSpan.FromMilliseconds(10),
            };
            await using CoordinationClient client = await CoordinationClient.ConnectOverAnyAsync(
                [.. transports.Skip(writer), .. transports.Take(writer)], options);
            ZPath path = await client.CreateAsync($"/{writer}");
            while (!isOver)
            {
                TimeSpan before = simulation.Elapsed;
                await client.SetAsync(path, default);
                Assert.InRange(simulation.Elapsed - before, TimeSpan.Zero, LongestGap);
                await PassAsync(simulation.Random.Next(10));
            }
        }
    });

    [Fact]
    public Task A_sync_waits_for_the_successor_and_for_no_tick() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { Tick = TimeSpan.FromMilliseconds(500) };
        await world.StartThreeAsync();
        await using CoordinationClient client = await world.ConnectAsync("reader", (byte)((world.Leader % 3) + 1));

        for (Task ending = world.EndAsync(world.Leader); !ending.IsCompleted;)
        {
            TimeSpan before = simulation.Elapsed;
            await client.SyncAsync(ZPath.Root);
            Assert.InRange(simulation.Elapsed - before, TimeSpan.Zero, LongestGap);
        }

        await world.StopAllAsync();
    });

    [Fact]
    public Task All_end_soon_when_all_are_to_end() =>
        Simulation.SweepAsync(TestScale.Cases(10, quick: 1), async simulation =>
    {
        var network = new SimulatedNetwork(simulation);
        RunningReplica[] replicas = [.. Members.Select(member =>
            new ReplicaUnderTest(simulation, member.Id).Start(network.Connect(member.Id), Members))];
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(3));
        TimeSpan before = simulation.Elapsed;

        await Task.WhenAll(replicas.Select(EndAsync));

        Assert.InRange(simulation.Elapsed - before, TimeSpan.Zero, TimeSpan.FromSeconds(2));
    });

    private static async Task EndAsync(RunningReplica replica)
    {
        await replica.HandOverAsync();
        await replica.DisposeAsync();
    }
}
