using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A founder needs long to store a large restored tree. Here it never ends.</summary>
public sealed class SlowFoundingTests
{
    [Fact]
    public Task The_last_founder_does_not_wait_until_the_others_have_stored_their_trees() =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        using var log = new RecordingLogger();
        using var first = new Founder(simulation, world.Network, 1, log);
        using var second = new Founder(simulation, world.Network, 2, log);
        await world.PassAsync(1_050);

        using var last = new Founder(simulation, world.Network, 3, log);
        await world.PassAsync(300);

        Assert.True(first.Identity.HasJoined);
        Assert.All([second, last], founder => Assert.Equal(first.Identity.ClusterId, founder.Identity.ClusterId));
        Assert.All([first, second, last], founder => Assert.False(founder.HasBlockedMessages));
        await world.PassAsync(20_000);
        Assert.Empty(log.Lines);
    });

    private sealed class Founder : IPeerReceiver, IDisposable
    {
        private readonly Founding _founding;
        private bool _isInMessage;

        public Founder(Simulation simulation, SimulatedNetwork network, byte id, RecordingLogger log)
        {
            var options = new RaftReplicaOptions
            {
                Replica = id,
                Peers = MemberWorld.Peers(1, 2, 3),
                TimeProvider = simulation.TimeProvider,
                LoggerFactory = log,
            };
            Guid incarnation = ReplicaIdentity.NewIncarnation(simulation.TimeProvider.GetUtcNow(), simulation.Random);
            Identity = new ReplicaIdentity(id, incarnation, default);
            IPeers peers = network.Connect(id);
            peers.Start(this, () => Identity);
            _founding = new Founding(
                options, peers, null, Identity, new ZnodeTree(), BeginToStore, error => Assert.Fail(error.Message));
        }

        public ReplicaIdentity Identity { get; private set; }

        public bool HasBlockedMessages { get; private set; }

        public void OnMessage(ReplicaIdentity from, PeerMessage message)
        {
            _isInMessage = true;
            _founding.OnMessage(from, message);
            _isInMessage = false;
        }

        public void OnUnreachable(byte peer) => _founding.OnUnreachable(peer);

        public void Dispose() => _founding.Dispose();

        private void BeginToStore(Guid cluster, Membership members)
        {
            _founding.Dispose();
            (Identity, HasBlockedMessages) = (Identity with { ClusterId = cluster }, _isInMessage);
        }
    }
}
