using System.Diagnostics;
using Coordination.Load.Measuring;
using Coordination.Load.Servers;

namespace Coordination.Load.Generators;

/// <summary>The callers of an asynchronous client. Each waits for one answer at a time, on any thread.</summary>
internal sealed class Callers
{
    private readonly LoadWindow _window;
    private readonly ThreadLocal<LoadTally> _tallies;

    private Callers(LoadPlan plan)
    {
        _window = new LoadWindow(plan.WarmUp, plan.Measured);
        _tallies = new ThreadLocal<LoadTally>(() => new LoadTally(_window), trackAllValues: true);
    }

    private LoadTally Tally => _tallies.Value!; // Not null: its factory makes one.

    /// <summary>Starts as many callers on each connection as the plan has in flight, and measures them.</summary>
    /// <param name="server">The server.</param>
    /// <param name="plan">The load.</param>
    /// <param name="call">Runs one caller on the connection with this index, until the load is over.</param>
    public static async Task<LoadResult> RunAsync(LoadServer server, LoadPlan plan, Func<int, Callers, Task> call)
    {
        var callers = new Callers(plan);
        var cpu = new CpuMeter(server.ProcessIds, Environment.ProcessId);
        callers._window.Start();
        IEnumerable<Task> running =
            from connection in Enumerable.Range(0, plan.Connections)
            from caller in Enumerable.Range(0, plan.Depth)
            select call(connection, callers);
        await Task.WhenAll([cpu.MeasureAsync(callers._window), .. running]);

        var tally = new LoadTally(callers._window);
        foreach (LoadTally part in callers._tallies.Values)
            tally.Add(part);
        return new LoadResult(plan, tally, cpu);
    }

    public bool IsOverAt(long now) => _window.IsOverAt(now);

    /// <summary>Counts an operation that has ended now. Returns the time, at which the next one begins.</summary>
    public long Record(long sentAt)
    {
        long now = Stopwatch.GetTimestamp();
        Tally.Record(sentAt, now);
        return now;
    }

    public void Fail(string what) => Tally.Fail(what);
}
