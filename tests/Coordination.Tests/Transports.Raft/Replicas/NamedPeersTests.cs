using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A single replica's directory, started as if it were one of three. Its writes are on one disk.</summary>
public sealed class NamedPeersTests
{
    [Theory, InlineData(false, EventIds.OtherPeers), InlineData(true, EventIds.OnlyMember)]
    public Task It_warns_and_says_that_it_stands_alone(bool discovers, int warning) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        world.Start(1);
        await world.StopAsync(1);

        if (discovers)
            world.Registry = (_, _) => Task.FromResult<IReadOnlyList<RaftPeer>>(MemberWorld.Peers(1, 2, 3));
        RunningReplica replica = discovers ? world.Start(1, 1) : world.Start(1, 1, 2, 3);
        await world.PassAsync(3_000);

        Assert.Equal(warning, Assert.Single(world.LogOf(1).Lines, line => line.Level == LogLevel.Warning).Id);
        Assert.Equal("standalone", replica.Ensemble.Mode);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_single_replica_leads_when_another_is_added() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        RunningReplica first = world.Start(1, 1);
        await world.PassAsync(3_000);
        Assert.Equal("standalone", first.Ensemble.Mode);

        world.Start(2, 1, 2);
        await world.AddAsync(2);

        Assert.Equal("leader", first.Ensemble.Mode);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_member_whose_peers_name_only_itself_warns_of_a_second_cluster() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        world.Start(1, 1);
        world.Start(2, 1, 2);
        await world.AddAsync(2, over: 1);
        await world.StopAsync(1);

        world.Start(1, 1);
        await world.PassAsync(1_000);

        Assert.Contains(
            "they found a second cluster",
            Assert.Single(world.LogOf(1).Lines, line => line.Id == EventIds.OtherPeers).Text);
        await world.StopAllAsync();
    });

    [Fact]
    public Task With_fixed_peers_it_is_refused_and_no_member_is_added() => Simulation.RunAsync(1, async simulation =>
    {
        var network = new SimulatedNetwork(simulation);
        var world = new ReplicaUnderTest(simulation) { Configure = options => options.FixedPeers = true };
        await world.Start().DisposeAsync();

        StorageException refused =
            Assert.Throws<StorageException>(() => world.Start(network.Connect(1), MemberWorld.Peers(1, 2, 3)));

        Assert.Equal(
            (StorageFault.Foreign,
                "disk: belongs to a cluster of the replicas 1, and the options name the replicas 1, 2, 3."),
            (refused.Fault, refused.Message));
        await using RunningReplica replica = world.Start(network.Connect(1), MemberWorld.Peers(1));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(3));
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(1), simulation.TimeProvider);
        await Assert.ThrowsAsync<InvalidOperationException>(
            () => replica.ChangeAsync(new Member(2, default, MemberRoles.Joining, "b:1"), patience.Token).AsTask());
    });

    [Fact]
    public void Fixed_peers_exclude_options_that_change_them()
    {
        var options = new RaftReplicaOptions { Directory = "unused", FixedPeers = true, AllowReconfiguration = true };

        OptionsValidationException error = Assert.Throws<OptionsValidationException>(options.Validate);

        Assert.StartsWith("FixedPeers ", error.Message);
    }
}
