using System.Buffers;
using System.Text;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Coordination.Tree.Security;
using Coordination.Tree.Snapshots;
using Coordination.Tree.Znodes;

namespace Coordination.Tests.Tree.Commands;

/// <summary>A reused set leaves the same state as the request from which it comes.</summary>
public sealed class ReusedSetTests
{
    private readonly ReusedSet _set = new() { IsReplayed = true };

    [Fact]
    public void The_snapshots_are_the_same_with_all_kept_answers() => Cases.ForAll(100, (int seed) =>
    {
        var (tree, twin, set) = (new ZnodeTree(), new ZnodeTree(), new ReusedSet { IsReplayed = seed % 2 == 0 });
        var commands = new RandomCommands(seed);
        commands.Run(tree, 200); // Only these open the sessions of later commands.
        new RandomCommands(seed).Run(twin, 200);
        for (int i = 0; i < 200; i++)
        {
            Command command = commands.Next(tree);
            Assert.True(CommandCodec.TryRead(Write(command), out Command read, out _, set: set));

            List<Change> changes = [], changesAgain = [];
            Answer<Response> answer = tree.Apply(command, changes);
            Answer<Response> again = twin.Apply(read with { Zxid = command.Zxid }, changesAgain);

            bool isPlainSet = command.Body is SetDataRequest request && Ascii.IsValid(request.Path.Value);
            Assert.Equal(isPlainSet, read.Body == set);
            Assert.Equal((answer.Zxid, answer.Code), (again.Zxid, again.Code));
            Assert.Equal(SnapshotOf(tree), SnapshotOf(twin));
            Assert.Equal(Write(command), Write(read));
            if (!isPlainSet || set.IsReplayed)
                continue;

            // A set that repeats an xid gets the kept answer of another write. The snapshots have compared that one.
            Assert.Equal((answer.Zxid, answer.Code), (again.Zxid, again.Code));
            Assert.Equal(answer.Body as SetDataResponse, again.Body as SetDataResponse);
            Assert.Equal(changes.Select(Describe), changesAgain.Select(Describe));
        }
    });

    [Fact]
    public void A_retry_after_the_start_gets_the_answer()
    {
        var tree = new ZnodeTree();
        var open = new CreateSessionRequest(new SessionPassword(new byte[16]), 4_000, 1, RemembersAnswers: true);
        Response? opened = tree.Apply(CommandOf(open) with { Zxid = new Zxid(1) }, []).Body;
        SessionId session = Assert.IsType<CreateSessionResponse>(opened).Session;
        var request = new SetDataRequest("/", new byte[3], Version: 0);
        Command set = CommandOf(request) with { Session = session, Attach = 1, Xid = 1 };
        Assert.True(CommandCodec.TryRead(Write(set), out Command read, out _, set: _set));
        tree.Apply(read with { Zxid = new Zxid(2) }, []);

        Answer<Response> retry = tree.Apply(set with { Zxid = new Zxid(3) }, []);

        Stat stat = Assert.IsType<SetDataResponse>(retry.Body).Stat;
        Assert.Equal((new Zxid(2), 1, 3), (retry.Zxid, stat.Version, stat.DataLength));
    }

    [Theory]
    [InlineData("/", 0, true)]
    [InlineData("/a/b", 0, true)]
    [InlineData("/", 126, true)]
    [InlineData("/", 127, false)]
    [InlineData("/ä", 0, false)]
    [InlineData("/a/", 0, false)]
    public void Only_a_short_valid_path_in_ASCII_uses_the_object(string start, int letters, bool isUsed)
    {
        string path = start + new string('a', letters);
        var request = new SetDataRequest(ZPath.SequentialPrefix(path), NoData.Value, Version: 7);

        Assert.True(CommandCodec.TryRead(Write(CommandOf(request)), out Command read, out _, set: _set));

        Assert.Equal(isUsed, read.Body == _set);
        (string, bool, int) found = read.Body is SetDataRequest own
            ? (own.Path.Value, NoData.Is(own.Data), own.Version)
            : (_set.Path.ToString(), NoData.Is(_set.Data), _set.Version);
        Assert.Equal((path, true, 7), found);
    }

    [Fact]
    public void A_changed_or_cut_record_has_the_same_fault()
    {
        byte[] whole = Write(CommandOf(new SetDataRequest("/app/config", new byte[] { 1, 2, 3 }, Version: -1)));
        for (int at = 0; at < whole.Length; at++)
        {
            Compare(whole[..at]);
            for (int value = 0; value <= byte.MaxValue; value++)
                Compare([.. whole[..at], (byte)value, .. whole[(at + 1)..]]);
        }

        void Compare(byte[] record)
        {
            CommandCodec.TryRead(record, out _, out string? expected);
            CommandCodec.TryRead(record, out _, out string? fault, set: _set);
            Assert.Equal(expected, fault);
        }
    }

    [Fact]
    public void A_replayed_one_allocates_nothing_and_reports_no_change()
    {
        var (tree, callers, changes) = (new ZnodeTree(), new CallerCodec(), new List<Change>());
        var create = new CreateRequest("/config", new byte[100], Acl.Open, CreateMode.Persistent);
        tree.Apply(CommandOf(create) with { Zxid = new Zxid(1) }, []);
        byte[] record = Write(CommandOf(new SetDataRequest("/config", new byte[100], Version: -1)));
        Replay();
        Replay();

        Assert.Equal(0, Allocations.Once(Replay));
        Assert.Empty(changes);

        void Replay()
        {
            CommandCodec.TryRead(record, out Command read, out _, callers, _set);
            if (tree.Apply(read with { Zxid = new Zxid(tree.LastZxid.Value + 1) }, changes).Code != ErrorCode.Ok)
                Assert.Fail("The set was refused.");
        }
    }

    [Fact]
    public void It_reports_its_path_in_a_tree_that_is_too_large_for_the_cache()
    {
        var (tree, set, changes) = (new ZnodeTree(), new ReusedSet { Version = -1 }, new List<Change>());
        string[] paths = [.. Enumerable.Range(0, 4 * LookAhead.FewestSlots).Select(number => $"/{number}")];
        foreach (string path in paths)
            Apply(new CreateRequest(path, default, Acl.Open, CreateMode.Persistent));
        changes.Clear();

        foreach (string path in paths)
        {
            Assert.True(set.TrySetPath(Encoding.ASCII.GetBytes(path)));
            Apply(set);
        }

        Assert.Equal(paths, changes.Select(change => change.Path.Value));

        void Apply(IRequest request) =>
            tree.Apply(CommandOf(request) with { Zxid = new Zxid(tree.LastZxid.Value + 1) }, changes);
    }

    private static string Describe(Change change) =>
        $"{change.Zxid} {change.Type} {change.Path} {string.Join(',', change.Acl ?? [])}";

    private static Command CommandOf(IRequest request) =>
        new(default, 0, SessionId.None, 0, 0, 0, Identities.Anonymous, request);

    private static byte[] Write(in Command command)
    {
        var writer = new RecordWriter();
        CommandCodec.Write(writer, command);
        return writer.Take(writer.Length).ToArray();
    }

    private static byte[] SnapshotOf(ZnodeTree tree)
    {
        var (writer, sink) = (new SnapshotWriter(tree.Capture()), new ArrayBufferWriter<byte>());
        while (writer.TryWriteChunk(sink))
        {
            // A small tree has one chunk.
        }

        return sink.WrittenSpan.ToArray();
    }
}
