using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Ensemble;
using Coordination.Transports;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Client.Sessions;

/// <summary>Two processes resume the same session, for example because one was started twice after a crash.</summary>
public sealed class SessionRivalryTests
{
    private const int SessionContested = 1013;

    private readonly InMemoryClient _world = new();
    private readonly RecordingLogger _log = new();

    [Fact]
    public void Clients_that_take_one_session_from_each_other_are_told_the_reason_once()
    {
        CoordinationClient first = _world.Connect(options => options.LoggerFactory = _log);
        SessionTicket ticket = first.Session.Ticket;

        _world.Connect(options => options.Resume = ticket);
        PassSeconds(60);

        (LogLevel level, _, string text) = Assert.Single(_log.Lines, static line => line.Id == SessionContested);
        Assert.Equal(LogLevel.Warning, level);
        Assert.Contains("another process has the same ticket", text, StringComparison.Ordinal);
    }

    [Fact]
    public void One_that_takes_over_after_a_crash_is_told_nothing()
    {
        CoordinationClient first = _world.Connect();
        SessionTicket ticket = first.Session.Ticket;
        _world.Finish(first.DetachAsync());

        CoordinationClient heir = _world.Connect(options => (options.Resume, options.LoggerFactory) = (ticket, _log));
        PassSeconds(60);

        Assert.Equal(ticket.Id, heir.Session.Id);
        Assert.DoesNotContain(_log.Lines, static line => line.Id == SessionContested);
    }

    [Theory, InlineData(0), InlineData(3)]
    public void No_write_gets_the_answer_to_a_write_of_the_rival(int earlierWrites)
    {
        CoordinationClient setUp = _world.Connect();
        _world.Finish(setUp.CreateAsync("/a"));
        _world.Finish(setUp.CreateAsync("/b"));
        CoordinationClient first = _world.Connect();
        for (int i = 0; i < earlierWrites; i++)
            _world.Finish(first.SetAsync("/b", default));
        Write(_world.Connect(options => options.Resume = first.Session.Ticket), "/b");

        _world.PassUntilConnected(first);
        _world.Finish(first.SetAsync("/a", default));

        Assert.Equal(1, _world.Finish(setUp.GetAsync("/a")).Stat.Version);
    }

    [Fact]
    public void A_write_that_was_under_way_when_the_rival_came_has_an_unknown_outcome()
    {
        var link = new Holding(_world.Ensemble.Transport);
        CoordinationClient first = _world.ConnectOver(link);
        _world.Finish(first.CreateAsync("/a"));
        link.IsHolding = true;
        Task lost = first.DeleteAsync("/a", cancellationToken: TestContext.Current.CancellationToken).AsTask();
        link.IsHolding = false;

        Write(_world.Connect(options => options.Resume = first.Session.Ticket), "/a");
        _world.PassUntilConnected(first);

        Assert.IsType<OutcomeUnknownException>(_world.Fails(new ValueTask(lost)));
    }

    [Fact]
    public void Two_heirs_of_one_ticket_do_not_get_each_other_s_answers()
    {
        CoordinationClient ancestor = _world.Connect();
        _world.Finish(ancestor.CreateAsync("/a"));
        SessionTicket ticket = ancestor.Session.Ticket;
        _world.Finish(ancestor.DetachAsync());
        var link = new Holding(_world.Ensemble.Transport);
        CoordinationClient heir = _world.ConnectOver(link, options => options.Resume = ticket);
        link.IsHolding = true;
        Task lost = heir.DeleteAsync("/a", cancellationToken: TestContext.Current.CancellationToken).AsTask();
        link.IsHolding = false;

        Write(_world.Connect(options => (options.Resume, options.Random) = (ticket, new Random(2))), "/a");
        _world.PassUntilConnected(heir);

        Assert.True(lost.IsCompleted);
        Assert.Equal(lost.IsCompletedSuccessfully, _world.Finish(heir.TryGetAsync("/a")) is null);
    }

    private void Write(CoordinationClient rival, ZPath path)
    {
        _world.Finish(rival.SetAsync(path, default));
        _world.Finish(rival.DetachAsync());
    }

    private void PassSeconds(int count)
    {
        for (int i = 0; i < 10 * count; i++)
            _world.Clock.PassMs(100);
    }

    /// <summary>Loses the requests that are sent while it is holding.</summary>
    private sealed class Holding(ITransport transport) : ITransport
    {
        public bool IsHolding { get; set; }

        public ITransportConnection Open(IConnectionSink sink) => new Connection(this, transport, sink);

        private sealed class Connection(Holding link, ITransport transport, IConnectionSink sink)
            : RelayedConnection(transport, sink)
        {
            public override void Send<T>(in RequestHeader header, in T request)
            {
                if (!link.IsHolding)
                    Inner.Send(header, request);
            }

            public override void OnEvent(WatchEvent change) => Sink.OnEvent(change);
        }
    }
}
