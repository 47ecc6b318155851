using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A cluster with as many members as there may be: seven that vote, and 57 observers.</summary>
public sealed class LargeClusterTests
{
    [Fact]
    public Task It_is_founded_outlives_three_voters_and_takes_no_further_member()
    {
        TestScale.SkipIfQuick();
        return Simulation.RunAsync(1, async simulation =>
        {
            byte[] ids = [.. Enumerable.Range(1, Membership.MostMembers).Select(id => (byte)id)];
            RaftPeer[] peers = [.. MemberWorld.Peers(ids).Select(peer => peer with { IsObserver = peer.Id > 7 })];
            var world = new MemberWorld(simulation) { EntriesPerDigest = new SnapshotPolicy().EntriesPerDigest };
            foreach (byte id in ids)
                world.Start(id, peers);
            await using CoordinationClient client = await world.ConnectAsync("a", ids[^1]);
            await client.CreateAsync("/a");

            foreach (byte id in ids[..7].OrderBy(id => id != world.Leader).Take(3).ToArray())
                await world.StopAsync(id);
            for (int i = 0; i < 50; i++)
                await client.SetAsync("/a", new byte[1]);
            InvalidOperationException full = await Assert.ThrowsAsync<InvalidOperationException>(
                () => world.AddAsync(65, MemberRoles.Learner, over: ids[^1]));
            await client.DisposeAsync();
            await world.PassAsync(500);

            Assert.Equal("A cluster has at most 7 members that vote, and 64 in all.", full.Message);
            Assert.Single(world.Replicas.Values.Select(replica => replica.Ensemble.Digest).Distinct());
            await world.StopAllAsync();
        });
    }
}
