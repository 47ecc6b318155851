using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Transports;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Ensemble;

/// <summary>What clients see of a log that has no room, refuses, loses or breaks off.</summary>
public class RefusingLogTests
{
    private readonly EnsembleUnderTest _ensemble;
    private readonly ClientUnderTest _client;

    public RefusingLogTests()
    {
        _ensemble = EnsembleUnderTest.Delayed(options => options.Limits.DataBytes = 100);
        _client = Connect();
    }

    private DelayedLog Log => _ensemble.Log;

    private CoordinationEnsemble Ensemble => _ensemble.Ensemble;

    [Fact]
    public void A_write_past_a_limit_is_answered_behind_the_writes_before_it()
    {
        _client.Send(Create("/a"));
        _client.Send(Create("/a") with { Data = new byte[101] });
        _client.Send(new ExistsRequest("/a"));
        _ensemble.Time.RunPosted();
        Assert.Empty(_client.Sink.Told);

        Commit();

        Assert.Equal(["1 Ok", "2 BadArguments", "3 Ok"], _client.Sink.Told);
    }

    [Fact]
    public void The_zxid_does_not_go_back_at_a_refused_write_of_a_third_party_client()
    {
        ClientUnderTest other = _ensemble.Connect(origin: new ConnectionOrigin { RemembersAnswers = false });
        Commit();
        other.Sink.Forget();
        other.Send(Create("/a"));
        other.Send(Create("/a") with { Data = new byte[101] });

        Commit();

        Assert.Equal(["1 Ok", "2 BadArguments"], other.Sink.Told);
        Assert.All(other.Sink.Answers, told => Assert.Equal(Ensemble.LastZxid, told.Answer.Zxid));
    }

    [Theory, InlineData("/b", "2 Ok"), InlineData("/no/b", "2 NoNode")]
    public void A_remembered_answer_keeps_its_zxid_behind_a_write_in_the_log(string path, string told)
    {
        _client.Send(Create("/a"));
        _client.Send(Create(path));
        Log.Refuse(Ensemble);
        Commit();
        Zxid done = _client.Sink.Answers.Last().Answer.Zxid;
        ClientUnderTest again = _ensemble.Reconnect(_client);
        Commit();
        again.Sink.Forget();

        again.Send(Create("/a"));
        again.Send(Create(path));
        Commit();

        Assert.Equal((told, done), (again.Sink.Told[^1], again.Sink.Answers.Last().Answer.Zxid));
    }

    [Fact]
    public void A_write_that_cannot_be_encoded_does_not_hold_up_the_next()
    {
        Log.Throws = true;
        Assert.Throws<InvalidOperationException>(() => _client.Send(Create("/a")));
        Log.Throws = false;
        int next = _client.Send(Create("/b"));

        Commit();

        Assert.Null(Ensemble.Failure);
        Assert.Equal([$"{next} Ok"], _client.Sink.Told);
    }

    [Fact]
    public void A_write_that_a_busy_log_has_no_room_for_did_not_happen_and_is_answered_in_its_turn()
    {
        _client.Send(Create("/a"));
        Log.IsBusy = true;
        _client.Send(Create("/b"));
        Log.IsBusy = false;
        _client.Send(Create("/c"));
        _ensemble.Time.RunPosted();
        Assert.Empty(_client.Sink.Told);

        Commit();

        Assert.Equal(["1 Ok", "2 ThrottledOp", "3 Ok"], _client.Sink.Told);
        Assert.Equal(ErrorCode.NoNode, _client.TryExecute<ExistsRequest, ExistsResponse>(new("/b"))?.Code);
    }

    [Fact]
    public void A_write_that_the_log_refuses_later_did_not_happen()
    {
        _client.Send(Create("/a"));
        _client.Send(new ExistsRequest("/a"));
        _client.Send(Create("/b"));

        Log.Refuse(Ensemble);
        Assert.Equal(["1 ThrottledOp", "2 NoNode"], _client.Sink.Told);

        Commit();
        Assert.Equal("3 Ok", _client.Sink.Told[^1]);
    }

