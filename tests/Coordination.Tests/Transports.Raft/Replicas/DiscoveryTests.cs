using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Replicas that know only themselves, and ask a registry for the others.</summary>
public sealed class DiscoveryTests
{
    private const string Waits = "Replica 1 waits for FindPeers to name the other replicas, and uses the addresses "
        + "that it knows. ";

    // Six replicas could be two clusters of three.
    [Fact]
    public Task No_answers_found_two_clusters() =>
        Simulation.SweepAsync(TestScale.Cases(5, quick: 3), async simulation =>
    {
        SeededRandom random = simulation.Random.Fork("registry");
        var world = new MemberWorld(simulation)
        {
            Registry = async (_, token) =>
            {
                TimeSpan latency = random.NextTime(TimeSpan.Zero, TimeSpan.FromSeconds(3));
                await simulation.TimeProvider.DelayAsync(latency, token);
                return random.Chance(0.2) ? throw new IOException("It is down.") : DrawAnswer(random);
            },
        };
        Start(world, 1, 2, 3, 4, 5, 6);

        for (int restarts = 0; restarts < 6; restarts++)
        {
            await world.PassAsync(random.Next(1_500));
            byte id = (byte)random.Next(1, 7);
            await world.StopAsync(id);
            Start(world, id);
        }

        await WaitForAddressesAsync(world, 1, 2, 3);
        await world.PassAsync(1_000);
        Assert.Single(world.Replicas.Values.Take(3).Select(replica => replica.Ensemble.Digest).Distinct());
        Assert.All(world.Replicas.Values.Skip(3), replica => Assert.Null(replica.Members));
        Assert.All(world.Replicas.Values, replica => Assert.Null(replica.Ensemble.Failure));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_replica_that_is_no_founder_names_only_the_missing_one() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { Registry = (_, _) => Answer(1, 2, 3, 4) };
        Start(world, 1, 2, 4);

        await world.PassAsync(15_000);

        Assert.StartsWith(
            "Replica 4 waits for replicas 3:",
            Assert.Single(world.LogOf(4).Lines, line => line.Id == EventIds.MembersMissing).Text);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_restart_needs_no_answer() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { Registry = (_, _) => Answer(1, 2, 3) };
        Start(world, 1, 2, 3);
        await WaitForAddressesAsync(world, 1, 2, 3);
        await world.StopAllAsync();

        world.Registry = (_, _) => throw new IOException("It is down.");
        Start(world, 1, 2, 3);

        await using (CoordinationClient client = await world.ConnectAsync("a", 1))
            await client.CreateAsync("/a");
        Assert.Equal([Waits + "It has thrown IOException: It is down."], Said(world, EventIds.DiscoveryFailed));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_new_replica_finds_a_cluster_whose_founders_have_left() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { FounderCount = 2 };
        world.Registry = (_, _) => Answer([.. world.Replicas.Keys]);
        Start(world, 1, 2, 3);
        await world.PassAsync(3_000);
        await world.AddAsync(3);
        for (byte founder = 1; founder <= 2; founder++)
        {
            await world.RemoveAsync(founder);
            await world.StopAsync(founder, isLost: true);
        }

        Start(world, 4, 1);
        await world.AddAsync(4);

        Assert.Equal([3, 4], world.VotersOf(3));
        Assert.Null(world.Replicas[1].Members);
        await world.StopAllAsync();
    });

    /// <summary>The first has heard of the cluster before the second starts, or both start together.</summary>
    [Theory, InlineData(0), InlineData(5_000)]
    public Task Founders_that_have_lost_their_directories_found_no_second_cluster(int apartMs) =>
        Simulation.SweepAsync(TestScale.Cases(10, quick: 5), async simulation =>
    {
        var world = new MemberWorld(simulation) { FounderCount = 2, Registry = (_, _) => Answer(1, 2, 3, 4, 5) };
        Start(world, 1, 2, 3, 4, 5);
        await world.PassAsync(3_000);
        for (byte id = 3; id <= 5; id++)
            await world.AddAsync(id, over: 1);
        await world.PassAsync(1_000);
        await world.StopAsync(1, isLost: true);
        await world.StopAsync(2, isLost: true);

        Start(world, 1);
        await world.PassAsync(apartMs);
        Start(world, 2);
        await world.PassAsync(5_000);

        Assert.All(world.Replicas.Values.Take(2), replica => Assert.Null(replica.Members));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_dead_replica_in_the_answer_delays_the_founding_by_two_seconds() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { FounderCount = 2, Registry = (_, _) => Answer(1, 2, 9) };
        Start(world, 1, 2);

        await world.PassAsync(1_900);
        Assert.Empty(world.VotersOf(1));
        await world.PassAsync(600);

        Assert.Equal([1, 2], world.VotersOf(1));
        await world.StopAllAsync();
    });

