using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Testing;

public sealed class UntoldFailureTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_failure_that_cannot_be_described_fails_the_run(bool isOfProcess)
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(() => Simulation.RunAsync(1, simulation =>
        {
            if (!isOfProcess)
                throw new MuteException();
            simulation.Spawn("a", _ => throw new MuteException());
            return simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1)).AsTask();
        }));

        Assert.Contains(nameof(MuteException), failed.Reason);
        Assert.Contains("No words.", failed.ToString());
    }

    private sealed class MuteException : Exception
    {
        public override string Message => throw new FormatException("No words.");
    }
}
