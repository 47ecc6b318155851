using Coordination.Vrrp;

namespace Coordination.Tests.Vrrp;

/// <summary>A better router waits before it takes the addresses from a living, lesser one.</summary>
public sealed class PreemptDelayTests
{
    private static readonly TimeSpan Second = RouterUnderTest.Second;
    private static readonly TimeSpan Tick = TimeSpan.FromTicks(1);
    private static readonly VrrpRouterConfig Patient = RouterUnderTest.Settings with { PreemptDelay = 10 * Second };

    [Fact]
    public void The_delay_counts_from_the_first_lesser_advertisement()
    {
        RouterUnderTest router = RouterUnderTest.Backup(Patient);
        router.Run(Second);

        Assert.Equal("", HearEachSecond(router, priority: 50, seconds: 10));
        Assert.Equal("send 100, take, Active", router.Run(TimeSpan.Zero));
    }

    [Fact]
    public void A_lesser_router_that_falls_silent_is_replaced_before_the_delay_ends()
    {
        RouterUnderTest router = RouterUnderTest.Backup(Patient);
        Assert.Equal("", HearEachSecond(router, priority: 50, seconds: 3));
        router.Hear(50);

        Assert.Equal("", router.Run((3 * Second) + RouterUnderTest.Skew - Tick));
        Assert.Equal("send 100, take, Active", router.Run(Tick));
    }

    [Fact]
    public void With_an_endless_delay_only_a_silent_router_is_replaced()
    {
        RouterUnderTest router = RouterUnderTest.Backup(Patient with { PreemptDelay = TimeSpan.MaxValue });

        Assert.Equal("", HearEachSecond(router, priority: 50, seconds: 100));
        Assert.Equal("send 100, take, Active", router.Run((2 * Second) + RouterUnderTest.Skew));
    }

    [Fact]
    public void A_short_delay_does_not_hasten_the_takeover()
    {
        RouterUnderTest router = RouterUnderTest.Backup(Patient with { PreemptDelay = Tick });

        Assert.Equal("", HearEachSecond(router, priority: 50, seconds: 3));
        Assert.Equal("", router.Run(RouterUnderTest.Skew - Tick));
        Assert.Equal("send 100, take, Active", router.Run(Tick));
    }

    [Fact]
    public void A_better_router_ends_the_delay()
    {
        RouterUnderTest router = RouterUnderTest.Backup(Patient);
        HearEachSecond(router, priority: 50, seconds: 5);
        HearEachSecond(router, priority: 150, seconds: 5);

        Assert.Equal("", HearEachSecond(router, priority: 50, seconds: 10));
        Assert.Equal("send 100, take, Active", router.Run(TimeSpan.Zero));
    }

    /// <summary>Hears an advertisement every second. The end of the last second is not looked at.</summary>
    private static string HearEachSecond(RouterUnderTest router, int priority, int seconds)
    {
        string actions = "";
        for (int i = 0; i < seconds; i++)
        {
            actions += router.Hear(priority) + router.Run(Second - Tick);
            router.Sleep(Tick);
        }

        return actions;
    }
}
