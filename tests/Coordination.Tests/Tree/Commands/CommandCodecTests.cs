using Coordination.Internal;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Coordination.Tree.Security;
using Coordination.Tree.Snapshots;

namespace Coordination.Tests.Tree.Commands;

public sealed class CommandCodecTests
{
    private static readonly Identities Somebody = Identities.From(new UInt128(1, 2)).With(new AuthId("digest", "a:b"));

    private readonly RecordWriter _writer = new();

    /// <summary>Every replica decodes them for each write of the connection.</summary>
    [Fact]
    public void Many_identities_are_not_copied_for_each_of_them()
    {
        Identities caller = Enumerable.Range(0, 1_000).Aggregate(Somebody, (all, i) => all.With(new("sasl", $"{i}")));
        var command = new Command(default, 0, default, 0, 0, 0, caller, new DeleteRequest("/a", -1));
        Command read = default;

        long allocated = Allocations.Once(() => read = PutThrough(command));

        Assert.InRange(allocated, 0, 1_000_000);
        Assert.Equal(caller.Ids, read.Caller.Ids);
    }

    [Fact]
    public void A_tree_of_commands_that_were_written_and_read_is_the_same_tree() => Cases.ForAll(100, (int seed) =>
    {
        var (tree, twin) = (new ZnodeTree(), new ZnodeTree());
        var commands = new RandomCommands(seed);
        commands.Run(tree, 100); // Only these open the sessions of later commands.
        new RandomCommands(seed).Run(twin, 100);
        for (int i = 0; i < 200; i++)
        {
            Command command = commands.Next(tree);
            Answer<Response> answer = tree.Apply(command, []);
            Answer<Response> again = twin.Apply(PutThrough(command), []);

            Assert.Equal((answer.Zxid, answer.Code), (again.Zxid, again.Code));
            Assert.Equal(tree.Digest, twin.Digest);
        }
    });

    [Theory, InlineData("sasl"), InlineData("auth")]
    public void Half_of_a_surrogate_pair_in_an_ACL_gets_the_same_answer_after_the_log(string scheme)
    {
        Acl[] acl = [new Acl(Permissions.All, new AuthId(scheme, "a\ud800"))];
        var command = new Command(new Zxid(1), 0, default, 0, 0, 0, Somebody, new SetAclRequest("/", acl, -1));

        ErrorCode expected = scheme == "auth" ? ErrorCode.Ok : ErrorCode.InvalidAcl;
        Assert.Equal(expected, new ZnodeTree().Apply(command, []).Code);
        Assert.Equal(expected, new ZnodeTree().Apply(PutThrough(command), []).Code);
    }

    // What random commands leave out.
    public static TheoryData<IRequest> Rare =>
    [
        new CreateSessionRequest(new SessionPassword(new byte[16]), 4_000, 3, RemembersAnswers: true),
        new AttachSessionRequest(new SessionId(7), new SessionPassword(new byte[16]), 3),
        new ExpireSessionRequest(new SessionId(-7), int.MinValue),
        new DeleteIfStillEmptyRequest("/a", -1),
        new DeleteIfExpiredRequest("/a", new Zxid(long.MaxValue)),
        new EnforceQuotaRequest(true),
        new CloseSessionRequest(),
        new SetDataRequest("/a", NoData.Value, int.MaxValue),
        new CreateRequest(ZPath.SequentialPrefix("/a/"), default, Acl.Open, CreateMode.PersistentSequential),
        new CreateRequest("/a", default, Acl.Open, CreateMode.PersistentWithTtl, 0xff_ffff_ffff, WithStat: false),
    ];

    [Theory, MemberData(nameof(Rare))]
    public void Every_request_comes_back_as_it_was(IRequest request)
    {
        var command = new Command(
            default, long.MaxValue, new SessionId(-1), int.MaxValue, int.MinValue, -1, Somebody, request);

        Command read = PutThrough(command);

        Assert.Equal(command with { Caller = read.Caller, Body = read.Body }, read);
        Assert.Equal(Somebody.Ids, read.Caller.Ids);
        Assert.Equal(Somebody.Address, read.Caller.Address);
        Assert.Equal(Write(command), Write(read));
        Assert.Equal(NoData.Is(DataOf(request)), NoData.Is(DataOf(read.Body)));
    }

