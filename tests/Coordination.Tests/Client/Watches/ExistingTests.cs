using Coordination.Requests;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;
using Coordination.Work;

namespace Coordination.Tests.Client.Watches;

public sealed class ExistingTests
{
    private static readonly WatchOptions Existing = new() { IncludeExisting = true };
    private static readonly WatchOptions Tree = new() { IncludeExisting = true, Recursive = true };

    [Fact]
    public void A_znode_that_exists_comes_with_its_stat_and_then_the_stream_is_synced()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", Existing);

        scripted.Server.AnswerLast<ExistsRequest>(20, new ExistsResponse(new Stat { Version = 3 }));
        List<WatchEvent> seen = reader.Read();

        Assert.Equal([WatchEventType.Existing, WatchEventType.Synced], seen.Select(change => change.Type));
        Assert.Equal(3, seen[0].Stat?.Version);
        Assert.Equal(20, seen[1].Zxid?.Value);
    }

    [Fact]
    public void A_znode_that_is_missing_leaves_only_that_the_stream_is_synced()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", Existing);

        scripted.Server.AnswerLast<ExistsRequest>(20, null, ErrorCode.NoNode);

        Assert.Equal([WatchEventType.Synced], reader.ReadTypes());
    }

    [Fact]
    public void A_subtree_comes_in_path_order()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", Tree);
        AnswerListings(scripted, 20, new() { ["/a"] = ["z", "b"], ["/a/b"] = ["c"], ["/a/z"] = [], ["/a/b/c"] = [] });

        List<WatchEvent> seen = reader.Read();

        Assert.Equal(["/a", "/a/b", "/a/b/c", "/a/z", "/a"], seen.Select(change => change.Path.Value));
        Assert.Equal(WatchEventType.Synced, seen[^1].Type);
    }

    [Fact]
    public void An_event_that_the_listing_shows_is_not_told_and_one_on_top_is()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", Existing);
        scripted.Server.Tell(WatchEventType.NodeCreated, "/a", 18);
        scripted.Server.AnswerLast<ExistsRequest>(18, new ExistsResponse(new Stat { Czxid = new Zxid(18) }));
        scripted.Server.Tell(WatchEventType.NodeDataChanged, "/a", 19);

        Assert.Equal(
            [WatchEventType.Existing, WatchEventType.Synced, WatchEventType.NodeDataChanged], reader.ReadTypes());
    }

    // In one process reads are answered at once, between any two items that are posted.
    [Fact]
    public void What_comes_as_the_listing_is_made_is_told_once()
    {
        for (int step = 0; step < 15; step++)
        {
            var world = new InMemoryClient();
            CoordinationClient writer = world.Connect();
            InMemoryClient.Take(writer.CreateAsync("/r", default));
            var reader = new EventReader(world, world.Connect().WatchAsync("/r", Tree));
            After(world.Clock, step, () => InMemoryClient.Take(writer.CreateAsync("/r/x", default)));

            Assert.Single(reader.Read(), change => change.Path == "/r/x");
        }
    }

    private static void After(ManualClock clock, int items, Action act) =>
        clock.Post(items == 0 ? act : () => After(clock, items - 1, act));

    [Fact]
    public void Nothing_older_than_synced_comes_after_it()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", Tree);
        scripted.Server.AnswerLast<MultiReadRequest>(20, Listing([["b"]]));
        scripted.Clock.RunPosted();
        scripted.Server.Tell(WatchEventType.NodeDataChanged, "/a", 21); // After /a was read, before /a/b is.
        scripted.Server.Tell(WatchEventType.NodeDataChanged, "/a/b", 22);
        scripted.Server.AnswerLast<MultiReadRequest>(22, Listing([[]]));

        List<WatchEvent> seen = reader.Read();

        WatchEvent synced = Assert.Single(seen, change => change.Type == WatchEventType.Synced);
        WatchEvent after = Assert.Single(seen, change => change.Type == WatchEventType.NodeDataChanged);
        Assert.Equal("/a", after.Path.Value);
        Assert.True(after.Zxid > synced.Zxid!.Value);
    }

    [Fact]
    public void Changes_that_were_missed_during_the_listing_are_newer_than_synced()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(
            scripted, "/a", new WatchOptions { IncludeExisting = true, Recursive = true, IncludeProgress = true });
        scripted.Server.AnswerLast<MultiReadRequest>(20, Listing([["b"]]));
        scripted.Clock.RunPosted();
        ScriptedConnection server = scripted.Reconnect();
        scripted.Accept();

        server.AnswerLast<SetWatchesRequest>(30, new SetWatchesResponse(IsComplete: false));
        server.Answer(server.SentOf<MultiReadRequest>().First().Xid, 30, Listing([[]]));
        List<WatchEvent> synced = reader.Read();
        server.AnswerLast<MultiReadRequest>(30, Listing([["b", "c"]]));
        scripted.Clock.RunPosted();
        server.AnswerLast<MultiReadRequest>(30, Listing([[], []]));
        scripted.Clock.RunPosted();
        _ = scripted.Client.GetAsync("/other").AsTask();
        server.AnswerLast<GetDataRequest>(31, null, ErrorCode.NoNode);

        Assert.Equal((WatchEventType.Synced, 20L), (synced[^1].Type, synced[^1].Zxid?.Value));
        Assert.Equal(new WatchEvent(WatchEventType.Progress, "/a", new Zxid(31)), reader.Read()[^1]);
    }

    [Fact]
    public void A_difference_that_is_told_during_the_listing_follows_it()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(
            scripted, "/a", new WatchOptions { IncludeExisting = true, Recursive = true });
        scripted.Server.AnswerLast<MultiReadRequest>(20, Listing([["b"]]));
        scripted.Clock.RunPosted();
        ScriptedConnection server = scripted.Reconnect();
        scripted.Accept();
        server.AnswerLast<SetWatchesRequest>(30, new SetWatchesResponse(IsComplete: false));
        scripted.Clock.RunPosted();

        // The listing goes a level deeper. The difference is too large to compare, and ends with its first read.
        server.Answer(server.SentOf<MultiReadRequest>().First().Xid, 30, Listing([["c"]]));
        string[] many = [.. Enumerable.Range(0, 5_000).Select(i => $"{i}")];
        server.Answer(server.SentOf<MultiReadRequest>().ElementAt(1).Xid, 30, Listing([many]));
        scripted.Clock.RunPosted();
        server.AnswerLast<MultiReadRequest>(30, Listing([[]]));
        List<WatchEvent> seen = reader.Read();

        Assert.Equal(WatchEventType.Synced, seen[^2].Type);
        Assert.Equal((WatchEventType.Changed, "/a", true), (seen[^1].Type, seen[^1].Path.Value, seen[^1].Coalesced));
    }

    [Fact]
    public void Events_that_were_too_many_during_the_listing_become_one_coalesced()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(
            scripted, "/a", new WatchOptions { IncludeExisting = true, BufferedEvents = 2 });
        scripted.Server.AnswerLast<ExistsRequest>(17, new ExistsResponse(default));
        for (int zxid = 18; zxid < 30; zxid++)
            scripted.Server.Tell(WatchEventType.NodeDataChanged, "/a", zxid);

        List<WatchEvent> seen = reader.Read();

        Assert.Contains(seen, change => change is { Type: WatchEventType.Changed, Coalesced: true });
        Assert.Equal(29, seen[^1].Zxid?.Value);
    }

    [Fact]
    public void A_znode_that_may_not_be_read_ends_the_stream()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        IAsyncEnumerator<WatchEvent> stream = scripted.Client.WatchAsync("/a", Existing).GetAsyncEnumerator();
        ValueTask<bool> armed = stream.MoveNextAsync();
        scripted.Server.AnswerLast<AddWatchRequest>(17, EmptyResponse.Instance);
        scripted.Finish(armed);
        ValueTask<bool> next = stream.MoveNextAsync();

        scripted.Server.AnswerLast<ExistsRequest>(17, null, ErrorCode.NoAuth);

        Assert.Equal(ErrorCode.NoAuth, scripted.Fails<RequestRejectedException, bool>(next).Code);
        Assert.Single(scripted.Server.SentOf<RemoveWatchesRequest>());
    }

    [Fact]
    public void A_listing_goes_on_in_the_next_session()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", Existing);
        scripted.Server.Close(CloseReason.SessionExpired);
        scripted.Accept(session: 2);
        scripted.Server.AnswerLast<SetWatchesRequest>(20, new SetWatchesResponse(true));
        scripted.Clock.RunPosted();
        scripted.Server.AnswerLast<ExistsRequest>(20, new ExistsResponse(default));

        Assert.Equal([WatchEventType.Existing, WatchEventType.Synced], reader.ReadTypes());
    }

    /// <summary>Apache ZooKeeper is read znode by znode, and refuses any request that has waited too long.</summary>
    [Theory, InlineData(true), InlineData(false)]
    public void A_large_listing_ends_although_the_server_refuses_a_third_of_the_reads(bool isReadOneByOne)
    {
        const int Children = 3_000;
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", Tree);

        var random = new Random(1);
        int reads = AnswerAll(scripted, Children, isReadOneByOne, isRefused: _ => random.Next(3) == 0);

        List<WatchEvent> seen = reader.Read();
        Assert.Equal(WatchEventType.Synced, seen[^1].Type);
        Assert.Equal(Children + 1, seen.Count(change => change.Type == WatchEventType.Existing));
        Assert.InRange(reads, 1, 2 * Children);
    }

    [Fact]
    public void A_znode_that_is_refused_again_and_again_ends_the_stream()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", Tree);

        AnswerAll(scripted, children: 3, isReadOneByOne: true, isRefused: read =>
            read is GetChildrenRequest { Path.Value: "/a/1" });

        Assert.Equal(ErrorCode.ThrottledOp, Assert.Throws<RequestRejectedException>(reader.Read).Code);
    }

    [Fact]
    public void A_listing_ends_although_few_requests_may_wait_in_the_client()
    {
        ScriptedClient scripted = ScriptedClient.Connected(o => o.MaxOutstandingRequests = o.MaxWaitingRequests = 10);
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", Tree);

        AnswerAll(scripted, children: 300, isReadOneByOne: true, isRefused: _ => false);

        Assert.Equal(301, reader.Read().Count(change => change.Type == WatchEventType.Existing));
    }

    [Fact]
    public void A_listing_stops_when_its_stream_ends()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        IAsyncEnumerator<WatchEvent> stream = scripted.Client.WatchAsync("/a", Tree).GetAsyncEnumerator();
        ValueTask<bool> armed = stream.MoveNextAsync();
        scripted.Server.AnswerLast<AddWatchRequest>(17, EmptyResponse.Instance);
        scripted.Finish(armed);

        scripted.Finish(stream.DisposeAsync());

        Assert.Equal(1, AnswerAll(scripted, children: 3_000, isReadOneByOne: false, isRefused: _ => false));
    }

    /// <summary>Answers the reads of a minute for <c>/a</c> and its children, and returns their number.</summary>
    private static int AnswerAll(
        ScriptedClient scripted, int children, bool isReadOneByOne, Func<IRequest, bool> isRefused)
    {
        ScriptedConnection server = scripted.Server;
        int reads = 0;
        for (int step = 0, next = 0; step < 600; step++, scripted.Clock.PassMs(100))
        {
            server.AnswerPings(20);
            for (; next < server.Sent.Count; next++, scripted.Clock.RunPosted())
            {
                if (server.Sent[next] is not { Body: MultiReadRequest or GetChildrenRequest } sent)
                    continue;
                bool refuses = isRefused(sent.Body);
                reads++;
                server.Answer(sent.Xid, 20, refuses ? null : AnswerOf(sent.Body), refuses ? ErrorCode.ThrottledOp : 0);
            }
        }

        return reads;

        Response AnswerOf(IRequest read) => read is MultiReadRequest all
            ? new MultiResponse([.. all.Operations.Select(one =>
                new OperationResult(OpCode.GetChildren2, ErrorCode.Ok, ChildrenOf(one, hasStat: !isReadOneByOne)))])
            : ChildrenOf(read, hasStat: true);

        GetChildrenResponse ChildrenOf(IRequest read, bool hasStat) => new(
            ((GetChildrenRequest)read).Path == "/a" ? [.. Enumerable.Range(0, children).Select(i => $"{i}")] : [],
            hasStat ? new Stat { Czxid = new Zxid(1) } : default);
    }

    private static MultiResponse Listing(params string[][] children) => new(
        [.. children.Select(names => new OperationResult(
            OpCode.GetChildren2, ErrorCode.Ok, new GetChildrenResponse(names, new Stat { Czxid = new Zxid(1) })))]);

    private static void AnswerListings(ScriptedClient scripted, long zxid, Dictionary<string, string[]> children)
    {
        scripted.Clock.RunPosted();
        var answered = new HashSet<int>();
        while (scripted.Server.SentOf<MultiReadRequest>().LastOrDefault(sent => answered.Add(sent.Xid)) is { } sent)
        {
            var request = (MultiReadRequest)sent.Body;
            string[][] names = [.. request.Operations.Select(read => children[((GetChildrenRequest)read).Path.Value])];
            scripted.Server.Answer(sent.Xid, zxid, Listing(names));
            scripted.Clock.RunPosted();
        }
    }
}
