using Coordination.Transports.Tcp.Server;

namespace Coordination.Tests.Transports.Tcp.Server;

public sealed class LatencyCountersTests
{
    // In nanoseconds, 1,000 requests that are always unanswered pass the range of a long within four months.
    [Fact]
    public void The_mean_of_an_old_connection_does_not_overflow()
    {
        const long Latency = 1L << 50;
        var counters = default(LatencyCounters);

        for (int i = 0; i < 100; i++)
            counters.Add(Latency, answers: 1_000);

        Assert.Equal(Latency, counters.Mean);
    }
}
