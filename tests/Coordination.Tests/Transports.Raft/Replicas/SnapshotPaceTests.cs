using Coordination.Transports.Raft.Replicas;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class SnapshotPaceTests
{
    [Theory]
    [InlineData(0, 0)]
    [InlineData(4, 28)]
    [InlineData(3_600_000, 50)]
    public void A_rest_is_seven_times_the_work_and_never_long(int workMs, int restMs)
    {
        var time = new FakeTimeProvider();
        var pace = new SnapshotPace(time);

        pace.Begin();
        time.Advance(TimeSpan.FromMilliseconds(workMs));

        Assert.Equal(TimeSpan.FromMilliseconds(restMs), pace.Due);
    }

    [Fact]
    public void There_are_no_rests_while_a_lull_lasts()
    {
        var time = new FakeTimeProvider();
        var pace = new SnapshotPace(time) { IsInLull = true };

        pace.Begin();
        time.Advance(TimeSpan.FromMilliseconds(1));
        TimeSpan inLull = pace.Due;
        pace.IsInLull = false;

        Assert.Equal((TimeSpan.Zero, TimeSpan.FromMilliseconds(7)), (inLull, pace.Due));
    }

    [Fact]
    public void A_snapshot_that_is_waited_for_has_no_rests_and_the_next_one_has()
    {
        var time = new FakeTimeProvider();
        var pace = new SnapshotPace(time) { IsHurried = true };

        pace.Begin();
        time.Advance(TimeSpan.FromMilliseconds(1));
        TimeSpan hurried = pace.Due;
        pace.IsHurried = false;

        Assert.Equal((TimeSpan.Zero, TimeSpan.FromMilliseconds(7)), (hurried, pace.Due));
    }
}
