using Coordination.Transports;
using Coordination.Tree.Commands;

namespace Coordination.Tests.Ensemble;

/// <summary>A move to another replica is committed, and this one has not even applied the session's start.</summary>
public sealed class LeavingSessionTests
{
    private readonly EnsembleUnderTest _ensemble;
    private readonly ClientUnderTest _known; // Of an ensemble that is further, and gives the same ids and passwords.
    private readonly ClientUnderTest _returning;

    public LeavingSessionTests()
    {
        var further = EnsembleUnderTest.Delayed();
        _known = further.Connect();
        further.Log.Commit(further.Ensemble);

        _ensemble = EnsembleUnderTest.Delayed();
        _ensemble.Connect();
        _returning = _ensemble.Reconnect(_known);
    }

    private DelayedLog Log => _ensemble.Log;

    [Fact]
    public void Its_client_is_not_served_here_until_the_move_is_applied()
    {
        var move = new AttachSessionRequest(_known.Session, _known.Password, Replica: 3);
        AnnounceMove(move);

        Log.Commit(_ensemble.Ensemble);
        Assert.Equal([nameof(CloseReason.Disconnected)], _returning.Sink.Told);

        Log.TryOrder(Coordination.Ensemble.ServingState.CommandOf(move), origin: null, out _, out _);
        ClientUnderTest later = _ensemble.Reconnect(_known);
        Log.Commit(_ensemble.Ensemble);
        Assert.Equal(["connected"], later.Sink.Told);
    }

    [Fact]
    public void A_move_with_the_wrong_password_keeps_nobody_out()
    {
        AnnounceMove(new AttachSessionRequest(_known.Session, default, Replica: 3));

        Log.Commit(_ensemble.Ensemble);

        Assert.Equal(["connected"], _returning.Sink.Told);
    }

    [Fact]
    public void Late_news_of_a_move_do_not_disconnect_a_client_that_has_come_back()
    {
        var move = new AttachSessionRequest(_known.Session, _known.Password, Replica: 3);
        Log.TryOrder(Coordination.Ensemble.ServingState.CommandOf(move), origin: null, out _, out _);
        ClientUnderTest later = _ensemble.Reconnect(_known);
        Log.Commit(_ensemble.Ensemble);

        AnnounceMove(move);
        Log.Commit(_ensemble.Ensemble);

        Assert.Equal(["connected"], later.Sink.Told);
    }

    private void AnnounceMove(AttachSessionRequest move) =>
        _ensemble.Ensemble.AnnounceMove(move, new Zxid(3));
}
