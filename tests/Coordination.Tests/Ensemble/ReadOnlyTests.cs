using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Ensemble;

/// <summary>What a replica does for clients that accept it while there is no quorum.</summary>
public sealed class ReadOnlyTests
{
    private readonly EnsembleUnderTest _ensemble = new(options => options.ServesReadOnly = true);
    private readonly ClientUnderTest _earlier;

    public ReadOnlyTests()
    {
        _earlier = _ensemble.Connect();
        _earlier.Create("/a", CreateMode.Ephemeral);
        _ensemble.Ensemble.Suspend();
    }

    [Fact]
    public void A_slow_start_does_not_count_as_time_without_a_quorum()
    {
        _ensemble.Connect();
        _ensemble.Ensemble.Suspend();
        _ensemble.Pass(5_000);

        _ensemble.Ensemble.BeginSeekingQuorum(election: TimeSpan.Zero);

        Assert.False(_ensemble.Ensemble.IsReadOnly);
        _ensemble.Pass(2_000);
        Assert.True(_ensemble.Ensemble.IsReadOnly);
    }

    [Fact]
    public void Who_accepts_it_may_read_and_watch_and_nothing_else()
    {
        _ensemble.Pass(2_000);
        ClientUnderTest client = Read(_ensemble.Accept());

        Assert.True(client.Sink.Connected is { IsReadOnly: true, RemembersAnswers: false, TimeoutMs: 10_000 });
        Assert.Equal(ErrorCode.Ok, client.Call(new GetDataRequest("/a", Watch: true)).Code);
        Assert.Equal(ErrorCode.Ok, client.TryExecute<ExistsRequest, ExistsResponse>(new ExistsRequest("/a"))?.Code);
        Assert.Equal(ErrorCode.NotReadOnly, client.Create("/b").Code);
        Assert.Equal(ErrorCode.NotReadOnly, client.Call(new MultiRequest([])).Code);
        Assert.Equal(ErrorCode.NotReadOnly, client.Call(new SyncRequest("/a")).Code);
        Assert.Equal(ErrorCode.Ok, client.Call(new CloseSessionRequest()).Code);
        Assert.Equal("read-only", _ensemble.Ensemble.Mode);
    }

    [Fact]
    public void Nobody_reads_before_there_was_no_quorum_for_a_while_nor_who_does_not_accept_it()
    {
        Assert.Equal(CloseReason.Unreachable, _ensemble.Accept().Sink.Closed);
        Assert.Null(_ensemble.Ensemble.Mode);
        _ensemble.Pass(2_000);

        Assert.Equal(CloseReason.Unreachable, _ensemble.Connect().Sink.Closed);
    }

    [Fact]
    public void A_session_is_kept_while_its_client_reads_and_goes_on_afterwards()
    {
        _ensemble.Pass(2_000);
        ClientUnderTest reader = Read(_ensemble.Accept(), _earlier.Session, _earlier.Password);
        Assert.Equal(_earlier.Session, reader.Session);

        Assert.True(_ensemble.Ensemble.TryResume());
        _ensemble.Time.RunPosted();
        Assert.Equal(CloseReason.Disconnected, reader.Sink.Closed);

        ClientUnderTest back = _ensemble.Reconnect(reader);
        Assert.Equal((_earlier.Session, false), (back.Session, back.Sink.Connected?.IsReadOnly));
        Assert.Equal(ErrorCode.Ok, back.Set("/a", 1).Code);
    }

    [Fact]
    public void A_session_that_its_reader_closes_ends_when_the_quorum_returns()
    {
        _ensemble.Pass(2_000);
        Read(_ensemble.Accept(), _earlier.Session, _earlier.Password).Call(new CloseSessionRequest());
        _ensemble.Pass(2_000);

        Assert.True(_ensemble.Ensemble.TryResume());
        _ensemble.Pass(300);

        Assert.Equal(ErrorCode.NoNode, _ensemble.Connect().Call(new ExistsRequest("/a")).Code);
    }

    [Fact]
    public void A_third_party_client_keeps_its_session_only_without_ephemeral_znodes()
    {
        Assert.True(_ensemble.Ensemble.TryResume());
        ClientUnderTest idle = _ensemble.Connect();
        _ensemble.Ensemble.Suspend();
        _ensemble.Pass(2_000);
        ConnectionOrigin plain = ConnectionOrigin.InProcess with { RemembersAnswers = false };

        ClientUnderTest holder = Read(_ensemble.Accept(plain), _earlier.Session, _earlier.Password);
        ClientUnderTest reader = Read(_ensemble.Accept(plain), idle.Session, idle.Password);

        Assert.Equal(CloseReason.Unreachable, holder.Sink.Closed);
        Assert.Equal(idle.Session, reader.Session);
    }

    [Fact]
    public void The_session_of_a_reader_ends_with_its_connection_and_with_its_silence()
    {
        _ensemble.Pass(2_000);
        ClientUnderTest reader = Read(_ensemble.Accept());
        _ensemble.Pass(10_200);
        Assert.Equal(CloseReason.Disconnected, reader.Sink.Closed);

        // At another replica, or at this one when it has its quorum, nobody knows it.
        Assert.Equal(0, Read(_ensemble.Accept(), reader.Session, reader.Password).Sink.Connected?.TimeoutMs);
        Assert.True(_ensemble.Ensemble.TryResume());
        Assert.Equal(0, _ensemble.Reconnect(reader).Sink.Connected?.TimeoutMs);
    }

    [Fact]
    public void A_session_that_is_not_known_here_is_sent_to_another_server()
    {
        _ensemble.Pass(2_000);

        Assert.Equal(
            CloseReason.Unreachable, Read(_ensemble.Accept(), new SessionId(1L << 56 | 99), default).Sink.Closed);
    }

    private static ClientUnderTest Read(
        ClientUnderTest client, SessionId session = default, SessionPassword password = default) =>
        client.Connect(new ConnectRequest(session, password, 10_000, Zxid.None, AcceptsReadOnly: true));
}
