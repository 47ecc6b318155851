using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using Coordination.Load.Disks;
using Coordination.Load.Raw;

namespace Coordination.Load.Servers;

/// <summary>
/// The group commit of a durable <see cref="BareServer"/>. It holds answers until a sync is done. The server's thread
/// syncs, which saves thread switches. Or a second thread does nothing else, which keeps the disk busy.
/// </summary>
internal sealed class BareCommits
{
    private readonly BareLog _log;
    private readonly BareSegments? _segments;
    private readonly BareFollowers? _followers;
    private readonly bool _hasThread;
    private readonly object _gate = new();
    private readonly ConcurrentQueue<BareBatch> _durable = [];
    private readonly ConcurrentQueue<BareBatch> _spare = [];
    private BareBatch _filling = new();
    private long _records;
    private long _syncs;
    private TimeSpan _syncing;

    /// <param name="folder">The folder for the log.</param>
    /// <param name="syncs">How the log is written.</param>
    /// <param name="wake">Wakes the server's thread after a sync by a second thread.</param>
    public BareCommits(string folder, BareSyncs syncs, Action wake)
    {
        (_log, _hasThread) = (new BareLog(folder), syncs is BareSyncs.Apart or BareSyncs.WithSegments);
        _followers = syncs == BareSyncs.Replicated ? new BareFollowers(folder) : null;
        _segments = syncs == BareSyncs.WithSegments ? new BareSegments(folder) : null;
        if (_hasThread)
            new Thread(() => SyncForEver(wake)) { IsBackground = true }.Start();
    }

    /// <summary>The answer to <c>mntr</c>, with the names that <see cref="LogActivity"/> reads.</summary>
    public byte[] Figures => Encoding.ASCII.GetBytes(FormattableString.Invariant(
        $"zk_raft_commit\t{_records}\nzk_cnt_fsynctime\t{_syncs}\nzk_sum_fsynctime\t{_syncing.TotalMilliseconds:0}\n"));

    /// <summary>Adds the requests of one receive to the next commit.</summary>
    public void Add(RawSocket socket, ReadOnlySpan<byte> requests, int count, ReadOnlySpan<byte> answers)
    {
        lock (_gate)
        {
            _filling.Add(socket, requests, count, answers);
            Monitor.Pulse(_gate);
        }
    }

    /// <summary>Sends the answers to durable requests. Without a second thread it first makes all durable.</summary>
    public void Commit()
    {
        if (!_hasThread && _filling.Count > 0)
            SyncNext();
        while (_durable.TryDequeue(out BareBatch? batch))
        {
            batch.Answer();
            _spare.Enqueue(batch);
        }
    }

    private void SyncForEver(Action wake)
    {
        while (true)
        {
            SyncNext();
            wake();
        }
    }

    private void SyncNext()
    {
        BareBatch batch;
        lock (_gate)
        {
            while (_filling.Count == 0)
                Monitor.Wait(_gate);
            (batch, _filling) = (_filling, _spare.TryDequeue(out BareBatch? spare) ? spare : new BareBatch());
        }

        _followers?.Send(batch.Requests);
        long began = Stopwatch.GetTimestamp();
        _log.Commit(batch.Requests);
        (_records, _syncs, _syncing) = (_records + batch.Count, _syncs + 1, _syncing + Stopwatch.GetElapsedTime(began));
        _segments?.Use(batch.Requests.Length);
        _followers?.WaitForOne();
        _durable.Enqueue(batch);
    }
}