    [Fact]
    public void A_refused_write_that_is_sent_again_behind_a_later_one_is_refused_again()
    {
        _client.Send(Create("/a"));
        _client.Send(Create("/b"));
        Log.Refuse(Ensemble);
        Commit();

        // The connection broke before the answers came: the client sends both again.
        ClientUnderTest again = _ensemble.Reconnect(_client);
        Commit();
        again.Sink.Forget();
        again.Send(Create("/a"));
        again.Send(Create("/b"));
        Commit();

        Assert.Equal(["1 ThrottledOp", "2 Ok"], again.Sink.Told);
        Assert.Equal(ErrorCode.NoNode, again.TryExecute<ExistsRequest, ExistsResponse>(new("/a"))?.Code);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void A_write_that_the_log_has_lost_is_unknown_and_done_once_when_it_is_sent_again(bool isCommitted)
    {
        _client.Send(Create("/a"));
        _client.Send(Create("/b"));

        Log.Lose(Ensemble);
        Assert.Equal(["Disconnected"], _client.Sink.Told);

        if (isCommitted)
            Commit();
        else
            Log.Lose();
        ClientUnderTest again = _ensemble.Reconnect(_client);
        Commit();
        again.Sink.Forget();
        again.Send(Create("/a"));
        again.Send(Create("/b"));
        Commit();
        Assert.Equal(["1 Ok", "2 Ok"], again.Sink.Told);
    }

    [Fact]
    public void A_write_that_was_done_is_not_refused_when_it_is_sent_again()
    {
        _client.Send(Create("/a"));
        Commit();
        ClientUnderTest again = _ensemble.Reconnect(_client);
        Commit();
        again.Sink.Forget();

        Log.IsBusy = true;
        again.Send(Create("/a"));
        again.Send(Create("/b"));
        _ensemble.Time.RunPosted();

        Assert.Equal(["1 Ok", "2 ThrottledOp"], again.Sink.Told);
    }

    [Fact]
    public void A_refused_sync_is_answered_and_what_waited_for_it_goes_on()
    {
        _client.Send(new SyncRequest("/"));
        _client.Send(new ExistsRequest("/"));

        Log.RefuseSync(Ensemble);

        Assert.Equal(["1 ThrottledOp", "2 Ok"], _client.Sink.Told);
    }

    [Fact]
    public void A_busy_log_turns_away_who_asks_for_a_session()
    {
        Log.IsBusy = true;
        Assert.Equal(["Unreachable"], _ensemble.Connect().Sink.Told);

        Log.IsBusy = false;
        ClientUnderTest refused = _ensemble.Connect();
        Log.Refuse(Ensemble);
        Assert.Equal(["Unreachable"], refused.Sink.Told);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void A_session_whose_end_finds_no_room_ends_as_soon_as_there_is_some(bool isBusy)
    {
        Log.IsBusy = isBusy;
        _client.Send(new CloseSessionRequest());
        if (!isBusy)
            Log.Refuse(Ensemble);
        _ensemble.Time.RunPosted();
        Assert.Equal(["Disconnected"], _client.Sink.Told);

        _ensemble.Pass(500);
        Log.IsBusy = false;
        _ensemble.Pass(200);
        Commit();

        Assert.Equal(0, Ensemble.SessionCount);
    }

    [Fact]
    public void An_expiry_that_finds_no_room_is_proposed_again_at_once()
    {
        Log.IsBusy = true;
        _ensemble.Pass(10_200);
        Assert.Equal(0, Log.ProposedCount);
        Log.IsBusy = false;
        _ensemble.Pass(200);
        Assert.Equal(1, Log.ProposedCount);

        Log.Refuse(Ensemble);
        _ensemble.Pass(200);
        Commit();

        Assert.Equal(0, Ensemble.SessionCount);
    }

    [Fact]
    public void A_refused_expiry_spares_a_session_that_was_taken_up_again()
    {
        _ensemble.Pass(10_200);
        ClientUnderTest again = _ensemble.Reconnect(_client);
        Log.CommitLast(Ensemble);
        Log.Refuse(Ensemble);
        _ensemble.Pass(5_000);

        Commit();

        Assert.Equal(["connected"], again.Sink.Told);
        Assert.Equal(1, Ensemble.SessionCount);
    }

    [Fact]
    public void Nothing_proves_a_session_whose_expiry_is_in_the_log()
    {
        _ensemble.Pass(10_200);
        Assert.Equal(1, Log.ProposedCount);

        Assert.Equal(["Disconnected"], _client.Sink.Told);
        Assert.False(_client.Connection.TryProveAlive());
        Assert.Null(_client.TryExecute<ExistsRequest, ExistsResponse>(new("/")));
        _client.Send(new PingRequest());
        _ensemble.Time.RunPosted();
        Assert.Equal(["Disconnected"], _client.Sink.Told);
    }

    [Fact]
    public void What_comes_behind_the_end_of_a_session_is_not_carried_out()
    {
        _client.Send(Create("/a"));
        _client.Send(new CloseSessionRequest());
        _client.Send(new ExistsRequest("/a"));
        _client.Send(Create("/b"));

        Commit();
        Commit();

        Assert.Equal(["1 Ok", "2 Ok", "SessionClosed"], _client.Sink.Told);
        Assert.Equal(ErrorCode.NoNode, Connect().TryExecute<ExistsRequest, ExistsResponse>(new("/b"))?.Code);
    }

    [Fact]
    public void Every_write_is_answered_under_its_own_number_also_where_answers_are_not_remembered()
    {
        ClientUnderTest plain = _ensemble.Connect(origin: new ConnectionOrigin { RemembersAnswers = false });
        Commit();
        plain.Sink.Forget();

        plain.Send(Create("/a"));
        plain.Send(Create("/a"));
        Commit();

        Assert.Equal(["1 Ok", "2 NodeExists"], plain.Sink.Told);
    }

    [Fact]
    public void Syncs_that_came_while_one_was_at_work_share_the_next_round()
    {
        for (int i = 0; i < 100; i++)
        {
            _client.Send(new SyncRequest("/"));
            _client.Send(new ExistsRequest("/"));
        }

        Assert.Equal(1, Log.SyncCount);
        Log.CompleteSync(Ensemble);
        Assert.Equal(["1 Ok", "2 Ok"], _client.Sink.Told);

        Assert.Equal(1, Log.SyncCount);
        Log.CompleteSync(Ensemble);
        Assert.Equal(Enumerable.Range(1, 200).Select(xid => $"{xid} Ok"), _client.Sink.Told);
        Assert.Equal(0, Log.SyncCount);

        _client.Send(new SyncRequest("/"));
        Assert.Equal(1, Log.SyncCount); // What is asked from now on needs a round of its own.
    }

    [Fact]
    public void A_sync_that_was_refused_for_its_path_spares_no_later_one_its_round()
    {
        _client.Send(new SyncRequest(ZPath.SequentialPrefix("/a/")));
        _client.Send(new SyncRequest("/"));
        Log.CompleteSync(Ensemble);
        Assert.Equal(["1 BadArguments", "2 Ok"], _client.Sink.Told);

        _client.Send(new SyncRequest("/"));

        Assert.Equal(1, Log.SyncCount);
    }

    [Fact]
    public void Large_writes_wait_until_the_log_has_committed_others()
    {
        var large = new SetDataRequest("/a", new byte[1_000_000], -1);
        var ensemble = EnsembleUnderTest.Delayed();
        ClientUnderTest client = ensemble.Connect();
        ensemble.Log.Commit(ensemble.Ensemble);

        for (int i = 0; i < 300; i++)
            client.Send(large);
        Assert.Equal(269, ensemble.Log.ProposedCount); // 256 MiB, and the one that goes past it.

        ensemble.Log.Commit(ensemble.Ensemble);
        Assert.Equal(300 - 269, ensemble.Log.ProposedCount);
        ensemble.Log.Commit(ensemble.Ensemble);
        Assert.Equal(300, client.Sink.Answers.Count);
    }

    [Fact]
    public void A_log_that_keeps_no_order_stops_the_ensemble_which_says_so()
    {
        var logger = new RecordingLogger();
        var ensemble = EnsembleUnderTest.Delayed(options => options.LoggerFactory = logger);
        ClientUnderTest client = ensemble.Connect();
        ensemble.Log.Commit(ensemble.Ensemble);
        client.Send(Create("/a"));
        client.Send(Create("/b"));

        Assert.Throws<InvalidOperationException>(() => ensemble.Log.CommitLastFirst(ensemble.Ensemble));
        ensemble.Time.RunPosted();

        Assert.NotNull(ensemble.Ensemble.Failure);
        Assert.Equal(["connected", "Disconnected"], client.Sink.Told);
        Assert.Equal(["Unreachable"], ensemble.Accept().Sink.Told);
        Assert.Throws<InvalidOperationException>(() => ensemble.Ensemble.Apply([default]));
        Assert.Single(logger.Lines, line => line is { Level: LogLevel.Critical, Id: EventIds.EnsembleFailed });
    }

    private static CreateRequest Create(string path) => new(path, default, Acl.Open, CreateMode.Persistent);

    private ClientUnderTest Connect()
    {
        ClientUnderTest client = _ensemble.Connect();
        Commit();
        client.Sink.Forget();
        return client;
    }

    private void Commit() => Log.Commit(Ensemble);
}
