using Coordination.Ensemble;
using Coordination.Ensemble.Connections;
using Coordination.Ensemble.Watches;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Ensemble;

/// <summary>One command fires many events for each of many watchers.</summary>
public sealed class EventBudgetTests
{
    private const int Watchers = 4;
    private const int Share = 2 * EventBudget.Reserve;

    private readonly RecordingLogger _log = new();
    private readonly EnsembleUnderTest _world;
    private readonly ClientUnderTest[] _watchers;

    public EventBudgetTests()
    {
        _world = new EnsembleUnderTest(o =>
            (o.Limits.WaitingEvents, o.CaughtUpAtOnce, o.LoggerFactory) = (Watchers * Share, 1, _log));
        _watchers = [.. Enumerable.Range(0, Watchers).Select(_ => _world.Connect())];
    }

    private ServingState State => ((EnsembleConnection)_watchers[0].Connection).State;

    [Theory, InlineData(1_000, 4_000_000), InlineData(2_000_000, 8_000_000), InlineData(int.MaxValue, int.MaxValue)]
    public void It_grows_with_the_limit_of_one_connection(int undelivered, int events) =>
        Assert.Equal(events, new EnsembleLimits { Undelivered = undelivered }.WaitingEvents);

    [Theory, InlineData(Share, null), InlineData(Share + 1, CloseReason.Disconnected)]
    public void Watchers_are_cut_off_past_it(int znodes, CloseReason? closed)
    {
        ClientUnderTest[] owners = [Own("/a", Share / 2), Own("/b", znodes - (Share / 2))];
        Watch("/", _watchers);

        End(owners);
        _world.Time.Pass(TimeSpan.FromSeconds(1), step: TimeSpan.FromMilliseconds(100));

        Assert.All(_watchers, each => Assert.Equal((Share, closed), (each.Sink.Events.Count, each.Sink.Closed)));
        Assert.Equal(0, State.WaitingEvents.Used);
        Assert.Equal(
            closed is null ? null : "Too many waiting events - max is 8000. Clients refused: 4.",
            _log.Lines.SingleOrDefault(static line => line.Id == EventIds.TooMany).Text);
    }

    [Theory, InlineData(EventBudget.Reserve, null), InlineData(EventBudget.Reserve + 1, CloseReason.Disconnected)]
    public void A_bystander_keeps_its_reserve(int znodes, CloseReason? closed)
    {
        (ClientUnderTest many, ClientUnderTest few) = (Own("/a", Share), Own("/b", znodes));
        ClientUnderTest bystander = _world.Connect();
        Watch("/a", _watchers);
        Watch("/b", bystander);

        End(many, few);

        Assert.Equal((EventBudget.Reserve, closed), (bystander.Sink.Events.Count, bystander.Sink.Closed));
    }

    [Fact]
    public void The_rest_of_the_command_fires_nothing_for_a_watcher_that_is_cut_off()
    {
        ClientUnderTest[] owners = [Own("/a", Share), Own("/b", Share)];
        Watch("/", _watchers);

        End(owners);

        Assert.Equal(Watchers * (Share + 1), State.Counters.Events);
    }

    [Theory]
    [InlineData("/", AddWatchMode.PersistentRecursive)]
    [InlineData("/a", AddWatchMode.PersistentRecursive)]
    [InlineData("/a", AddWatchMode.Persistent)]
    public void A_command_that_exceeds_it_alone_fires_nothing(string path, AddWatchMode mode)
    {
        ClientUnderTest owner = Own("/a", Share + 1);
        foreach (ClientUnderTest watcher in _watchers)
            watcher.Call(new AddWatchRequest(path, mode));

        End(owner);
        _world.Time.Pass(TimeSpan.FromSeconds(1), step: TimeSpan.FromMilliseconds(100));

        Assert.Equal(0, State.Counters.Events);
        Assert.All(_watchers, static each => Assert.Equal(CloseReason.Disconnected, each.Sink.Closed));
        Assert.Single(_log.Lines, static line => line.Id == EventIds.TooMany);
    }

    [Fact]
    public void A_watcher_of_a_smaller_part_of_such_a_command_gets_all_its_events()
    {
        ClientUnderTest owner = Own("/a", Share + 1), bystander = _world.Connect();
        Fill(owner, "/b", Share);
        Watch("/a", _watchers);
        Watch("/b", bystander);

        End(owner);

        Assert.Equal((Share, null), (bystander.Sink.Events.Count, bystander.Sink.Closed));
    }

    [Fact]
    public void Only_events_that_would_be_sent_are_forecast()
    {
        TestScale.SkipIfQuick();
        ClientUnderTest owner = Own("/a", Share), other = _world.Connect();
        Fill(owner, "/hidden", 2 * Share, [new Acl(Permissions.Admin, AuthId.Anyone)]);
        Watch("/", _watchers);
        Watch("/a", _watchers);
        other.Call(new AddWatchRequest("/", AddWatchMode.Persistent));
        other.Call(new ExistsRequest("/a", Watch: true));

        End(owner);

        Assert.All(_watchers, static each => Assert.Equal((Share, null), (each.Sink.Events.Count, each.Sink.Closed)));
        Assert.Null(other.Sink.Closed);
    }

