using Coordination.Requests;

namespace Coordination.Tests.Ensemble;

/// <summary>Some clients keep the log full. The locks of the others must still change hands.</summary>
public sealed class LogReserveTests
{
    private readonly EnsembleUnderTest _world = EnsembleUnderTest.Delayed();
    private readonly ClientUnderTest _client;

    public LogReserveTests()
    {
        _client = _world.Connect(timeoutMs: 10_000);
        Commit();
        _client.Send(new CreateRequest("/lock", default, Acl.Open, CreateMode.Container));
        _client.Send(new CreateRequest("/lock/held", default, Acl.Open, CreateMode.Ephemeral));
        Commit();
        _client.Sink.Forget();
        (_world.Log.IsBusy, _world.Log.KeepsReserve) = (true, true);
    }

    [Fact]
    public void A_connection_has_one_small_write_at_a_time()
    {
        _client.Send(new SetDataRequest("/lock", new byte[16 << 10], -1));
        _client.Send(new DeleteRequest("/lock/held", -1));
        _client.Send(new DeleteRequest("/lock", -1));
        Commit();
        _client.Send(new DeleteRequest("/lock", -1));
        Commit();

        Assert.Equal(["3 ThrottledOp", "4 Ok", "5 ThrottledOp", "6 Ok"], _client.Sink.Told);
    }

    [Fact]
    public void A_silent_session_expires()
    {
        _world.Pass(11_000);
        Commit();

        Assert.Equal(0, _world.Ensemble.SessionCount);
    }

    [Fact]
    public void An_empty_container_waits_for_room_but_not_for_the_next_interval()
    {
        _client.Send(default(CloseSessionRequest));
        Commit();
        _world.Pass(65_000);
        Assert.Equal((0, 0), (_world.Log.ProposedCount, _world.Ensemble.SessionCount));

        _world.Log.IsBusy = false;
        _world.Pass(2_000);

        Assert.Equal(1, _world.Log.ProposedCount);
    }

    private void Commit() => _world.Log.Commit(_world.Ensemble);
}
