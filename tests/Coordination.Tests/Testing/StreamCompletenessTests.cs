using Coordination.Testing;
using Coordination.Tree.Commands;

namespace Coordination.Tests.Testing;

public sealed class StreamCompletenessTests
{
    private static readonly Change[] Changes =
    [
        new(new Zxid(1), WatchEventType.NodeCreated, "/a"),
        new(new Zxid(3), WatchEventType.NodeCreated, "/a/b"),
        new(new Zxid(4), WatchEventType.NodeDataChanged, "/a"),
        new(new Zxid(5), WatchEventType.NodeDataChanged, "/a/b"),
        new(new Zxid(6), WatchEventType.NodeDeleted, "/a/b"),
        new(new Zxid(7), WatchEventType.NodeCreated, "/other"),
    ];

    private static readonly WatchEvent Armed = new(WatchEventType.Armed, "/a", new Zxid(2));

    private static readonly WatchEvent[] All =
    [
        Armed,
        Seen(WatchEventType.NodeCreated, "/a/b", 3),
        Seen(WatchEventType.NodeDataChanged, "/a", 4),
        Seen(WatchEventType.NodeDataChanged, "/a/b", 5),
        Seen(WatchEventType.NodeDeleted, "/a/b", 6),
    ];

    [Fact]
    public void Every_change_at_or_below_after_it_was_armed_once_and_in_order_is_complete() => Check(true, All);

    [Fact]
    public void A_stream_on_one_znode_is_told_of_its_children_coming_and_going() => Check(
        true,
        recursive: false,
        Armed,
        Seen(WatchEventType.NodeChildrenChanged, "/a", 3),
        Seen(WatchEventType.NodeDataChanged, "/a", 4),
        Seen(WatchEventType.NodeChildrenChanged, "/a", 6));

    [Fact]
    public void A_stream_that_yielded_nothing_need_not_be_armed_yet() => Check(false);

    [Fact]
    public void A_stream_that_must_be_up_to_date_is_armed() => CheckFails("never armed");

    [Fact]
    public void One_that_need_not_be_up_to_date_may_lack_what_came_last() => Check(false, All[..3]);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void A_silent_gap_is_found_wherever_it_is(int missing) =>
        CheckFails("silent gap", [.. All.Where((_, i) => i != missing)]);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void A_gap_that_it_told_of_is_none(int missing)
    {
        WatchEvent told = All[missing] with { Zxid = null, Coalesced = true };
        Check(true, [.. All.Select((seen, i) => i == missing ? told : seen)]);
    }

    [Fact]
    public void A_change_somewhere_below_stands_for_all_below_it() =>
        Check(true, Armed, new WatchEvent(WatchEventType.Changed, "/a", null) { Coalesced = true }, All[4]);

    [Fact]
    public void What_was_told_of_one_znode_excuses_no_gap_at_another() => CheckFails(
        "silent gap",
        Armed,
        All[1],
        new WatchEvent(WatchEventType.NodeDataChanged, "/a/b", null) { Coalesced = true },
        All[3],
        All[4]);

    // It was found by reading, while events went on: what was read may show more than the event that comes next.
    [Theory]
    [InlineData(6, true)]
    [InlineData(5, false)]
    public void Being_told_to_look_excuses_what_had_happened_by_then_and_nothing_later(long happened, bool isExcused)
    {
        ObservedStream stream = Begin(happened: happened);
        stream.Add(Armed);
        stream.Add(new WatchEvent(WatchEventType.Changed, "/a", null) { Coalesced = true });
        stream.Add(All[3]);

        if (isExcused)
            new StreamCompleteness(stream, Changes).Check(mustBeUpToDate: true);
        else
            Assert.Throws<CheckFailedException>(() => new StreamCompleteness(stream, Changes).Check(true));
    }

    [Fact]
    public void What_did_not_happen_is_found() =>
        CheckFails("did not happen", Armed, Seen(WatchEventType.NodeDeleted, "/a", 3));

    [Fact]
    public void An_event_of_another_time_is_found() =>
        CheckFails("did not happen", Armed, Seen(WatchEventType.NodeCreated, "/a/b", 4));

    [Fact]
    public void An_event_from_before_it_was_armed_is_found() =>
        CheckFails("did not happen", Armed, Seen(WatchEventType.NodeCreated, "/a", 1));

    [Fact]
    public void An_event_that_comes_twice_is_found() => CheckFails("yielded before", [.. All, All[4]]);

    [Fact]
    public void Events_out_of_order_are_found() =>
        CheckFails("gap", Armed, All[2], All[1], All[3], All[4]);

