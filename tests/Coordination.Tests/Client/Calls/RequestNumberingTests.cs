using Coordination.Calls;
using Coordination.Requests;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;

namespace Coordination.Tests.Client.Calls;

/// <summary>Numbers of requests, where they go round and where the ensemble loses sight of them.</summary>
public sealed class RequestNumberingTests
{
    [Fact]
    public void Every_session_counts_anew_above_what_it_has_used()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        for (int i = 0; i < 5; i++)
            _ = scripted.Client.SetAsync("/a", default);

        ScriptedConnection first = scripted.Server;
        first.Close();
        scripted.Clock.PassMs(9_000);
        while (scripted.Server == first)
            scripted.Clock.PassMs(100);
        scripted.Server.RefuseSession();
        scripted.Accept(session: 2);
        _ = scripted.Client.SetAsync("/a", default);

        Assert.Equal(new RequestHeader(1, 0), scripted.Server.SentOf<SetDataRequest>().Single().Header);
    }

    /// <summary>On a plain connection the numbers may come round to just behind the last that the tree knows.</summary>
    [Fact]
    public void After_a_plain_connection_the_numbers_go_on_from_the_last_that_the_ensemble_knows()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        scripted.Reconnect().Accept(remembersAnswers: false);

        scripted.Reconnect().Accept(lastXid: 140);
        _ = scripted.Client.SetAsync("/a", default);

        scripted.Server.SentOf<SetDataRequest>().Single().AssertIsFirstAfter(140);
    }

    [Fact]
    public void Requests_are_sent_again_under_their_numbers_where_these_go_round()
    {
        ScriptedClient scripted = ScriptedClient.Connected(
            options => options.Numbering = new RequestNumbering { Before = int.MaxValue - 2 });
        ValueTask<Stat>[] writes = [.. Enumerable.Range(0, 4).Select(_ => scripted.Client.SetAsync("/a", default))];
        scripted.Server.Answer(int.MaxValue - 1, 5, new SetDataResponse(default));

        scripted.Reconnect();
        scripted.Accept();

        Assert.Equal([int.MaxValue, 1, 2], scripted.Server.Sent.Select(sent => sent.Xid));
        Assert.All(scripted.Server.Sent, sent => Assert.Equal(int.MaxValue - 1, sent.Header.AckedXid));
        foreach (int xid in new[] { int.MaxValue, 1, 2 })
            scripted.Server.Answer(xid, 6, new SetDataResponse(default));
        foreach (ValueTask<Stat> write in writes)
            scripted.Finish(write);
    }

    [Fact]
    public void After_very_many_reads_the_ensemble_is_told_how_far_the_numbers_have_come()
    {
        ScriptedClient scripted = ScriptedClient.Connected(
            options => options.Numbering = new RequestNumbering { MostReads = 10 });
        _ = scripted.Client.SetAsync("/a", default);
        for (int i = 0; i < 25; i++)
            _ = scripted.Client.GetAsync("/a");

        Assert.Equal([12, 23], scripted.Server.SentOf<MultiRequest>().Select(told => told.Xid));
        Assert.All(scripted.Server.SentOf<MultiRequest>(), told => Assert.Empty(((MultiRequest)told.Body).Operations));
    }

    [Fact]
    public void Syncs_that_are_answered_at_once_count_as_reads()
    {
        ScriptedClient scripted = ScriptedClient.Connected(
            options => options.Numbering = new RequestNumbering { MostReads = 10 });
        scripted.Server.AtOnce = request => request is SyncRequest
            ? new Answer<Response>(new Zxid(5), ErrorCode.Ok, new SyncResponse("/a")) : null;
        for (int i = 0; i < 10; i++)
            _ = scripted.Client.SyncAsync("/a");

        Assert.Equal([11], scripted.Server.SentOf<MultiRequest>().Select(told => told.Xid));
    }

    [Fact]
    public void The_ensemble_is_told_no_number_before_older_writes_are_sent_again()
    {
        ScriptedClient scripted = ScriptedClient.Connected(options =>
        {
            options.Numbering = new RequestNumbering { MostReads = 3 };
            options.Auth.Add(new AuthCredentials("digest", new byte[1]));
            options.Auth.Add(new AuthCredentials("digest", new byte[2]));
        });
        _ = scripted.Client.SetAsync("/a", default);

        for (int i = 0; i < 2; i++)
        {
            scripted.Reconnect();
            scripted.Accept();
        }

        Assert.Equal(
            [typeof(AuthRequest), typeof(AuthRequest), typeof(SetDataRequest)],
            scripted.Server.Sent.Select(sent => sent.Body.GetType()));
    }

    [Fact]
    public void A_server_that_forgets_numbers_is_told_none()
    {
        ScriptedClient scripted = ScriptedClient.Connected(
            options => options.Numbering = new RequestNumbering { MostReads = 10 }, remembersAnswers: false);
        for (int i = 0; i < 25; i++)
            _ = scripted.Client.GetAsync("/a");

        Assert.Empty(scripted.Server.SentOf<MultiRequest>());
    }
}
