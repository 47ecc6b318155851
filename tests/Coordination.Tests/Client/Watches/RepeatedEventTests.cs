using Coordination.Requests;
using Coordination.Tests.Client.Scripted;
using Coordination.Watches;

namespace Coordination.Tests.Client.Watches;

/// <summary>One transaction fires several events, between any two of which a connection may break.</summary>
public sealed class RepeatedEventTests
{
    private static readonly SetWatchesResponse Complete = new(IsComplete: true);

    private static readonly Dictionary<char, WatchEventType> Types = new()
    {
        ['C'] = WatchEventType.NodeCreated,
        ['S'] = WatchEventType.NodeDataChanged,
        ['D'] = WatchEventType.NodeDeleted,
    };

    [Fact]
    public void Several_changes_of_one_transaction_are_each_told_once()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", new WatchOptions { Recursive = true });
        scripted.Server.Tell(WatchEventType.NodeCreated, "/a/b", 20);
        scripted.Server.Tell(WatchEventType.NodeCreated, "/a/c", 20);
        ScriptedConnection second = scripted.Reconnect();
        scripted.Accept();
        second.Tell(WatchEventType.NodeCreated, "/a/b", 20);
        second.Tell(WatchEventType.NodeCreated, "/a/c", 20);
        second.Tell(WatchEventType.NodeCreated, "/a/d", 20);
        second.AnswerLast<SetWatchesRequest>(20, Complete);

