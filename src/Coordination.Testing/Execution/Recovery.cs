using Coordination.Work;

namespace Coordination.Testing;

/// <summary>Waits until work goes on after the faults of a run have ended.</summary>
internal static class Recovery
{
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(100);

    /// <param name="simulation">The simulation.</param>
    /// <param name="within">The longest time from the end of the last pause on.</param>
    /// <param name="isRecovered">Whether the work has gone on.</param>
    /// <exception cref="CheckFailedException">The work has not gone on in time.</exception>
    public static async Task WaitAsync(Simulation simulation, TimeSpan within, Func<bool> isRecovered)
    {
        TimeSpan end = simulation.Processes.PausedUntil;
        end = (end > simulation.Elapsed ? end : simulation.Elapsed) + within.Finite();
        while (!isRecovered())
        {
            if (simulation.Elapsed >= end)
                throw new CheckFailedException($"The faults have ended, but {within} later the work has not gone on: "
                    + $"{simulation.DescribePending()}.");
            await simulation.TimeProvider.DelayAsync(Look).ConfigureAwait(false);
        }
    }
}
