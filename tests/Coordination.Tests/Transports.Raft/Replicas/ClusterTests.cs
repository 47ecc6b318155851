using Coordination.Testing;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Three replicas whose processes end and whose links break, with clients that move between them.</summary>
public sealed class ClusterTests
{
    private const int Writers = 3;
    private const int Crashes = 6;
    private static readonly RaftPeer[] Members = [new(1, "a:1"), new(2, "b:1"), new(3, "c:1")];

    [Theory]
    [InlineData(0)]
    [InlineData(0.2)]
    public Task What_was_answered_survives_the_end_of_any_replica_and_was_done_once(double strays) =>
        Simulation.SweepAsync(TestScale.Cases(5, quick: 2), async simulation =>
    {
        var network = new SimulatedNetwork(simulation) { BreakChance = 0.001, StrayChance = strays };
        ReplicaUnderTest[] worlds = [.. Members.Select(member => new ReplicaUnderTest(simulation, member.Id))];
        RunningReplica[] replicas = [.. Members.Select((_, i) => Start(i))];
        ITransport[] transports = [.. Members.Select((_, i) => new TransportOfPlace(() => replicas[i]))];
        int[] written = new int[Writers];
        bool isOver = false;
        Task[] writers = [.. Enumerable.Range(0, Writers).Select(WriteAsync)];

        for (int crash = 0; crash < Crashes; crash++)
        {
            await PassAsync(simulation.Random.Next(3_000));
            int i = simulation.Random.Next(Members.Length);
            network.Remove(Members[i].Id);
            await replicas[i].DisposeAsync();
            if (simulation.Random.Chance(0.5))
                worlds[i].Disk.CutPower();
            else
                worlds[i].Disk.Kill();
            await PassAsync(simulation.Random.Next(3_000));
            replicas[i] = Start(i);
        }

        isOver = true;
        await Task.WhenAll(writers);
        await PassAsync(3_000);
        Assert.Single(replicas.Select(replica => replica.Ensemble.Digest).Distinct());
        foreach (RunningReplica replica in replicas)
            await replica.DisposeAsync();

        RunningReplica Start(int i) => worlds[i].Start(network.Connect(Members[i].Id), Members);

        Task PassAsync(int milliseconds) =>
            simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(milliseconds)).AsTask();

        async Task WriteAsync(int writer)
        {
            var options = new CoordinationClientOptions
            {
                TimeProvider = simulation.TimeProvider,
                Random = simulation.Random.Fork($"client {writer}"),
            };
            await using CoordinationClient client = await CoordinationClient.ConnectOverAnyAsync(
                [.. transports.Skip(writer), .. transports.Take(writer)], options);
            ZPath path = $"/{writer}";
            await client.CreateAsync(path, BitConverter.GetBytes(0));
            while (!isOver)
            {
                Stat stat = await client.SetAsync(path, BitConverter.GetBytes(++written[writer]));
                Assert.Equal(written[writer], stat.Version);
                await PassAsync(simulation.Random.Next(100));
            }

            ZNode last = await client.GetAsync(path);
            Assert.Equal((written[writer], written[writer]), (last.Stat.Version, BitConverter.ToInt32(last.Data.Span)));
        }
    });
}