        Assert.Equal(["/a/b", "/a/c", "/a/d"], reader.Read().Select(change => change.Path.Value));
    }

    [Fact]
    public void What_one_transaction_does_twice_is_told_twice()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", new WatchOptions { Recursive = true });
        scripted.Server.Tell(WatchEventType.NodeDeleted, "/a/b", 20);
        scripted.Server.Tell(WatchEventType.NodeCreated, "/a/b", 20);
        scripted.Server.Tell(WatchEventType.NodeDeleted, "/a/b", 20);
        ScriptedConnection second = scripted.Reconnect();
        scripted.Accept();
        second.Tell(WatchEventType.NodeDeleted, "/a/b", 20);
        second.Tell(WatchEventType.NodeCreated, "/a/b", 20);
        second.Tell(WatchEventType.NodeDeleted, "/a/b", 20);
        second.Tell(WatchEventType.NodeCreated, "/a/b", 20);
        second.AnswerLast<SetWatchesRequest>(20, Complete);

        Assert.Equal(
            [
                WatchEventType.NodeDeleted, WatchEventType.NodeCreated, WatchEventType.NodeDeleted,
                WatchEventType.NodeCreated,
            ],
            reader.ReadTypes());
    }

    /// <summary>The letters are Created, Set and Deleted, each with the name of a child of <c>/a</c>.</summary>
    [Theory]
    [InlineData("Db")]
    [InlineData("Db Sc")]
    [InlineData("Sc Db")]
    [InlineData("Sc Cb Sb Dd")]
    [InlineData("Sb Sc Db")]
    public void The_replay_for_one_watch_repeats_nothing_of_a_transaction_for_another(string transaction)
    {
        (string[] above, string[] below) = TellWhileOneWatchIsThrottled(transaction, ScriptedClient.Connected());

        Assert.Equal(transaction.Split(' '), above);
        Assert.Equal(transaction.Split(' ').Where(change => change[1] == 'b'), below);
    }

    [Fact]
    public void A_replay_repeats_nothing_in_a_session_that_a_plain_handshake_has_opened()
    {
        ScriptedClient scripted = ScriptedClient.Connected(remembersAnswers: false);

        (string[] above, string[] below) = TellWhileOneWatchIsThrottled("Db Sc", scripted, remembersAnswers: false);

        Assert.Equal(["Db", "Sc"], above);
        Assert.Equal(["Db"], below);
    }

    /// <summary>The stream is told what is certain, and the client reads what the change has left.</summary>
    [Theory]
    [InlineData("Cc Dc Cc Sb", "Cc Dc")]
    [InlineData("Db Cb", "Db Cb")]
    [InlineData("Sb Sc Sb", "Sb Sc")]
    public void What_may_be_a_replay_or_a_second_operation_is_told_as_a_difference(string transaction, string certain)
    {
        ScriptedClient scripted = ScriptedClient.Connected();

        (string[] above, _) = TellWhileOneWatchIsThrottled(transaction, scripted);

        Assert.Equal(certain.Split(' '), above);
        Assert.Single(scripted.Server.SentOf<MultiReadRequest>());
    }

    [Fact]
    public void Events_that_wait_for_a_difference_end_with_their_ensemble()
    {
        var watch = new SharedWatch("/a", isRecursive: true);
        watch.Hold(new WatchEvent(WatchEventType.NodeCreated, "/a/b", new Zxid(500)), number: 1);

        watch.ForgetWatermark();

        Assert.Empty(watch.Held);
    }

    [Fact]
    public void The_replay_for_one_watch_tells_another_nothing_that_its_difference_has_covered()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        WatchStreamTests.Armed(scripted, "/a", new WatchOptions { Recursive = true });
        EventReader below = WatchStreamTests.Armed(scripted, "/a/b");
        (ScriptedConnection server, int plain, int recursive) = ReconnectWithTwoRequests(scripted);
        server.Answer(plain, 30, new SetWatchesResponse(IsComplete: false));
        server.Answer(recursive, 30, null, ErrorCode.ThrottledOp);
        scripted.Clock.RunPosted();
        server.AnswerLast<ExistsRequest>(30, null, ErrorCode.NoNode);
        scripted.Clock.RunPosted();
        server.AnswerLast<ExistsRequest>(30, new ExistsResponse(default)); // Its parent.
        Assert.True(Assert.Single(below.Read()).Coalesced);

        scripted.Clock.PassMs(1_000);
        server.Tell(WatchEventType.NodeDataChanged, "/a/b", 19);
        server.Tell(WatchEventType.NodeDeleted, "/a/b", 20);
        server.AnswerLast<SetWatchesRequest>(30, Complete);

        Assert.Empty(below.Read());
    }

    /// <summary>Lets the client ask for each of its two watches by itself, and returns the xids.</summary>
    private static (ScriptedConnection Server, int Plain, int Recursive) ReconnectWithTwoRequests(
        ScriptedClient scripted, bool remembersAnswers = true)
    {
        ScriptedConnection server = scripted.Reconnect();
        scripted.Accept(remembersAnswers: remembersAnswers);
        server.AnswerLast<SetWatchesRequest>(17, null, ErrorCode.BadArguments);
        SentRequest[] sent = [.. server.SentOf<SetWatchesRequest>()];
        return (server, sent[1].Xid, sent[2].Xid);
    }

    /// <summary>
    /// The watch of all below <c>/a</c> is armed again, a transaction happens, and then the watch of <c>/a/b</c> gets
    /// its replay. Returns what the two streams yield.
    /// </summary>
    private static (string[] Above, string[] Below) TellWhileOneWatchIsThrottled(
        string transaction, ScriptedClient scripted, bool remembersAnswers = true)
    {
        EventReader above = WatchStreamTests.Armed(scripted, "/a", new WatchOptions { Recursive = true });
        EventReader below = WatchStreamTests.Armed(scripted, "/a/b");
        (ScriptedConnection server, int plain, int recursive) = ReconnectWithTwoRequests(scripted, remembersAnswers);
        server.Answer(plain, 17, null, ErrorCode.ThrottledOp);
        server.Answer(recursive, 17, Complete);

        Tell(transaction.Split(' '));
        scripted.Clock.PassMs(1_000);
        Tell(transaction.Split(' ').Where(change => change[1] == 'b'));
        server.AnswerLast<SetWatchesRequest>(20, Complete);
        return (Read(above), Read(below));

        void Tell(IEnumerable<string> changes)
        {
            foreach (string change in changes)
                server.Tell(Types[change[0]], $"/a/{change[1]}", 20);
        }

        static string[] Read(EventReader reader) =>
            [.. reader.Read().Select(seen => $"{Types.Single(type => type.Value == seen.Type).Key}{seen.Path.Name}")];
    }
}
