using Coordination.Ensemble;
using Coordination.Ensemble.Connections;
using Coordination.Requests;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;
using Coordination.Transports.Raft.Replicas;
using Coordination.Tree.Commands;

namespace Coordination.Tests.Ensemble;

public sealed class WaitingPingsTests
{
    private static readonly SetDataRequest Write = new(ZPath.Root, default, -1);

    private readonly EnsembleUnderTest _world = EnsembleUnderTest.Delayed();
    private readonly ClientUnderTest _waiting;
    private readonly ClientUnderTest _other;

    public WaitingPingsTests()
    {
        (_waiting, _other) = (_world.Connect(), _world.Connect());
        _world.Log.Commit(_world.Ensemble);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void A_ping_gets_one_receipt_when_the_log_makes_progress(bool isBehindSync)
    {
        _ = isBehindSync ? _waiting.Send(new SyncRequest(ZPath.Root)) : _waiting.Send(Write);
        int ping = _waiting.Send(new PingRequest());
        _world.Pass(1_000);
        Assert.Empty(_waiting.Sink.Receipts);

        CommitOther();
        CommitOther();

        Assert.Equal([ping], _waiting.Sink.Receipts);
        Assert.Empty(_waiting.Sink.Answers);
    }

    [Fact]
    public void A_ping_that_is_answered_gets_none()
    {
        _waiting.Send(Write);
        _waiting.Send(new PingRequest());

        _world.Log.Commit(_world.Ensemble);

        Assert.Equal((2, 0), (_waiting.Sink.Answers.Count, _waiting.Sink.Receipts.Count));
    }

    [Fact]
    public void A_session_that_has_moved_gets_none()
    {
        _waiting.Send(Write);
        _waiting.Send(new PingRequest());

        _world.Ensemble.AnnounceMove(new AttachSessionRequest(_waiting.Session, _waiting.Password, 3), new Zxid(99));
        CommitOther();

        Assert.Empty(_waiting.Sink.Receipts);
    }

    [Fact]
    public void A_replica_that_may_have_slept_through_an_election_gives_none()
    {
        _world.Ensemble.ServeUntil(long.MaxValue);
        _world.Ensemble.Lead(leads: false);
        _waiting.Send(Write);
        _waiting.Send(new PingRequest());
        _other.Send(Write);

        _world.Ensemble.Held.BeginAt = long.MinValue;
        _world.Log.CommitLast(_world.Ensemble);

        Assert.Equal((null, 0), (_waiting.Sink.Closed, _waiting.Sink.Receipts.Count));
    }

    [Fact]
    public void Receipts_end_at_their_limit_until_an_answer_has_come()
    {
        for (int round = 1; round <= 2; round++)
        {
            _waiting.Send(Write);
            for (int i = 0; i <= WaitingPings.MostReceipts; i++)
            {
                _waiting.Send(new PingRequest());
                CommitOther();
            }

            Assert.Equal(round * WaitingPings.MostReceipts, _waiting.Sink.Receipts.Count);
            _world.Log.Commit(_world.Ensemble);
        }
    }

    [Fact]
    public void A_client_tries_another_server_when_the_receipts_are_used_up()
    {
        RemoteServer[] servers = [new(_world.Ensemble), new(_world.Ensemble)];
        var client = CoordinationClient.Start(servers, new() { TimeProvider = _world.Time, Random = new Random(1) });
        _world.Time.RunPosted();
        _world.Log.Commit(_world.Ensemble);
        ICoordinationSession session = client.Session;

        Task created = client.CreateAsync("/mine").AsTask();
        for (int i = 0; i < 1_000 && servers[1].Connections == 0; i++)
        {
            _world.Pass(100);
            CommitOther();
        }

        Assert.Equal([(1, WaitingPings.MostReceipts), (1, 0)], servers.Select(one => (one.Connections, one.Receipts)));
        Assert.False(created.IsCompleted);
        while (_world.Log.ProposedCount > 0)
            _world.Log.Commit(_world.Ensemble);
        Assert.True(created.IsCompletedSuccessfully);
        Assert.Same(session, client.Session);
    }

    private void CommitOther()
    {
        _other.Send(Write);
        _world.Log.CommitLast(_world.Ensemble);
    }

    /// <summary>Makes its client send pings, as over TCP.</summary>
    private sealed class RemoteServer(CoordinationEnsemble ensemble) : ITransport
    {
        public int Connections { get; private set; }

        public int Receipts { get; private set; }

        public ITransportConnection Open(IConnectionSink sink)
        {
            Connections++;
            return new Connection(this, new ReplicaTransport(ensemble), sink);
        }

        private sealed class Connection(RemoteServer server, ITransport inner, IConnectionSink sink)
            : RelayedConnection(inner, sink), IConnectionSink
        {
            public override void Send<T>(in RequestHeader header, in T request) => Inner.Send(header, request);

            public override bool TryProveAlive() => false;

            public override void OnEvent(WatchEvent change) => Sink.OnEvent(change);

            void IConnectionSink.OnReceipt(int xid)
            {
                server.Receipts++;
                Sink.OnReceipt(xid);
            }
        }
    }
}