    [Fact]
    public void The_open_acl_costs_no_memory_when_it_is_read() =>
        Assert.InRange(BytesToRead(Acl.Open), 1, BytesToRead(Acl.ReadOnly) - 100);

    [Fact]
    public void What_changes_nothing_takes_its_place_and_answers_the_same()
    {
        var nested = new MultiRequest([new CheckVersionRequest("/", -1), new MultiRequest([]), new PingRequest()]);
        var command = new Command(new Zxid(1), 0, SessionId.None, 0, 0, 0, Identities.Anonymous, nested);

        Answer<Response> answer = new ZnodeTree().Apply(command, []);
        Answer<Response> again = new ZnodeTree().Apply(PutThrough(command), []);

        Assert.Equal(ErrorCode.BadArguments, answer.Code);
        Assert.Equal(
            ((MultiResponse)answer.Body!).Results, ((MultiResponse)again.Body!).Results); // Not null: as above.
    }

    [Fact]
    public void A_record_that_is_cut_short_or_changed_is_refused_or_read_and_never_throws()
    {
        var commands = new RandomCommands(5);
        var tree = new ZnodeTree();
        for (int i = 0; i < 100; i++)
        {
            Command command = commands.Next(tree);
            tree.Apply(command, []);
            byte[] record = Write(command);
            for (int at = 0; at < record.Length; at++)
            {
                Assert.False(CommandCodec.TryRead(record.AsMemory(0, at), out _, out string? fault));
                Assert.NotNull(fault);
                record[at] ^= 0xa5;
                CommandCodec.TryRead(record, out _, out _);
                record[at] ^= 0xa5;
            }
        }
    }

    [Fact]
    public void A_remembered_caller_is_never_given_to_another_one() => Cases.ForAll(200, (byte[] steps) =>
    {
        Identities ann = Identities.From(1).With(new AuthId("digest", "ann"));
        Identities[] all =
        [
            Identities.Anonymous, Identities.From(1), Identities.From(2), ann, ann.With(new AuthId("digest", "bob")),
            Identities.From(1).With(new AuthId("digest", "anna")), ann.With(new AuthId("x509", new string('x', 300))),
        ];
        var callers = new CallerCodec();
        foreach (Identities caller in steps.Select(step => all[step % all.Length]))
        {
            byte[] record = Write(new Command(default, 0, SessionId.None, 0, 0, 0, caller, new DeleteRequest("/a", 1)));

            Assert.True(CommandCodec.TryRead(record, out Command read, out _, callers));
            Assert.Equal((caller.HasAddress, caller.Address), (read.Caller.HasAddress, read.Caller.Address));
            Assert.Equal(caller.Ids, read.Caller.Ids);
        }
    });

    private static ReadOnlyMemory<byte> DataOf(IRequest request) => request switch
    {
        SetDataRequest set => set.Data,
        CreateRequest create => create.Data,
        _ => default,
    };

    private long BytesToRead(IReadOnlyList<Acl> acl)
    {
        var create = new CreateRequest("/a", default, acl, CreateMode.Persistent);
        byte[] record = Write(new Command(new Zxid(1), 0, SessionId.None, 0, 0, 0, Identities.Anonymous, create));
        return Allocations.Of(() => Assert.True(CommandCodec.TryRead(record, out _, out _)));
    }

    private Command PutThrough(in Command command)
    {
        Assert.True(CommandCodec.TryRead(Write(command), out Command read, out string? fault), fault);
        return read with { Zxid = command.Zxid };
    }

    private byte[] Write(in Command command)
    {
        CommandCodec.Write(_writer, command);
        return _writer.Take(_writer.Length).ToArray();
    }
}