    [Fact]
    public void A_stream_that_does_not_begin_with_its_arming_is_found() => CheckFails("begins with", All[1..]);

    [Theory]
    [InlineData(3, true)]
    [InlineData(5, true)]
    [InlineData(2, false)]
    public void What_it_began_with_shows_what_happened_up_to_then(long mzxid, bool isShown)
    {
        ObservedStream stream = Begin(happened: 5);
        stream.Add(Armed);
        stream.Add(new WatchEvent(WatchEventType.Existing, "/a/b", null)
        {
            Stat = default(Stat) with { Mzxid = new Zxid(mzxid) },
        });
        stream.Add(new WatchEvent(WatchEventType.Existing, "/a", null)
        {
            Stat = default(Stat) with { Mzxid = new Zxid(4) },
        });
        stream.Add(new WatchEvent(WatchEventType.Synced, "/a", null));
        if (mzxid < 5)
            stream.Add(All[3]);
        stream.Add(All[4]);

        if (isShown)
            new StreamCompleteness(stream, Changes).Check(mustBeUpToDate: true);
        else
            Assert.Throws<CheckFailedException>(() => new StreamCompleteness(stream, Changes).Check(true));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_znode_may_be_created_again_while_the_listing_without_it_is_on_its_way(bool yieldsCreation)
    {
        Change[] changes =
        [
            new(new Zxid(3), WatchEventType.NodeDataChanged, "/a"),
            new(new Zxid(4), WatchEventType.NodeDeleted, "/a"),
            new(new Zxid(5), WatchEventType.NodeCreated, "/a"),
        ];
        ObservedStream stream = Begin(recursive: false, happened: 5);
        stream.Add(Armed);
        stream.Add(new WatchEvent(WatchEventType.Synced, "/a", new Zxid(4)));
        if (yieldsCreation)
            stream.Add(Seen(WatchEventType.NodeCreated, "/a", 5));

        Exception? gap = Record.Exception(() => new StreamCompleteness(stream, changes).Check(mustBeUpToDate: true));

        Assert.Equal(yieldsCreation ? null : typeof(CheckFailedException), gap?.GetType());
    }

    [Theory, InlineData(4, true), InlineData(5, false)]
    public void No_event_follows_that_is_as_old_as_synced(long synced, bool isRight)
    {
        Change[] changes = [new(new Zxid(5), WatchEventType.NodeCreated, "/a")];
        ObservedStream stream = Begin(recursive: false, happened: 5);
        stream.Add(Armed);
        stream.Add(new WatchEvent(WatchEventType.Synced, "/a", new Zxid(synced)));
        stream.Add(Seen(WatchEventType.NodeCreated, "/a", 5));

        Exception? fault = Record.Exception(() => new StreamCompleteness(stream, changes).Check(true));

        Assert.Equal(isRight ? null : typeof(CheckFailedException), fault?.GetType());
    }

    [Theory, InlineData(1, false), InlineData(2, true), InlineData(3, false)]
    public void A_transaction_that_sets_a_znode_twice_has_two_events(int yielded, bool isRight)
    {
        var set = new Change(new Zxid(3), WatchEventType.NodeDataChanged, "/a");
        ObservedStream stream = Begin();
        stream.Add(Armed);
        for (int i = 0; i < yielded; i++)
            stream.Add(Seen(WatchEventType.NodeDataChanged, "/a", 3));

        Exception? fault = Record.Exception(() => new StreamCompleteness(stream, [set, set]).Check(true));

        Assert.Equal(isRight ? null : typeof(CheckFailedException), fault?.GetType());
    }

    private static WatchEvent Seen(WatchEventType type, string path, long zxid) => new(type, path, new Zxid(zxid));

    // All of it had happened before the stream's reader took anything, or so much.
    private static ObservedStream Begin(bool recursive = true, long happened = 7) =>
        new("process", "/a", recursive, () => new Zxid(happened));

    private static void Check(bool upToDate, params WatchEvent[] seen) => Check(upToDate, recursive: true, seen);

    private static void Check(bool upToDate, bool recursive, params WatchEvent[] seen)
    {
        ObservedStream stream = Begin(recursive);
        foreach (WatchEvent change in seen)
            stream.Add(change);
        new StreamCompleteness(stream, Changes).Check(upToDate);
    }

    private static void CheckFails(string how, params WatchEvent[] seen) =>
        Assert.Contains(how, Assert.Throws<CheckFailedException>(() => Check(true, seen)).Message);
}
