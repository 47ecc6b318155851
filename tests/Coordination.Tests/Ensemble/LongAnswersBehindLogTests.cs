using Coordination.Ensemble;
using Coordination.Requests;

namespace Coordination.Tests.Ensemble;

/// <summary>Reads between two writes of their session, with more answers than may wait for a client.</summary>
public sealed class LongAnswersBehindLogTests
{
    private const int Large = 1_000_000;
    private const int TooMany = (EnsembleLimits.UndeliveredBytes / Large) + 30;

    private readonly EnsembleUnderTest _ensemble;
    private readonly ClientUnderTest _client;

    public LongAnswersBehindLogTests()
    {
        _ensemble = EnsembleUnderTest.Delayed();
        _client = _ensemble.Connect();
        Commit();
        _client.Send(Create("/large") with { Data = new byte[Large] });
        Commit();
        _client.Sink.Forget();
    }

    private DelayedLog Log => _ensemble.Log;

    [Fact]
    public void They_do_not_see_the_later_write_and_their_watch_gets_its_event()
    {
        _client.Send(Create("/first"));
        for (int i = 1; i <= TooMany; i++)
            _client.Send(new GetDataRequest("/large", Watch: i == TooMany));
        _client.Send(new DeleteRequest("/large", -1));
        Assert.Equal(2, Log.ProposedCount);

        Commit();

        Assert.Equal(Enumerable.Repeat(ErrorCode.Ok, TooMany + 2), Codes());
        Assert.Equal("NodeDeleted /large", _client.Sink.Told[^2]);
    }

    [Fact]
    public void A_write_behind_too_many_multi_reads_waits_until_they_are_answered()
    {
        _client.Send(Create("/first"));
        for (int i = 0; i < TooMany; i++)
            _client.Send(new MultiReadRequest([new GetDataRequest("/large")]));
        _client.Send(new DeleteRequest("/large", -1));
        Assert.Equal(1, Log.ProposedCount);

        Commit();
        Commit();

        Assert.Equal(Enumerable.Repeat(ErrorCode.Ok, TooMany + 2), Codes());
        Assert.All(
            _client.Sink.Answers.Select(told => told.Answer.Body).OfType<MultiResponse>(),
            several => Assert.Equal(ErrorCode.Ok, several.Results[0].Code));
    }

    [Fact]
    public void A_write_behind_too_many_lists_waits_too()
    {
        const int Names = 20;
        for (int i = 0; i < Names; i++)
            _client.Send(Create($"/large/{i}".PadRight(Large / Names, 'n')));
        Commit();

        _client.Send(Create("/first"));
        for (int i = 0; i < TooMany; i++)
            _client.Send(new GetChildrenRequest("/large"));
        _client.Send(Create("/last"));

        Assert.Equal(1, Log.ProposedCount);
    }

    [Fact]
    public void If_their_answers_have_grown_far_beyond_what_may_wait_the_connection_is_closed()
    {
        _client.Send(Create("/later") with { Data = new byte[Large] });
        for (int i = 0; i < 3 * TooMany; i++)
            _client.Send(new MultiReadRequest([new GetDataRequest("/later")]));
        _client.Send(Create("/last"));

        Commit();

        Assert.Equal("Disconnected", _client.Sink.Told[^1]);
        Assert.InRange(_client.Sink.Answers.Count, TooMany, 2 * TooMany);
    }

    [Fact]
    public void Short_lists_do_not_keep_writes_from_the_log()
    {
        for (int i = 0; i < 100; i++)
        {
            _client.Send(Create($"/{i}"));
            _client.Send(new GetChildrenRequest("/"));
        }

        Assert.Equal(100, Log.ProposedCount);
    }

    private static CreateRequest Create(string path) => new(path, default, Acl.Open, CreateMode.Persistent);

    private IEnumerable<ErrorCode> Codes() => _client.Sink.Answers.Select(told => told.Answer.Code);

    private void Commit() => Log.Commit(_ensemble.Ensemble);
}
