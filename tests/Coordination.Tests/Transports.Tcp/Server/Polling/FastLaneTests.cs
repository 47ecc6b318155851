using Coordination.Transports.Tcp.Server.Polling;
using Coordination.Work;

namespace Coordination.Tests.Transports.Tcp.Server.Polling;

public sealed class FastLaneTests
{
    private readonly FastLane _lane;
    private int _wakes;

    public FastLaneTests() => _lane = new FastLane(() => _wakes++);

    [Fact]
    public void Only_another_thread_has_to_wake_the_poller()
    {
        HostThread.Current = _lane;
        _lane.Post(static () => { });
        HostThread.Current = null;
        Assert.Equal(0, _wakes);

        _lane.Post(static () => { });

        Assert.Equal(1, _wakes);
    }

    [Fact]
    public void A_few_items_run_at_a_time_and_the_poller_stays_awake_for_the_others()
    {
        List<int> ran = [];
        foreach (int i in Enumerable.Range(0, FastLane.MostAtOnce + 1))
            _lane.Post(() => ran.Add(i));
        _wakes = 0;

        _lane.RunSome();
        _lane.EndRound();
        Assert.Equal((FastLane.MostAtOnce, 1), (ran.Count, _wakes));

        _lane.RunSome();
        _lane.EndRound();
        Assert.Equal(Enumerable.Range(0, FastLane.MostAtOnce + 1), ran);
        Assert.Equal(1, _wakes);
    }
}
