using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Recipes;

/// <summary>
/// A server that refuses some requests because it is too busy. A call that does not wait tells its caller that it did
/// not happen. The worlds rely on that and call again, so their checks find a call that has happened all the same.
/// </summary>
internal static class BusyServer
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Lets the server refuse reads and watches in some of the seeds, and writes if it is in memory.</summary>
    public static void AddTo(Faults faults, SeededRandom random)
    {
        if (!random.Chance(0.25))
            return;
        faults.Throttle = 0.1;
        if (random.Chance(0.7))
            faults.Log = new LogFaults(TimeSpan.FromMilliseconds(20), RefuseChance: 0.1, BusyChance: 0.05);
    }

    public static async ValueTask<T> RepeatAsync<T>(SimulatedProcess process, Func<ValueTask<T>> call)
    {
        while (true)
        {
            try
            {
                return await call();
            }
            catch (RequestRejectedException busy) when (busy.Code == ErrorCode.ThrottledOp)
            {
                await process.TimeProvider.DelayAsync(Pause);
            }
        }
    }
}
