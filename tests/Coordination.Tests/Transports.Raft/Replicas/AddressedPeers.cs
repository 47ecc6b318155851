using Coordination.Raft.Members;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// A simulated network on which addresses count, as on a real one. A replica reaches another only if discovery or the
/// cluster has its right address, or if the other has dialled first.
/// </summary>
internal sealed class AddressedPeers(IPeers inner) : IPeers, IPeerReceiver
{
    private readonly HashSet<byte> _known = [];
    private IReadOnlyList<RaftPeer> _found = [];
    private IPeerReceiver? _receiver;

    public void Start(IPeerReceiver receiver, Func<ReplicaIdentity> self)
    {
        _receiver = receiver;
        inner.Start(this, self);
    }

    public void Connect(Membership members)
    {
        _known.UnionWith(members.Members.ToArray().Where(member => member.Address != "").Select(member => member.Id));
        inner.Connect(members);
    }

    public void ForgetMembers() => inner.ForgetMembers();

    public void Suggest(IReadOnlyList<RaftPeer> found) => _found = found;

    public void Send(byte peer, PeerMessage message)
    {
        if (_known.Contains(peer) || _found.Contains(MemberWorld.Peers(peer)[0]))
            inner.Send(peer, message);
    }

    public void Renew(byte peer) => inner.Renew(peer);

    public void Renew(ReplicaIdentity stranger) => inner.Renew(stranger);

    public void Answer(ReplicaIdentity stranger, PeerMessage message) => inner.Answer(stranger, message);

    public void OnMessage(ReplicaIdentity from, PeerMessage message)
    {
        _known.Add(from.ReplicaId);
        _receiver?.OnMessage(from, message);
    }

    public void OnUnreachable(byte peer) => _receiver?.OnUnreachable(peer);

    public void OnConnected(byte peer) => _receiver?.OnConnected(peer);

    public void Close() => inner.Close();

    public ValueTask DisposeAsync() => inner.DisposeAsync();
}
