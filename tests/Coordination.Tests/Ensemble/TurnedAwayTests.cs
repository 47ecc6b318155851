using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Ensemble;

/// <summary>The session of a returning client that the log has no room for. Its time-out is 10 s.</summary>
public sealed class TurnedAwayTests
{
    private readonly EnsembleUnderTest _ensemble;
    private readonly ClientUnderTest _client;

    public TurnedAwayTests()
    {
        _ensemble = EnsembleUnderTest.Delayed();
        _client = _ensemble.Connect();
        Log.Commit(Ensemble);
        _client.Sink.Forget();
    }

    private DelayedLog Log => _ensemble.Log;

    private CoordinationEnsemble Ensemble => _ensemble.Ensemble;

    [Theory, InlineData(true), InlineData(false)]
    public void A_client_that_is_turned_away_keeps_its_session_for_another_time_out(bool isBusy)
    {
        _client.Connection.Dispose();
        _ensemble.Pass(9_000);

        Log.IsBusy = isBusy;
        ClientUnderTest returning = _ensemble.Reconnect(_client);
        if (!isBusy)
            Log.Refuse(Ensemble);

        Assert.Equal(["Unreachable"], returning.Sink.Told);
        Assert.Equal(1, CountSessionsAfter(9_900));
        Assert.Equal(0, CountSessionsAfter(500));
    }

    [Fact]
    public void A_wrong_password_keeps_no_session()
    {
        _ensemble.Pass(9_000);
        Log.IsBusy = true;

        _ensemble.Accept().Connect(
            new ConnectRequest(_client.Session, default, 10_000, Zxid.None, AcceptsReadOnly: false));

        Assert.Equal(0, CountSessionsAfter(1_500));
    }

    [Fact]
    public void A_session_that_its_client_has_closed_is_not_kept()
    {
        Log.IsBusy = true;
        _client.Send(new CloseSessionRequest());

        _ensemble.Reconnect(_client);

        Assert.Equal(0, CountSessionsAfter(200));
    }

    private int CountSessionsAfter(int milliseconds)
    {
        Log.IsBusy = false;
        _ensemble.Pass(milliseconds);
        Log.Commit(Ensemble);
        return Ensemble.SessionCount;
    }
}
