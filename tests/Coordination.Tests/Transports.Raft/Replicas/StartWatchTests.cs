using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class StartWatchTests
{
    [Theory, InlineData(9, 0), InlineData(11, 1), InlineData(71, 2)]
    public Task A_start_is_logged_after_ten_seconds_and_then_every_minute(int seconds, int lines) =>
        Simulation.RunAsync(1, async simulation =>
    {
        using var log = new RecordingLogger();
        var options = new RaftReplicaOptions { TimeProvider = simulation.TimeProvider, LoggerFactory = log };

        using (StartWatch.Begin(options))
            await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(seconds));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromMinutes(2));

        Assert.Equal(lines, log.Lines.Count(line => line.Id == EventIds.StartTakesLong));
    });
}
