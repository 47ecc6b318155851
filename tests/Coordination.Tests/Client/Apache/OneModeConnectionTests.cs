using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Client.Apache;

/// <summary>Watches at a server that replays nothing, and may keep only one mode for a path.</summary>
public sealed class OneModeConnectionTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_change_of_children_is_told_once_whether_or_not_the_server_keeps_several_modes(bool keepsSeveral)
    {
        ScriptedClient scripted = ScriptedClient.Connected(remembersAnswers: false);
        var plain = new EventReader(scripted, scripted.Client.WatchAsync("/w"));
        scripted.Server.AnswerLast<AddWatchRequest>(1, EmptyResponse.Instance);
        var recursive = new EventReader(
            scripted, scripted.Client.WatchAsync("/w", new WatchOptions { Recursive = true }));
        scripted.Server.AnswerLast<AddWatchRequest>(1, EmptyResponse.Instance);

        for (int zxid = 2; zxid < 4; zxid++)
        {
            scripted.Server.Tell(WatchEventType.NodeCreated, $"/w/{zxid}", zxid);
            if (keepsSeveral)
                scripted.Server.Tell(WatchEventType.NodeChildrenChanged, "/w", zxid);
        }

        Assert.Equal(
            [WatchEventType.Armed, WatchEventType.NodeChildrenChanged, WatchEventType.NodeChildrenChanged],
            plain.ReadTypes());
        Assert.Equal(
            [WatchEventType.Armed, WatchEventType.NodeCreated, WatchEventType.NodeCreated], recursive.ReadTypes());
    }

    [Fact]
    public void A_read_arms_its_own_watch_where_one_that_stays_was_refused()
    {
        ScriptedClient scripted = ScriptedClient.Connected(remembersAnswers: false);
        _ = new EventReader(scripted, scripted.Client.WatchAsync("/w"));
        scripted.Server.AnswerLast<AddWatchRequest>(1, body: null, ErrorCode.ThrottledOp);
        using var gone = new OneShotWatch(scripted.Clock);

        _ = scripted.Client.ExistsAsync("/w", new ReadOptions { Watch = gone });

        Assert.True(((ExistsRequest)scripted.Server.SentOf<ExistsRequest>().Last().Body).Watch);
    }

    [Fact]
    public void A_watch_that_stayed_for_a_one_shot_watch_is_removed_when_that_has_fired()
    {
        ScriptedClient scripted = ScriptedClient.Connected(remembersAnswers: false);
        using var leaving = new CancellationTokenSource();
        EventReader stream = WatchBelow(scripted, leaving.Token);
        using OneShotWatch once = WatchOnce(scripted, "/w");
        leaving.Cancel();
        Assert.ThrowsAny<OperationCanceledException>(stream.Read);
        stream.Dispose();
        Assert.Empty(scripted.Server.SentOf<RemoveWatchesRequest>());

        scripted.Server.Tell(WatchEventType.NodeDataChanged, "/w", 2);

        Assert.Equal(
            new RemoveWatchesRequest("/w", WatcherType.Any),
            Assert.Single(scripted.Server.SentOf<RemoveWatchesRequest>()).Body);
    }

    [Fact]
    public void A_stream_does_not_get_the_missed_event_of_a_one_shot_watch_as_a_new_one()
    {
        ScriptedClient scripted = ScriptedClient.Connected(remembersAnswers: false);
        EventReader stream = WatchBelow(scripted, CancellationToken.None);
        using OneShotWatch once = WatchOnce(scripted, "/w/a");
        scripted.Reconnect();
        scripted.Accept(remembersAnswers: false);
        SentRequest[] rearmings = [.. scripted.Server.SentOf<SetWatchesRequest>()];
        var childless = new GetChildrenResponse([], new Stat { Pzxid = new Zxid(2) });
        var listing = new MultiResponse([new(OpCode.GetChildren2, ErrorCode.Ok, childless)]);

        scripted.Server.Answer(rearmings[0].Xid, 2, new SetWatchesResponse(false));
        scripted.Server.Tell(WatchEventType.NodeDeleted, "/w/a", zxid: null);
        scripted.Server.Answer(rearmings[1].Xid, 2, new SetWatchesResponse(false));
        scripted.Clock.RunPosted();
        for (int answered = 0; answered < scripted.Server.SentOf<MultiReadRequest>().Count(); answered++)
        {
            scripted.Server.AnswerLast<MultiReadRequest>(2, listing);
            scripted.Clock.RunPosted();
        }

        Assert.Equal([WatchEventType.Changed], stream.ReadTypes());
        Assert.Equal(WatchEventType.NodeDeleted, scripted.Finish(once.FiredAsync()).Type);
    }

    private static EventReader WatchBelow(ScriptedClient scripted, CancellationToken leaving)
    {
        var stream = new EventReader(
            scripted, scripted.Client.WatchAsync("/w", new WatchOptions { Recursive = true }, leaving));
        scripted.Server.AnswerLast<AddWatchRequest>(1, EmptyResponse.Instance);
        Assert.Equal([WatchEventType.Armed], stream.ReadTypes());
        return stream;
    }

    private static OneShotWatch WatchOnce(ScriptedClient scripted, ZPath path)
    {
        var once = new OneShotWatch(scripted.Clock);
        ValueTask<Stat?> reading = scripted.Client.ExistsAsync(path, new ReadOptions { Watch = once });
        scripted.Server.AnswerLast<ExistsRequest>(1, new ExistsResponse(default(Stat)));
        scripted.Finish(reading);
        return once;
    }
}
