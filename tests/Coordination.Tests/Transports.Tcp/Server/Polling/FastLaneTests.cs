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
        RequestThreads.Run(_lane, () => _lane.Post(static () => { }));
        Assert.Equal(0, _wakes);

        _lane.Post(static () => { });

        Assert.Equal(1, _wakes);
    }

    [Fact]
    public void An_item_waits_for_a_few_sockets_at_most()
    {
        int runs = 0;
        for (int round = 0; round < 2; round++)
        {
            _lane.Post(() => runs++);
            for (int i = 1; i < FastLane.MostSockets; i++)
                _lane.OnServed();
            Assert.Equal(round, runs);

            _lane.OnServed();

            Assert.Equal(round + 1, runs);
        }
    }

    [Fact]
    public void A_few_items_run_at_a_time_and_the_poller_stays_awake_for_the_others()
    {
        List<int> ran = [];
        foreach (int i in Enumerable.Range(0, FastLane.MostItems + 1))
            _lane.Post(() => ran.Add(i));
        _wakes = 0;

        _lane.RunSome();
        _lane.EndRound();
        Assert.Equal((FastLane.MostItems, 1), (ran.Count, _wakes));

        _lane.RunSome();
        _lane.EndRound();
        Assert.Equal(Enumerable.Range(0, FastLane.MostItems + 1), ran);
        Assert.Equal(1, _wakes);
    }
}
