using Coordination.Ensemble;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;
using Coordination.Transports.InMemory;

namespace Coordination.Tests.Client.Sessions;

/// <summary>
/// A server of ours that begins to serve between two handshakes gets the plain one, and does not tell the last xid.
/// </summary>
public sealed class PlainConnectionTests
{
    private readonly InMemoryClient _world = new();

    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    public void No_write_passes_for_a_retry_in_a_session_that_was_taken_up_on_it(int earlierWrites)
    {
        CoordinationEnsemble ensemble =
            InMemoryEnsemble.Start(new InMemoryEnsembleOptions { TimeProvider = _world.Clock }).Ensemble;
        var transport = new SometimesPlain(ensemble);
        CoordinationClient first = _world.ConnectOver(transport);
        _world.Finish(first.CreateAsync("/a"));
        for (int i = 0; i < earlierWrites; i++)
            _world.Finish(first.SetAsync("/a", default));
        SessionTicket ticket = first.Session.Ticket;
        _world.Finish(first.DetachAsync());

        transport.IsPlain = true;
        CoordinationClient second = _world.ConnectOver(transport, options => options.Resume = ticket);
        _world.Finish(second.GetAsync("/a"));
        transport.IsPlain = false;
        transport.Break();
        _world.PassUntilConnected(second);

        Assert.Equal(ticket.Id, second.Session.Id);
        for (int i = 1; i <= 10; i++)
            Assert.Equal(earlierWrites + i, _world.Finish(second.SetAsync("/a", default)).Version);
    }

    private sealed class SometimesPlain(CoordinationEnsemble ensemble) : ITransport
    {
        private Connection? _last;

        public bool IsPlain { get; set; }

        public ITransportConnection Open(IConnectionSink sink) =>
            _last = new Connection(new Door(ensemble, IsPlain), sink, IsPlain);

        public void Break() => _last?.OnClosed(CloseReason.Disconnected);
    }

    private sealed class Door(CoordinationEnsemble ensemble, bool isPlain) : ITransport
    {
        public ITransportConnection Open(IConnectionSink sink) =>
            ensemble.Accept(sink, new ConnectionOrigin { RemembersAnswers = !isPlain });
    }

    private sealed class Connection(Door door, IConnectionSink sink, bool isPlain) : RelayedConnection(door, sink)
    {
        public override void Send<T>(in RequestHeader header, in T request) => Inner.Send(header, request);

        public override void OnConnected(in ConnectResponse answer) =>
            Sink.OnConnected(isPlain ? answer with { RemembersAnswers = false, LastXid = 0 } : answer);

        public override void OnEvent(WatchEvent change) => Sink.OnEvent(change);
    }
}
