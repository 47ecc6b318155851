using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Passes the messages of peers to the founding of the cluster, and later to the parts of the replica.
/// </summary>
internal sealed class PeerSwitch : IPeerReceiver
{
    private volatile IPeerReceiver? _target;

    public IPeerReceiver? Target
    {
        set => _target = value;
    }

    public void OnMessage(ReplicaIdentity from, PeerMessage message) => _target?.OnMessage(from, message);

    public void OnUnreachable(byte peer) => _target?.OnUnreachable(peer);

    public void OnConnected(byte peer) => _target?.OnConnected(peer);

    public void OnOtherCluster(byte peer) => _target?.OnOtherCluster(peer);
}
