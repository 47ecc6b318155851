using System.Diagnostics;
using Coordination.Load.Measuring;

namespace Coordination.Load.Disks;

/// <summary>
/// Sorts the answers of a load into two phases: while the server writes a snapshot, and while it writes none. A
/// snapshot is being written from the creation of its <c>.tmp</c> file until this file is renamed.
/// </summary>
internal sealed class SnapshotPhases
{
    private const string Unfinished = "*.tmp";

    private readonly Lock _looking = new();
    private volatile Phase _current;
    private long _lastAnswer;

    public SnapshotPhases() => _current = Between;

    public Phase During { get; } = new();

    public Phase Between { get; } = new();

    /// <summary>Follows the snapshots in the directory of our durable server, until the result is disposed.</summary>
    public IDisposable Follow(string dataDirectory)
    {
        string snapshots = Path.Combine(dataDirectory, "snap");
        var watcher = new FileSystemWatcher(snapshots) { NotifyFilter = NotifyFilters.FileName };
        watcher.Created += (_, _) => Look(snapshots);
        watcher.Renamed += (_, _) => Look(snapshots);
        watcher.EnableRaisingEvents = true;
        Look(snapshots);
        return watcher;
    }

    /// <summary>Counts an answer in the measured window. Only the generator's thread calls this.</summary>
    public void OnAnswer(long sentAt, long now)
    {
        _current.Add(now - sentAt, _lastAnswer == 0 ? TimeSpan.Zero : Stopwatch.GetElapsedTime(_lastAnswer, now));
        _lastAnswer = now;
    }

    private void Look(string snapshots)
    {
        try
        {
            lock (_looking)
                _current = Directory.EnumerateFiles(snapshots, Unfinished).Any() ? During : Between;
        }
        catch (DirectoryNotFoundException)
        {
            // A late event: the load is over, and the server's directory was deleted.
        }
    }

    /// <summary>The answers of one phase. The time before an answer belongs to the phase of this answer.</summary>
    internal sealed class Phase
    {
        public LatencyHistogram Latency { get; } = new();

        public TimeSpan Time { get; private set; }

        /// <summary>The longest time in which no connection got an answer.</summary>
        public TimeSpan LongestPause { get; private set; }

        public double Throughput => Latency.Count / Time.TotalSeconds;

        public void Add(long latencyTicks, TimeSpan pause)
        {
            Latency.Record(latencyTicks);
            Time += pause;
            if (pause > LongestPause)
                LongestPause = pause;
        }
    }
}
