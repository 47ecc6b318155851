using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Coordination.Replication;

/// <summary>One measurement of one library. The replicas and the callers end with the process.</summary>
/// <param name="library"><see cref="Ours"/> or <see cref="DotNext"/>.</param>
/// <param name="inFlight">The number of callers, each with one entry at a time.</param>
/// <param name="measured">How long it is measured.</param>
internal sealed class Turn(string library, int inFlight, TimeSpan measured)
{
    public const string Ours = "ours";
    public const string DotNext = "DotNext";

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(4);

    private readonly ConcurrentQueue<double> _latenciesMs = [];
    private volatile bool _isMeasured;

    /// <summary>Measures with the logs in a folder, and prints the result. Returns the entries per second.</summary>
    public async Task<double> RunAsync(string folder)
    {
        IReplicated replicas = library == Ours
            ? await OurReplicas.StartAsync(folder, FreePorts())
            : await DotNextReplicas.StartAsync(folder, FreePorts(), inFlight);
        Task[] callers = [.. Enumerable.Range(0, inFlight).Select(_ => Task.Run(() => CallAsync(replicas)))];

        // It blocks, because a timer would wait for a thread of the pool, which the callers keep busy.
        Task.WaitAny(callers, WarmUp);
        long began = Stopwatch.GetTimestamp();
        _isMeasured = true;
        int failed = Task.WaitAny(callers, measured);
        _isMeasured = false;
        if (failed >= 0)
            await callers[failed];
        return Print(Stopwatch.GetElapsedTime(began));
    }

    private async Task CallAsync(IReplicated replicas)
    {
        while (true)
        {
            long sentAt = Stopwatch.GetTimestamp();
            await replicas.ReplicateAsync();
            if (_isMeasured)
                _latenciesMs.Enqueue(Stopwatch.GetElapsedTime(sentAt).TotalMilliseconds);
        }
    }

    private double Print(TimeSpan time)
    {
        double[] all = [.. _latenciesMs.Order()];
        if (all.Length == 0)
            throw new TimeoutException("No entry was committed.");
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{library,-8} {inFlight,5} in flight: {all.Length / time.TotalSeconds,9:N0} per second, "
            + $"p50 {all[all.Length / 2],8:N2} ms, p99 {all[all.Length * 99L / 100],8:N2} ms"));
        return all.Length / time.TotalSeconds;
    }

    private static int[] FreePorts()
    {
        TcpListener[] listeners = [.. Enumerable.Range(0, 3).Select(_ => new TcpListener(IPAddress.Loopback, 0))];
        Array.ForEach(listeners, listener => listener.Start());
        int[] ports = [.. listeners.Select(listener => ((IPEndPoint)listener.LocalEndpoint).Port)];
        Array.ForEach(listeners, listener => listener.Dispose());
        return ports;
    }
}
