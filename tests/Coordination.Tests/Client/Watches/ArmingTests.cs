using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Client.Watches;

/// <summary>Every open stream hears of changes, or ends with an error that says why; none falls silent.</summary>
public sealed class ArmingTests
{
    private static readonly SetWatchesResponse Complete = new(IsComplete: true);
    private static readonly string End = new('x', 100_000); // Too long for two of them in one request.

    [Fact]
    public void A_stream_that_joins_while_other_watches_are_armed_again_is_armed()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        WatchStreamTests.Armed(scripted, "/a" + End);
        WatchStreamTests.Armed(scripted, "/b" + End);
        ScriptedConnection second = scripted.Reconnect();
        scripted.Accept();
        second.Answer(second.SentOf<SetWatchesRequest>().First().Xid, 20, Complete);

        EventReader joined = WatchStreamTests.Watch(scripted, "/a" + End);
        second.AnswerLast<SetWatchesRequest>(20, Complete);
        second.AnswerLast<AddWatchRequest>(21, EmptyResponse.Instance);
        second.Tell(WatchEventType.NodeDataChanged, "/a" + End, 22);

        Assert.Equal([WatchEventType.Armed, WatchEventType.NodeDataChanged], joined.ReadTypes());
    }

    [Fact]
    public void Many_that_join_at_a_time_ask_once()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        WatchStreamTests.Armed(scripted, "/a");
        scripted.Server.Tell(WatchEventType.NodeDataChanged, "/a", 20);
        EventReader[] joined = [.. Enumerable.Range(0, 3).Select(_ => WatchStreamTests.Watch(scripted, "/a"))];

        scripted.Server.AnswerLast<AddWatchRequest>(20, EmptyResponse.Instance);

        Assert.Equal(2, scripted.Server.SentOf<AddWatchRequest>().Count());
        Assert.All(joined, reader => Assert.Equal([WatchEventType.Armed], reader.ReadTypes()));
    }

    [Fact]
    public void A_stream_that_is_refused_takes_the_watch_from_no_other()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader first = WatchStreamTests.Armed(scripted, "/a");
        scripted.Server.Tell(WatchEventType.NodeDataChanged, "/a", 20);
        IAsyncEnumerator<WatchEvent> joined = scripted.Client.WatchAsync("/a").GetAsyncEnumerator();
        ValueTask<bool> waiting = joined.MoveNextAsync();

        scripted.Server.AnswerLast<AddWatchRequest>(20, null, ErrorCode.NoAuth);
        scripted.Server.Tell(WatchEventType.NodeDataChanged, "/a", 21);

        Assert.Equal(ErrorCode.NoAuth, scripted.Fails<RequestRejectedException, bool>(waiting).Code);
        Assert.Equal([20L, 21L], first.Read().Select(change => change.Zxid!.Value.Value));
        Assert.Empty(scripted.Server.SentOf<RemoveWatchesRequest>());
    }

    [Fact]
    public void A_refusal_that_comes_after_its_reader_has_left_takes_nothing_from_the_next()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader gone = WatchStreamTests.Watch(scripted, "/a");
        SentRequest first = scripted.Server.SentOf<AddWatchRequest>().Last();
        gone.Dispose();
        EventReader next = WatchStreamTests.Watch(scripted, "/a");
        SentRequest second = scripted.Server.SentOf<AddWatchRequest>().Last();
        int sent = scripted.Server.Sent.Count;

        scripted.Server.Answer(first.Xid, 20, null, ErrorCode.ThrottledOp);
        scripted.Server.Answer(second.Xid, 20, EmptyResponse.Instance);

        Assert.Equal([WatchEventType.Armed], next.ReadTypes());
        Assert.IsType<GetAclRequest>(Assert.Single(scripted.Server.Sent.Skip(sent)).Body);
    }

    [Theory, InlineData(12, true), InlineData(13, false)]
    public void A_new_stream_asks_a_busy_server_thirteen_times(int refusals, bool isArmed)
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        ValueTask<bool> waiting = scripted.Client.WatchAsync("/a").GetAsyncEnumerator().MoveNextAsync();

        for (int asked = 1; asked <= 13; asked++)
        {
            PassUntil(scripted, () => scripted.Server.SentOf<AddWatchRequest>().Count() == asked);
            scripted.Server.AnswerLast<AddWatchRequest>(
                17, EmptyResponse.Instance, asked <= refusals ? ErrorCode.ThrottledOp : ErrorCode.Ok);
        }

        if (isArmed)
            Assert.True(scripted.Finish(waiting));
        else
            Assert.Equal(ErrorCode.ThrottledOp, scripted.Fails<RequestRejectedException, bool>(waiting).Code);
    }

    [Fact]
    public void A_refused_watch_is_not_asked_for_again_after_its_last_reader_has_left()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader old = WatchStreamTests.Armed(scripted, "/old");
        ScriptedConnection second = scripted.Reconnect();
        scripted.Accept();
        EventReader young = WatchStreamTests.Watch(scripted, "/young");
        second.AnswerLast<SetWatchesRequest>(30, null, ErrorCode.ThrottledOp);
        second.AnswerLast<AddWatchRequest>(30, null, ErrorCode.ThrottledOp);

        old.Dispose();
        young.Dispose();
        scripted.Clock.PassMs(1_500);

        Assert.Single(second.SentOf<SetWatchesRequest>());
        Assert.Single(second.SentOf<AddWatchRequest>());
    }

    [Fact]
    public void Of_several_that_are_armed_again_together_only_the_one_that_is_refused_ends()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a");
        IAsyncEnumerator<WatchEvent> refused = scripted.Client.WatchAsync("/b").GetAsyncEnumerator();
        ValueTask<bool> armed = refused.MoveNextAsync();
        scripted.Server.AnswerLast<AddWatchRequest>(17, EmptyResponse.Instance);
        scripted.Finish(armed);
        ValueTask<bool> waiting = refused.MoveNextAsync();
        ScriptedConnection second = scripted.Reconnect();
        scripted.Accept();

        second.AnswerLast<SetWatchesRequest>(20, null, ErrorCode.NoAuth);
        SentRequest[] halves = [.. second.SentOf<SetWatchesRequest>().Skip(1)];
        second.Tell(WatchEventType.NodeDataChanged, "/a", 19);
        foreach (SentRequest half in halves)
        {
            bool isRefused = ((SetWatchesRequest)half.Body).PersistentWatches.Contains("/b");
            second.Answer(half.Xid, 20, isRefused ? null : Complete, isRefused ? ErrorCode.NoAuth : ErrorCode.Ok);
        }

        Assert.Equal([1, 1], halves.Select(half => ((SetWatchesRequest)half.Body).PersistentWatches.Count));
        Assert.Equal("/b", scripted.Fails<RequestRejectedException, bool>(waiting).Path?.Value);
        Assert.Equal([WatchEventType.NodeDataChanged], reader.ReadTypes());
    }

    [Theory]
    [InlineData(ErrorCode.ThrottledOp)]
    [InlineData((ErrorCode)(-4_711))]
    public void A_refusal_that_may_pass_is_asked_again_from_the_same_place(ErrorCode code)
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a");
        ScriptedConnection second = scripted.Reconnect();
        scripted.Accept();

        second.AnswerLast<SetWatchesRequest>(30, null, code);
        int before = second.SentOf<SetWatchesRequest>().Count();
        PassUntil(scripted, () => second.SentOf<SetWatchesRequest>().Count() > before);
        second.Tell(WatchEventType.NodeDataChanged, "/a", 25);
        second.AnswerLast<SetWatchesRequest>(30, Complete);

        Assert.Equal(1, before);
        Assert.Equal(17, ((SetWatchesRequest)second.SentOf<SetWatchesRequest>().Last().Body).RelativeZxid.Value);
        Assert.Equal([WatchEventType.NodeDataChanged], reader.ReadTypes());
    }

    [Fact]
    public void A_refusal_that_stays_ends_the_stream_in_the_end()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        IAsyncEnumerator<WatchEvent> stream = scripted.Client.WatchAsync("/a").GetAsyncEnumerator();
        ValueTask<bool> waiting = stream.MoveNextAsync();
        scripted.Server.AnswerLast<AddWatchRequest>(17, EmptyResponse.Instance);
        scripted.Finish(waiting);
        waiting = stream.MoveNextAsync();
        ScriptedConnection second = scripted.Reconnect();
        scripted.Accept();

        var refused = new HashSet<int>();
        PassUntil(scripted, () =>
        {
            foreach (SentRequest asked in second.SentOf<SetWatchesRequest>().ToArray())
            {
                if (refused.Add(asked.Xid))
                    second.Answer(asked.Xid, 30, null, ErrorCode.ThrottledOp);
            }

            return waiting.IsCompleted;
        });

        Assert.Equal(ErrorCode.ThrottledOp, scripted.Fails<RequestRejectedException, bool>(waiting).Code);
        Assert.Equal(13, refused.Count);
    }

    [Fact]
    public void What_exists_is_read_again_after_an_error_that_may_pass_and_else_ends_the_stream()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        var options = new WatchOptions { IncludeExisting = true };
        IAsyncEnumerator<WatchEvent> stream = scripted.Client.WatchAsync("/a", options).GetAsyncEnumerator();
        ValueTask<bool> waiting = stream.MoveNextAsync();
        scripted.Server.AnswerLast<AddWatchRequest>(17, EmptyResponse.Instance);
        scripted.Finish(waiting);
        waiting = stream.MoveNextAsync();

        var refused = new HashSet<int>();
        PassUntil(scripted, () =>
        {
            foreach (SentRequest asked in scripted.Server.SentOf<ExistsRequest>().ToArray())
            {
                if (refused.Add(asked.Xid))
                    scripted.Server.Answer(asked.Xid, 30, null, ErrorCode.SystemError);
            }

            return waiting.IsCompleted;
        });

        Assert.Equal(ErrorCode.SystemError, scripted.Fails<OutcomeUnknownException, bool>(waiting).Code);
        Assert.InRange(refused.Count, 2, 10);
    }

    /// <summary>Synced would name a change of which events are missing. A pool then exceeded a quota.</summary>
    [Theory, InlineData(false), InlineData(true)]
    public void What_exists_is_read_again_if_it_was_read_while_the_watch_was_refused(bool isArmedMeanwhile)
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        var options = new WatchOptions { IncludeExisting = true };
        var reader = new EventReader(scripted, scripted.Client.WatchAsync("/a", options));
        scripted.Server.AnswerLast<AddWatchRequest>(17, EmptyResponse.Instance);
        scripted.Clock.RunPosted();
        ScriptedConnection second = scripted.Reconnect();
        scripted.Accept();
        second.AnswerLast<SetWatchesRequest>(30, null, ErrorCode.ThrottledOp);

        if (!isArmedMeanwhile)
            second.AnswerLast<ExistsRequest>(30, null, ErrorCode.NoNode);
        PassUntil(scripted, () => second.SentOf<SetWatchesRequest>().Count() == 2);
        if (isArmedMeanwhile)
            second.AnswerLast<ExistsRequest>(30, null, ErrorCode.NoNode);
        second.AnswerLast<SetWatchesRequest>(30, Complete);
        WatchEventType[] early = [.. reader.ReadTypes()];
        var answered = new HashSet<int> { second.SentOf<ExistsRequest>().First().Xid };
        PassUntil(scripted, () =>
        {
            foreach (SentRequest asked in second.SentOf<ExistsRequest>().Where(one => answered.Add(one.Xid)).ToArray())
                second.Answer(asked.Xid, 30, null, ErrorCode.NoNode);
            return false;
        });

        Assert.Equal([WatchEventType.Armed], early);
        Assert.Equal([WatchEventType.Synced], reader.ReadTypes());
    }

    [Fact]
    public void On_a_foreign_server_a_read_behind_a_watch_that_is_refused_is_armed_by_itself()
    {
        ScriptedClient scripted = ScriptedClient.Connected(remembersAnswers: false);
        _ = new EventReader(scripted, scripted.Client.WatchAsync("/w"));
        using var watch = new OneShotWatch(scripted.Clock);
        ValueTask<Stat?> read = scripted.Client.ExistsAsync("/w", new ReadOptions { Watch = watch });

        scripted.Server.AnswerLast<AddWatchRequest>(1, body: null, ErrorCode.Unimplemented);
        scripted.Server.AnswerLast<ExistsRequest>(2, new ExistsResponse(default));
        scripted.Finish(read);

        var armed = (SetWatchesRequest)Assert.Single(scripted.Server.SentOf<SetWatchesRequest>()).Body;
        Assert.Equal((2L, "/w"), (armed.RelativeZxid.Value, Assert.Single(armed.DataWatches).Value));
    }

    private static void PassUntil(ScriptedClient scripted, Func<bool> isReached)
    {
        for (int i = 0; i < 1_000 && !isReached(); i++)
        {
            scripted.Clock.PassMs(10);
            scripted.Server.AnswerPings(30);
            scripted.Clock.RunPosted();
        }
    }
}
