using Coordination.Transports.Raft;

namespace Coordination.Replication;

/// <summary>
/// Our replicas, by their public API. An entry sets a znode of 100 bytes, for a client of the leader. It is on the
/// disks of a majority before it is answered.
/// </summary>
internal sealed class OurReplicas : IReplicated
{
    private static readonly ZPath Znode = ZPath.Parse("/z");

    private readonly byte[] _data = new byte[100];
    private readonly List<RaftReplica> _replicas = [];
    private CoordinationClient? _client;

    public static async Task<OurReplicas> StartAsync(string folder, int[] ports)
    {
        var ours = new OurReplicas();
        RaftPeer[] peers = [.. ports.Select((port, index) => new RaftPeer((byte)(index + 1), $"127.0.0.1:{port}"))];
        foreach (RaftPeer peer in peers)
        {
            ours._replicas.Add(RaftReplica.Start(new RaftReplicaOptions
            {
                Replica = peer.Id,
                Peers = peers,
                Directory = Path.Combine(folder, $"ours-{peer.Id}"),
                PeerSecret = "known to the members alone",
            }));
        }

        RaftReplica? leader;
        while ((leader = ours._replicas.Find(static replica => replica.IsLeader)) is null)
            await Task.Delay(TimeSpan.FromMilliseconds(10));
        ours._client = await CoordinationClient.ConnectAsync(leader.Transport);
        await ours._client.SetOrCreateAsync(Znode, ours._data);
        return ours;
    }

    public async ValueTask ReplicateAsync() => await _client!.SetAsync(Znode, _data); // Not null: it has started.
}
