using Coordination.Tests.Threads;
using Coordination.Transports.Raft;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft;

/// <summary>Replicas live in the process of an application, which may block every thread of the pool.</summary>
public sealed class FullPoolClusterTests
{
    [Fact]
    public async Task A_cluster_is_founded_writes_and_changes_its_leader_without_the_pool()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is [string folder])
        {
            WorkInFullPool(folder);
            return;
        }

        await OwnProcess.RunInDirectoryAsync(TestContext.Current.CancellationToken);
    }

    private static void WorkInFullPool(string folder)
    {
        RaftPeer[] members = LoopbackMembers.Make(3);
        using var full = new FullPool();
        RaftReplica[] replicas =
        [
            .. members.Select(member => RaftReplica.Start(new RaftReplicaOptions
            {
                Directory = Path.Combine(folder, $"{member.Id}"),
                Replica = member.Id,
                Peers = [member],
                FindPeers = _ => Task.FromResult<IReadOnlyList<RaftPeer>>(members),
                PeerSecret = "secret",
            })),
        ];
        CoordinationClient client = WaitingThread.Wait(() =>
            CoordinationClient.ConnectOverAnyAsync([.. replicas.Select(replica => replica.Transport)]));
        WaitingThread.Wait(() => client.CreateAsync("/a"));

        RaftReplica leader = Array.Find(replicas, replica => replica.IsLeader) ?? replicas[0];
        WaitingThread.Wait(leader.DisposeAsync);

        Assert.Equal(1, WaitingThread.Wait(() => client.SetAsync("/a", new byte[1])).Version);
        Assert.True(full.IsFull);
    }
}
