using Coordination.Apache;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Client.Apache;

/// <summary>
/// A session of 10 s on an Apache ZooKeeper ensemble: its heartbeats go to the leader, and committed writes prove it
/// while it holds what others may get.
/// </summary>
public sealed class ForeignSessionTests
{
    private readonly HashSet<(ScriptedConnection, int)> _answered = [];
    private ScriptedClient _scripted = new(static options => options.SessionTimeout = TimeSpan.FromSeconds(10));

    public ForeignSessionTests()
    {
        _scripted.Server.Accept(timeoutMs: 10_000, remembersAnswers: false);
        _scripted.Clock.RunPosted();
    }

    private CoordinationClient Client => _scripted.Client;

    private int Checks => _scripted.Server.SentOf<MultiRequest>().Count();

    [Fact]
    public void A_client_that_holds_nothing_writes_nothing()
    {
        Pass(seconds: 60);

        Assert.True(Client.Session.IsValid);
        Assert.Equal(0, Checks);
        Assert.InRange(_scripted.Server.SentOf<SyncRequest>().Count(), 59, 60);
    }

    [Fact]
    public void An_ephemeral_znode_is_checked_every_fifth_of_the_time_out_until_it_is_deleted()
    {
        _ = Client.CreateAsync("/mine", mode: CreateMode.Ephemeral).AsTask();
        Pass(seconds: 60);
        int checks = Checks;
        _ = Client.DeleteAsync("/mine").AsTask();
        Pass(seconds: 60);

        var expected = new CheckVersionRequest("/mine", -1);
        Assert.InRange(checks, 28, 30);
        Assert.Equal(checks, Checks);
        Assert.All(_scripted.Server.SentOf<MultiRequest>(), sent =>
            Assert.Equal(expected, Assert.Single(((MultiRequest)sent.Body).Operations)));
        Assert.True(Client.Session.IsValid);
    }

    [Fact]
    public void A_znode_that_somebody_else_has_deleted_is_checked_no_more()
    {
        _ = Client.CreateAsync("/mine", mode: CreateMode.Ephemeral).AsTask();
        Pass(seconds: 10, check: ErrorCode.NoNode);
        int checks = Checks;
        Pass(seconds: 10);

        Assert.Equal((1, 1), (checks, Checks));
        Assert.True(Client.Session.IsValid);
    }

    [Theory, InlineData(SessionProver.MostHeld, "/0"), InlineData(SessionProver.MostHeld + 1, "/")]
    public void The_root_stands_for_more_znodes_than_are_remembered(int znodes, string path)
    {
        for (int i = 0; i < znodes; i++)
            _ = Client.CreateAsync($"/{i}", mode: CreateMode.Ephemeral).AsTask();
        Pass(seconds: 12);

        var check = (MultiRequest)_scripted.Server.SentOf<MultiRequest>().Last().Body;
        Assert.Equal([new CheckVersionRequest(path, -1)], check.Operations);
        Assert.True(Client.Session.IsValid);
    }

    [Fact]
    public void What_others_may_get_is_given_up_when_nothing_is_committed_whatever_else_is_answered()
    {
        _ = Client.CreateAsync("/mine", mode: CreateMode.Ephemeral).AsTask();
        ICoordinationSession session = Client.Session;
        Pass(seconds: 8, check: null);
        bool before = session.IsValid;
        Pass(seconds: 1, check: null);

        Assert.True(before);
        Assert.False(session.IsValid);
        Assert.True(session.Lost.IsCancellationRequested);
    }

    [Fact]
    public void A_place_in_line_is_proven_by_a_committed_write_before_it_is_taken_for_a_lease()
    {
        var forPlace = new CreateOptions { IsForPlace = true };
        _ = Client.CreateAsync("/line", mode: CreateMode.Ephemeral, options: forPlace).AsTask();
        Pass(seconds: 30);
        int checksWhileWaiting = Checks;
        var session = (IHoldingSession)Client.Session;

        bool isProven = session.TryHold("/line");
        _ = Client.Transaction().Check("/line").CommitAsync().AsTask();
        Pass(seconds: 1);

        Assert.Equal(0, checksWhileWaiting);
        Assert.False(isProven);
        Assert.True(session.TryHold("/line"));
    }

