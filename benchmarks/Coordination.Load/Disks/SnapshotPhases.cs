using System.Diagnostics;
using Coordination.Load.Measuring;

namespace Coordination.Load.Disks;

/// <summary>
/// Sorts the answers of a load into two phases: while the server writes a snapshot, and while it writes none. A
/// snapshot is being written from the creation of its <c>.tmp</c> file until this file is renamed.
/// </summary>
internal sealed class SnapshotPhases : IDisposable
{
    private const string Unfinished = "*.tmp";

    private static readonly TimeSpan TimeToFreeFiles = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LongestSnapshot = TimeSpan.FromMinutes(2);

    private readonly Lock _looking = new();
    private readonly FileSystemWatcher? _watcher;
    private volatile Phase _current;
    private long _lastAnswer;

    /// <param name="dataDirectory">The directory of our durable server; null for a server without snapshots.</param>
    public SnapshotPhases(string? dataDirectory)
    {
        _current = Between;
        if (dataDirectory is null)
            return;
        string snapshots = Path.Combine(dataDirectory, "snap");
        _watcher = new FileSystemWatcher(snapshots) { NotifyFilter = NotifyFilters.FileName };
        _watcher.Created += (_, _) => Look(snapshots);
        _watcher.Renamed += (_, _) => Look(snapshots);
        _watcher.Deleted += (_, _) => Look(snapshots);
        _watcher.EnableRaisingEvents = true;
        Look(snapshots);
    }

    public Phase During { get; } = new();

    public Phase Between { get; } = new();

    /// <summary>The answers of the present turn before its first snapshot.</summary>
    public Part Before { get; private set; }

    /// <summary>The answers of the present turn from its first snapshot on.</summary>
    public Part After { get; private set; }

    public void BeginTurn() => Before = After = default;

    /// <summary>Ends a load. Returns when the server is quiet, so that it does not disturb the next one.</summary>
    public async Task EndTurnAsync()
    {
        _lastAnswer = 0;
        long began = Stopwatch.GetTimestamp();
        for (bool wasWriting = true; wasWriting || _current == During;)
        {
            if (Stopwatch.GetElapsedTime(began) > LongestSnapshot)
                throw new TimeoutException("The server does not finish its snapshot.");
            wasWriting = _current == During;
            await Task.Delay(TimeToFreeFiles);
        }
    }

    public void Dispose() => _watcher?.Dispose();

    /// <summary>Counts an answer in the measured window. Only the generator's thread calls this.</summary>
    public void OnAnswer(long sentAt, long now)
    {
        TimeSpan pause = _lastAnswer == 0 ? TimeSpan.Zero : Stopwatch.GetElapsedTime(_lastAnswer, now);
        Phase phase = _current;
        phase.Add(now - sentAt, pause);
        if (phase == Between && After.Answers == 0)
            Before = Before.With(pause);
        else
            After = After.With(pause);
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

        /// <summary>The times of more than a millisecond in which no connection got an answer.</summary>
        public List<TimeSpan> Pauses { get; } = [];

        public double Throughput => Latency.Count / Time.TotalSeconds;

        public void Add(long latencyTicks, TimeSpan pause)
        {
            Latency.Record(latencyTicks);
            Time += pause;
            if (pause.Ticks > TimeSpan.TicksPerMillisecond)
                Pauses.Add(pause);
        }
    }

    internal readonly record struct Part(long Answers, TimeSpan Time)
    {
        public double Throughput => Answers / Time.TotalSeconds;

        public Part With(TimeSpan pause) => new(Answers + 1, Time + pause);
    }
}
