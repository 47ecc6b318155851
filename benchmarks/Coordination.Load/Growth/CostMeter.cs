using System.Diagnostics;
using Coordination.Load.Measuring;

namespace Coordination.Load.Growth;

/// <summary>Measures the processor time that a server spends on operations.</summary>
/// <param name="processId">The server's process.</param>
/// <param name="measured">The time for which each measurement repeats its steps.</param>
internal sealed class CostMeter(int processId, TimeSpan measured)
{
    /// <summary>Repeats the steps in turn. Returns the microseconds of each for one of its operations.</summary>
    /// <param name="steps">Each makes operations, waits for their answers, and returns their number.</param>
    public double[] Measure(params Func<int>[] steps)
    {
        var spent = new TimeSpan[steps.Length];
        long[] operations = new long[steps.Length];
        long began = Stopwatch.GetTimestamp();
        TimeSpan before = Spent();
        do
        {
            for (int i = 0; i < steps.Length; i++)
            {
                operations[i] += steps[i]();
                TimeSpan after = Spent();
                spent[i] += after - before;
                before = after;
            }
        }
        while (Stopwatch.GetElapsedTime(began) < measured);
        return [.. spent.Zip(operations, static (time, count) => time.TotalMicroseconds / count)];
    }

    /// <summary>The microseconds of the server for each second in which nobody asks it anything.</summary>
    public double MeasureIdle()
    {
        Thread.Sleep(measured); // The work of what came before ends.
        TimeSpan before = Spent();
        TimeSpan idle = 4 * measured;
        Thread.Sleep(idle);
        return (Spent() - before).TotalMicroseconds / idle.TotalSeconds;
    }

    // The kernel adds the time of another process's thread when this thread goes to sleep.
    private TimeSpan Spent()
    {
        Thread.Sleep(1);
        return ProcessFigures.ExactCpuOf(processId);
    }
}