    [Fact]
    public void A_session_is_believed_by_the_time_out_of_the_server_that_took_it_up_again()
    {
        Pass(seconds: 1);
        long before = Client.Session.ValidUntil;
        _scripted.Reconnect();
        long askedAt = _scripted.Clock.GetTimestamp();

        _scripted.Server.Accept(timeoutMs: 4_000, remembersAnswers: false);

        TimeSpan valid = _scripted.Clock.GetElapsedTime(askedAt, Client.Session.ValidUntil);
        Assert.True(Client.Session.ValidUntil < before);
        Assert.InRange(valid, TimeSpan.FromSeconds(3.5), TimeSpan.FromSeconds(3.6));
        _scripted.Clock.PassMs(4_000);
        Assert.True(Client.State == ConnectionState.Lost);
    }

    [Fact]
    public void A_longer_time_out_than_the_first_is_not_believed()
    {
        _scripted.Reconnect();
        long askedAt = _scripted.Clock.GetTimestamp();

        _scripted.Server.Accept(timeoutMs: 40_000, remembersAnswers: false);

        Assert.InRange(_scripted.Clock.GetElapsedTime(askedAt, Client.Session.ValidUntil).TotalSeconds, 8.9, 9);
    }

    [Theory]
    [InlineData(CreateMode.Ephemeral, false, false)]
    [InlineData(CreateMode.Ephemeral, true, false)]
    [InlineData(CreateMode.EphemeralSequential, false, false)]
    [InlineData(CreateMode.Persistent, false, true)]
    public void A_znode_whose_answer_was_lost_is_given_up_too(CreateMode mode, bool isInTransaction, bool stays)
    {
        Pass(seconds: 30);
        ICoordinationSession session = Client.Session;
        _ = isInTransaction
            ? (Task)Client.Transaction().Create("/mine", default, mode).CommitAsync().AsTask()
            : Client.CreateAsync("/mine", mode: mode).AsTask();

        Reconnect();
        Pass(seconds: 9, check: null);

        Assert.Equal(stays, session.IsValid);
    }

    [Theory, InlineData(ErrorCode.Ok, 28, 31), InlineData(ErrorCode.NoNode, 1, 1)]
    public void A_znode_whose_answer_was_lost_is_checked_if_it_exists(ErrorCode check, int least, int most)
    {
        Pass(seconds: 30);
        ICoordinationSession session = Client.Session;
        _ = Client.CreateAsync("/mine", mode: CreateMode.Ephemeral).AsTask();

        Reconnect();
        Pass(seconds: 60, check);

        Assert.InRange(Checks, least, most);
        Assert.True(session.IsValid);
    }

    [Fact]
    public void A_lost_answer_leaves_as_much_time_to_reconnect_as_there_was()
    {
        Pass(seconds: 20);
        _ = Client.CreateAsync("/other").AsTask();
        Pass(seconds: 2);
        long before = Client.Session.ValidUntil;
        _ = Client.CreateAsync("/mine", mode: CreateMode.Ephemeral).AsTask();

        _scripted.Server.Close();

        Assert.Equal(before, Client.Session.ValidUntil);
    }

