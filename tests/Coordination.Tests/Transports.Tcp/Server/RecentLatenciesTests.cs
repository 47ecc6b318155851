using Coordination.Ensemble.Internal;
using Coordination.Transports.Tcp.Server.Admin;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Tcp.Server;

public sealed class RecentLatenciesTests
{
    private const long Fast = 1;
    private const long Slow = 3;

    private readonly FakeTimeProvider _time = new();
    private readonly LatencyHistogram _all = new();
    private readonly RecentLatencies _recent;

    public RecentLatenciesTests() => _recent = new RecentLatencies(_time);

    [Theory, InlineData(15), InlineData(60), InlineData(3_600)]
    public void A_slow_disk_shows_after_a_long_fast_time(int secondsBetweenReadings)
    {
        TimeSpan pause = TimeSpan.FromSeconds(secondsBetweenReadings);
        Assert.Equal(Fast, Pass(TimeSpan.FromDays(1), pause, Fast, count: 1_000).Percentile(0.99));

        Assert.Equal(Slow, Pass(TimeSpan.FromMinutes(11), pause, Slow, count: 1).Percentile(0.01));
    }

    [Fact]
    public void A_duration_counts_for_ten_minutes()
    {
        TimeSpan pause = TimeSpan.FromMinutes(1);
        Pass(TimeSpan.FromMinutes(30), pause, Fast, count: 0);
        Pass(pause, pause, Slow, count: 1);

        Assert.Equal(Slow, Pass(TimeSpan.FromMinutes(9), pause, Fast, count: 0).Percentile(0.5));
        Assert.Equal(0, Pass(pause, pause, Fast, count: 0).Percentile(0.5));
    }

    [Fact]
    public void A_reset_hides_no_later_duration()
    {
        TimeSpan pause = TimeSpan.FromMinutes(1);
        Pass(TimeSpan.FromMinutes(30), pause, Slow, count: 10);

        _all.Reset();

        Assert.Equal(1, Pass(pause, pause, Slow, count: 1).Count);
    }

    /// <summary>Adds durations before each reading, and returns the last one.</summary>
    private LatencySummary Pass(TimeSpan total, TimeSpan pause, long duration, int count)
    {
        LatencySummary last = LatencySummary.Empty;
        for (; total > TimeSpan.Zero; total -= pause)
        {
            _time.Advance(pause);
            _all.Add(duration, count);
            last = _recent.Take(_all.Read());
        }

        return last;
    }
}