    [Fact]
    public Task Founders_that_count_differently_found_nothing() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { Registry = (_, _) => Answer(1, 2, 3) };
        Start(world, 1);
        world.FounderCount = 2;
        Start(world, 2);

        await world.PassAsync(1_000);

        Assert.All(world.Replicas.Values, replica => Assert.Null(replica.Members));
        Assert.Contains(world.Replicas.Values, replica =>
            replica.Ensemble.Failure is StorageException { Fault: StorageFault.Foreign } failure
            && failure.Message.Contains("has FindPeers, and a FounderCount of ", StringComparison.Ordinal));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_call_that_hangs_is_reported_cancelled_and_repeated() => Simulation.RunAsync(1, async simulation =>
    {
        var calls = new List<CancellationToken>();
        var world = new MemberWorld(simulation)
        {
            Registry = (_, token) =>
            {
                calls.Add(token);
                return new TaskCompletionSource<IReadOnlyList<RaftPeer>>().Task;
            },
        };
        Start(world, 1);

        await world.PassAsync(31_000);

        Assert.Equal([Waits + "It has not answered for 6 s."], Said(world, EventIds.DiscoveryFailed));
        Assert.Equal([true, false], calls.Select(call => call.IsCancellationRequested));
        await world.StopAllAsync();
        await world.PassAsync(5_000);
        Assert.Equal([true, true], calls.Select(call => call.IsCancellationRequested));
    });

    [Fact]
    public Task An_answer_counts_however_late_it_is() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation)
        {
            Registry = async (_, _) =>
            {
                await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(40), CancellationToken.None);
                return MemberWorld.Peers(1, 2, 3);
            },
        };
        Start(world, 1, 2, 3);

        await WaitForAddressesAsync(world, 1, 2, 3);

        await world.StopAllAsync();
    });

    [Fact]
    public Task What_is_wrong_or_missing_in_an_answer_is_named() => Simulation.RunAsync(1, async simulation =>
    {
        RaftPeer[] answer = [new(2, "host2:1"), new(2, "host2:1"), new(3, "a:1"), new(3, "b:1"), new(4, "portless")];
        var world = new MemberWorld(simulation)
        {
            Registry = (_, _) => Task.FromResult<IReadOnlyList<RaftPeer>>(answer),
        };
        Start(world, 1);

        await world.PassAsync(11_000);

        Assert.Equal(
            [
                Waits + "It has named 3=a:1, 3=b:1, 4=portless, which is ignored: a replica needs a number from 1 to "
                + "254, and one host:port.",
            ],
            Said(world, EventIds.DiscoveryFailed));
        Assert.Equal(["Replica 1 waits for FindPeers to name the replicas 3."], Said(world, EventIds.FoundersUnnamed));
        await world.StopAllAsync();
    });

    private static void Start(MemberWorld world, params byte[] ids)
    {
        foreach (byte id in ids)
            world.Start(id, id);
    }

    private static Task<IReadOnlyList<RaftPeer>> Answer(params byte[] ids) =>
        Task.FromResult<IReadOnlyList<RaftPeer>>(MemberWorld.Peers(ids));

    // Some replicas are missing, and some have an address that they have left.
    private static RaftPeer[] DrawAnswer(SeededRandom random) =>
    [
        .. MemberWorld.Peers(1, 2, 3, 4, 5, 6).Where(_ => random.Chance(0.5))
            .Select(peer => random.Chance(0.3) ? peer with { Address = $"old{random.Next(9)}:1" } : peer),
    ];

    private static async Task WaitForAddressesAsync(MemberWorld world, params byte[] ids)
    {
        while (!ids.All(id => AddressesOf(world.Replicas[id]).SequenceEqual(MemberWorld.Peers(ids))))
            await world.PassAsync(100);
    }

    private static IEnumerable<RaftPeer> AddressesOf(RunningReplica replica) =>
        replica.Members?.Members.ToArray().Select(member => new RaftPeer(member.Id, member.Address)) ?? [];

    private static IEnumerable<string> Said(MemberWorld world, int id) =>
        world.LogOf(1).Lines.Where(line => line.Id == id).Select(line => line.Text);
}