    [Theory, InlineData(ErrorCode.Ok, true), InlineData(null, false)]
    public void A_session_of_another_client_is_proven_by_commits(ErrorCode? check, bool stays)
    {
        Inherit();
        Pass(seconds: 0, check: null);
        Assert.False(Client.Session.IsValid); // A deposed leader answers a handshake and a sync too.
        Pass(seconds: 0);
        ICoordinationSession session = Client.Session;
        Assert.True(session.IsValid);

        Pass(seconds: 9, check);

        Assert.Equal(stays, session.IsValid);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void A_lease_that_stays_after_a_lapse_is_checked_again(bool isKept)
    {
        _ = Client.CreateAsync("/mine", mode: CreateMode.Ephemeral).AsTask();
        if (isKept)
            ((IHoldingSession)Client.Session).Keep("/mine");
        Pass(seconds: 9, check: null);

        _scripted.Server.Accept(timeoutMs: 10_000, remembersAnswers: false);
        Pass(seconds: 1, check: null);
        Assert.Equal(!isKept, Client.Session.IsValid);
        Pass(seconds: 10);

        Assert.True(Client.Session.IsValid);
        Assert.InRange(Checks, isKept ? 2 : 0, isKept ? 10 : 0);
    }

    [Fact]
    public void A_single_write_without_permission_proves_nothing()
    {
        _ = Client.CreateAsync("/mine", mode: CreateMode.Ephemeral).AsTask();
        ICoordinationSession session = Client.Session;

        for (int second = 0; second < 9; second++)
        {
            _ = Client.SetAsync("/forbidden", new byte[1]).AsTask();
            Pass(seconds: 1, check: null);
        }

        Assert.False(session.IsValid);
    }

    [Theory, InlineData(ErrorCode.SessionMoved), InlineData(ErrorCode.SystemError)]
    public void A_check_that_was_not_committed_brings_no_inherited_session_into_force(ErrorCode check)
    {
        Inherit();

        Pass(seconds: 0, check);

        Assert.False(Client.Session.IsValid);
    }

    [Fact]
    public void An_inherited_session_that_is_lost_right_after_its_check_is_not_asked_for_again()
    {
        Inherit();
        Pass(seconds: 0);
        Assert.True(Client.Session.IsValid);

        _scripted.Clock.PassMs(20_000);

        Assert.Equal(SessionId.None, _scripted.Server.Asked?.Session);
    }

    private void Inherit()
    {
        _scripted = new ScriptedClient(static options =>
        {
            options.SessionTimeout = TimeSpan.FromSeconds(10);
            options.Resume = new SessionTicket(new SessionId(1), default);
        });
        _scripted.Server.Accept(timeoutMs: 10_000, remembersAnswers: false);
    }

    private void Reconnect()
    {
        _scripted.Reconnect().Accept(timeoutMs: 10_000, remembersAnswers: false);
        _scripted.Clock.RunPosted();
    }

    /// <summary>Lets time pass on a server that answers at once, and forbids every set.</summary>
    /// <param name="seconds">How much.</param>
    /// <param name="check">How it answers a transaction; null for not at all.</param>
    private void Pass(int seconds, ErrorCode? check = ErrorCode.Ok)
    {
        for (int i = 0; i < 10 * seconds; i++)
        {
            AnswerAll(check);
            _scripted.Clock.PassMs(100);
        }

        AnswerAll(check);
        _scripted.Clock.RunPosted();
    }

    private void AnswerAll(ErrorCode? check)
    {
        ScriptedConnection server = _scripted.Server;
        for (int i = 0; i < server.Sent.Count; i++)
        {
            SentRequest sent = server.Sent[i];
            bool isCheck = sent.Body is MultiRequest;
            if ((isCheck && check is null) || !_answered.Add((server, sent.Xid)))
                continue;
            ErrorCode code = sent.Body is SetDataRequest ? ErrorCode.NoAuth : ErrorCode.Ok;
            server.Answer(sent.Xid, 1, BodyFor(sent.Body), isCheck ? check!.Value : code); // Not null: above.
        }
    }

    private static Response BodyFor(IRequest request) => request switch
    {
        CreateRequest create => new CreateResponse(create.Path, default),
        GetEphemeralsRequest => new GetEphemeralsResponse([]),
        MultiRequest multi => new MultiResponse(
            [.. multi.Operations.Select(static one => new OperationResult(one.OpCode, ErrorCode.Ok, null))]),
        _ => EmptyResponse.Instance,
    };
}