    /// <summary>The zxid of the answer would make it arm its watch past the events that it has not got.</summary>
    [Fact]
    public void A_watcher_that_floods_itself_gets_no_answer()
    {
        ClientUnderTest writer = Own("/a", Share);
        Watch("/a", [writer, .. _watchers]);
        int answers = writer.Sink.Answers.Count;

        writer.Send(new MultiRequest([.. Enumerable.Range(0, Share).Select(i => new DeleteRequest($"/a/{i}", -1))]));
        Assert.Null(_watchers[0].TryExecute<GetDataRequest, GetDataResponse>(new GetDataRequest("/a")));
        _world.Time.RunPosted();

        Assert.Equal((answers, CloseReason.Disconnected), (writer.Sink.Answers.Count, writer.Sink.Closed));
    }

    [Fact]
    public void A_long_command_is_replayed_in_slices_and_each_change_once()
    {
        (ClientUnderTest first, ClientUnderTest second) = (Own("/a", 25), Own("/b", 10));
        Zxid seen = _world.Ensemble.LastZxid;
        Watch("/", _watchers[0]);
        End(first, second);
        var request = new SetWatchesRequest(seen, [], [], [], [], [ZPath.Root]);
        var missed = new MissedChanges((EnsembleConnection)_watchers[1].Connection, seen, request);
        var replay = new ChangeReplay(State, missed);

        foreach (int events in (int[])[10, 20, 30, 35, 35])
        {
            replay.Read(10);
            replay.Match();
            Assert.Equal(events, missed.Events.Count);
        }

        Assert.Equal(_watchers[0].Sink.Events, missed.Events);
    }

    [Fact]
    public void The_events_of_a_client_that_has_left_count_no_more()
    {
        ClientUnderTest owner = Own("/a", Share);
        Watch("/a", _watchers);
        owner.Send(default(CloseSessionRequest));

        _watchers[0].Connection.Dispose();
        _world.Time.RunPosted();

        Assert.Equal(0, State.WaitingEvents.Used);
    }

    /// <summary>The first one has a pass for itself, and the others share the next.</summary>
    [Fact]
    public void Returning_watchers_past_it_are_told_of_a_difference_and_stay()
    {
        ClientUnderTest owner = Own("/a", 2 * Share);
        Zxid seen = _world.Ensemble.LastZxid;
        End(owner);

        foreach (ClientUnderTest watcher in _watchers)
            watcher.Send(new SetWatchesRequest(seen, [], [], [], [], ["/a"]));
        _world.Time.RunPosted();

        Assert.Equal([2 * Share, 0, 0, 0], _watchers.Select(static each => each.Sink.Events.Count));
        Assert.All(_watchers, static (each, i) => CheckReturn(each, isReplayed: i == 0));
    }

    [Theory, InlineData(Share, true), InlineData(Share + 1, false)]
    public void A_command_that_was_past_it_is_not_replayed(int znodes, bool isReplayed)
    {
        ClientUnderTest owner = Own("/a", znodes);
        Zxid seen = _world.Ensemble.LastZxid;
        Watch("/a", _watchers);
        End(owner);

        ClientUnderTest returning = _world.Connect();
        returning.Call(new SetWatchesRequest(seen, [], [], [], [], ["/a"]));

        CheckReturn(returning, isReplayed);
    }

    [Fact]
    public void A_returning_watcher_stays_while_others_use_it_up()
    {
        (ClientUnderTest missed, ClientUnderTest many) = (Own("/b", EventBudget.Reserve + 1), Own("/a", Share));
        ClientUnderTest returning = _world.Connect();
        Watch("/a", _watchers);
        Zxid seen = _world.Ensemble.LastZxid;
        End(missed);
        State.Options.ReplayedAtOnce = int.MaxValue;

        many.Send(default(CloseSessionRequest));
        ZPath[] once = [.. Enumerable.Range(0, EventBudget.Reserve + 1).Select(static i => $"/b/{i}")];
        returning.Call(new SetWatchesRequest(seen, once, [], [], [], ["/b"]));

        Assert.Equal(once.Length, returning.Sink.Events.Count);
        CheckReturn(returning, isReplayed: false);
    }

    private static void CheckReturn(ClientUnderTest client, bool isReplayed)
    {
        Assert.Null(client.Sink.Closed);
        Assert.Equal(new SetWatchesResponse(isReplayed), client.Sink.Answers[^1].Answer.Body);
    }

    private static void Watch(ZPath path, params ClientUnderTest[] watchers)
    {
        foreach (ClientUnderTest watcher in watchers)
            watcher.Call(new AddWatchRequest(path, AddWatchMode.PersistentRecursive));
    }

    private static void Fill(ClientUnderTest owner, string parent, int ephemerals, IReadOnlyList<Acl>? acl = null)
    {
        owner.Create(parent);
        for (int i = 0; i < ephemerals; i++)
            owner.Create($"{parent}/{i}", mode: CreateMode.Ephemeral, acl: acl);
    }

    private ClientUnderTest Own(string parent, int ephemerals)
    {
        ClientUnderTest owner = _world.Connect();
        Fill(owner, parent, ephemerals);
        return owner;
    }

    private void End(params ClientUnderTest[] owners)
    {
        foreach (ClientUnderTest owner in owners)
            owner.Send(default(CloseSessionRequest));
        _world.Time.RunPosted();
    }
}
