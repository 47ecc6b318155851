using Coordination.Internal;
using Coordination.Recipes.Containers.Following;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.KeptEphemerals;
using Coordination.Recipes.WaitingLine;
using Coordination.Requests;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Containers.Records;

/// <summary>
/// Keeps the records of one host as they are wanted. Each record has its own loop, which ends when there is nothing to
/// do: so a record waits for no other one, and several changes of a record become one write. A write takes effect only
/// while this process has the host.
/// </summary>
/// <param name="client">The client.</param>
/// <param name="logger">The log.</param>
/// <param name="mode">The kind of the znodes: ephemeral or persistent.</param>
/// <param name="rights">Finds the ACL of records; null if all have the default ACL of the client.</param>
internal sealed partial class RecordMirror(
    ICoordinationClient client, ILogger logger, CreateMode mode = CreateMode.Ephemeral,
    TenantRights? rights = null)
{
    // The latest agent of a host has its records, so nobody waits for the end of the session.
    private static readonly CreateOptions ForPlace = new() { IsForPlace = true };

    private readonly Lock _sync = new();
    private readonly Dictionary<ZPath, MirroredRecord> _records = [];
    private readonly OpenWork _work = new();
    private readonly CancellationTokenSource _end = new(); // Never disposed: loops may look at it late.
    private PresentZnode? _host;
    private volatile bool _isOver;
    private long _writeCount;

    /// <summary>
    /// Called when a record is in the tree as it is wanted, or was refused. The call may come so late that something
    /// else is wanted by then: <see cref="IsSettled"/> tells.
    /// </summary>
    public Action<ZPath>? Settled { get; set; }

    /// <summary>
    /// The number of containers that have a record that is wanted. All records of a container have the same name.
    /// </summary>
    public int Count
    {
        get
        {
            lock (_sync)
            {
                return _records.Where(static one => one.Value.Wanted is not null)
                    .Select(static one => one.Key.Name.ToString()).Distinct().Count();
            }
        }
    }

    /// <summary>Whether the ensemble has refused the last write of a record.</summary>
    public bool HasRefused()
    {
        lock (_sync)
            return _records.Values.Any(static record => record.IsRefused);
    }

    /// <summary>How often a record was created, changed or deleted.</summary>
    public long WriteCount => Interlocked.Read(ref _writeCount);

    /// <summary>
    /// Notes what a record is to be. <see cref="Push"/> begins the write. So a caller can note under its lock, and
    /// write without it.
    /// </summary>
    /// <param name="path">The znode.</param>
    /// <param name="data">The data; null for no record.</param>
    public void Want(ZPath path, byte[]? data)
    {
        lock (_sync)
        {
            MirroredRecord record = Find(path);
            (record.Wanted, record.IsDecided) = (data, true);
        }
    }

    /// <summary>
    /// Takes over a record of this host that is in the tree already. Nothing is written until the record is wanted, or
    /// until <see cref="DecideRest"/>.
    /// </summary>
    public void Adopt(in ZNode found)
    {
        lock (_sync)
        {
            MirroredRecord record = Find(found.Path);
            if (record.IsBusy)
                return;
            if (!record.IsDecided)
                record.Seen = RecordSight.Of(found.Stat, found.Data);
            else if (!record.Seen.Is(found.Stat))
                record.Seen = RecordSight.InDoubt; // What was found may be older than the last write.
        }
    }

    /// <summary>Begins to write a record, unless its loop runs already.</summary>
    public void Push(ZPath path)
    {
        MirroredRecord? record;
        lock (_sync)
        {
            if (!_records.TryGetValue(path, out record) || record.IsBusy || !record.IsDecided)
                return;
            (record.IsBusy, record.IsRefused) = (true, false);
        }

        _work.Add(RunAsync(path, record));
    }

    /// <summary>Whether a record is in the tree as it is wanted at this moment, or was refused.</summary>
    public bool IsSettled(ZPath path)
    {
        lock (_sync)
            return _records.TryGetValue(path, out MirroredRecord? record) && record.IsSettled;
    }

    /// <summary>Looks at all records: somebody may have deleted one, and a refusal may have lost its reason.</summary>
    public void Recheck() => PushAll(static one =>
    {
        if (!one.IsBusy)
            one.Seen = RecordSight.InDoubt;
    });

    /// <summary>
    /// Looks at all records in each new session: most ephemeral ones have gone with the session before. Call it before
    /// <see cref="Push"/>.
    /// </summary>
    /// <param name="host">The znode by which this process has the host.</param>
    /// <param name="over">Ends the work.</param>
    public async Task FollowSessionsAsync(PresentZnode host, CancellationToken over)
    {
        _host = host;
        ICoordinationSession last = client.Session;
        try
        {
            await foreach (ConnectionChange change in client.WatchConnectionAsync(over).ConfigureAwait(false))
            {
                if (change.State != ConnectionState.Connected || ReferenceEquals(last, client.Session))
                    continue;
                last = client.Session;
                await ReturnAsync(host, over).ConfigureAwait(false);
                Recheck();
            }
        }
        catch (Exception end) when (end is OperationCanceledException or InvalidOperationException)
        {
            // The owner of the records or its client has ended, or another process has the host.
        }
    }

    /// <summary>Removes the records that were adopted and never wanted: their containers have ended.</summary>
    public void DecideRest() => PushAll(static one => one.IsDecided = true);

    /// <summary>
    /// Waits until every record is as it is wanted now, or was refused. Returns false if the writes have ended before.
    /// </summary>
    public async Task<bool> PresentAsync()
    {
        await _work.PresentAsync().ConfigureAwait(false);
        return !_isOver;
    }

    /// <summary>Removes all records. Waits for the ensemble no longer than the session stands.</summary>
    public async Task LeaveAsync()
    {
        using CancellationTokenRegistration gone = client.Session.OwnLost().UnsafeRegister(
            static state => ((CancellationTokenSource)state!).Cancel(), _end); // Not null: it is the state passed in.
        PushAll(static one =>
        {
            one.Wanted = null;
            one.IsDecided = true;
        });
        await _work.EndAsync().ConfigureAwait(false);
    }

    /// <summary>Stops all writes at once. The records stay, and belong to somebody else.</summary>
    public async Task StopAsync()
    {
        _end.Cancel();
        await _work.EndAsync().ConfigureAwait(false);
        lock (_sync)
        {
            foreach ((ZPath path, MirroredRecord record) in _records)
                Hold(path, record, isWanted: false);
            _records.Clear();
        }
    }

    /// <summary>Waits until the znode of the host is there in the present session.</summary>
    private static async ValueTask ReturnAsync(PresentZnode host, CancellationToken over)
    {
        try
        {
            await ConfirmAsync(host, over).ConfigureAwait(false);
        }
        catch (RequestRejectedException)
        {
            // Each record is refused for the same reason, and tried again later.
        }
    }

    /// <summary>Looks whether this process has the host, and waits until it has.</summary>
    /// <exception cref="InvalidOperationException">Another process has taken the host.</exception>
    /// <exception cref="RequestRejectedException">The ensemble refuses the znode of the host.</exception>
    private static ValueTask ConfirmAsync(PresentZnode host, CancellationToken over) =>
        host.SetAsync(host.Wanted.Data, subject: null, over); // It has this data already, so nothing is written.

    private void PushAll(Action<MirroredRecord> change)
    {
        ZPath[] all;
        lock (_sync)
        {
            foreach (MirroredRecord record in _records.Values)
                change(record);
            all = [.. _records.Keys];
        }

        foreach (ZPath path in all)
            Push(path);
    }

    /// <summary>Call it under the lock.</summary>
    private MirroredRecord Find(ZPath path)
    {
        if (_records.TryGetValue(path, out MirroredRecord? record))
            return record;
        record = new MirroredRecord();
        _records.Add(path, record);
        return record;
    }

    private async Task RunAsync(ZPath path, MirroredRecord record)
    {
        try
        {
            Job job;
            while (TryBegin(path, record, out job))
            {
                RecordSight seen = await StepAsync(path, job).ConfigureAwait(false);
                lock (_sync)
                    record.Seen = seen;
            }

            if (job.Seen.Data is not null)
                Settled?.Invoke(path);
        }
        catch (RequestRejectedException refused)
        {
            // A right may be granted, and a quota raised. The next look at all records tries again.
            Log.Refused(logger, path, LoggedReason.Of(refused));
            lock (_sync)
                (record.IsBusy, record.IsRefused) = (false, true);
            Settled?.Invoke(path);
        }
        catch (Exception over) when (over is OperationCanceledException or InvalidOperationException)
        {
            // The owner of the records or its client has ended, or another process has the host, and the records too.
            _isOver = true;
        }
    }

    /// <summary>Decides the next step. Returns false if there is none: then the loop has ended.</summary>
    private bool TryBegin(ZPath path, MirroredRecord record, out Job job)
    {
        lock (_sync)
        {
            SessionId owner = mode == CreateMode.Ephemeral ? client.Session.Id : SessionId.None;
            job = new Job(
                RecordRule.Decide(record.Wanted, record.Seen, owner), record.Wanted ?? [], record.Seen);
            Hold(path, record, record.Wanted is not null);
            if (job.Step != RecordStep.Rest)
                return true;
            record.IsBusy = false;
            if (record.Wanted is null)
                _records.Remove(path);
            return false;
        }
    }

    /// <summary>
    /// Tells the client whether the znode may stay if the client has given up its session and takes it up again.
    /// </summary>
    private void Hold(ZPath path, MirroredRecord record, bool isWanted)
    {
        if (mode != CreateMode.Ephemeral || client.Session is not IHoldingSession session
            || isWanted == record.KeptSince.HasValue)
            return;
        if (record.KeptSince is { } since)
            session.Forget(path, since);
        record.KeptSince = isWanted ? session.Keep(path) : null;
    }

    private async ValueTask<RecordSight> StepAsync(ZPath path, Job job)
    {
        try
        {
            return await DoAsync(path, job).ConfigureAwait(false);
        }
        catch (Exception cut) when (cut is OutcomeUnknownException or SessionExpiredException)
        {
            // A server that has failed may fail again at once.
            if (cut is OutcomeUnknownException { Code: not ErrorCode.ConnectionLoss })
                await PassingRefusal.PassAsync(client, _end.Token).ConfigureAwait(false);
            return RecordSight.InDoubt;
        }
        catch (RequestRejectedException overtaken) when (overtaken.Code is ErrorCode.NodeExists or ErrorCode.BadVersion)
        {
            return RecordSight.InDoubt;
        }
        catch (RequestRejectedException missing) when (
            missing.Code == ErrorCode.NoNode && job.Step != RecordStep.Prepare)
        {
            return job.Step == RecordStep.Create ? RecordSight.Orphaned : RecordSight.Absent;
        }
        catch (RequestRejectedException busy) when (PassingRefusal.Is(busy))
        {
            await PassingRefusal.PassAsync(client, _end.Token).ConfigureAwait(false);
            return job.Seen;
        }
    }

    private async ValueTask<RecordSight> DoAsync(ZPath path, Job job)
    {
        switch (job.Step)
        {
            case RecordStep.Look:
                return RecordSight.Of(await client.TryGetAsync(path, _end.Token).ConfigureAwait(false));
            case RecordStep.Prepare:
                await TenantRights.PrepareAsync(client, rights, path, _end.Token).ConfigureAwait(false);
                return RecordSight.Absent;
            default:
                return await WriteAsync(path, job).ConfigureAwait(false);
        }
    }

    /// <summary>Writes a record, unless another process has taken the host.</summary>
    private async ValueTask<RecordSight> WriteAsync(ZPath path, Job job)
    {
        PresentZnode host = _host!; // Not null: the sessions are followed before the first record is written.
        ICoordinationTransaction transaction = client.Transaction();
        if (!host.TryGuard(transaction))
        {
            await ConfirmAsync(host, _end.Token).ConfigureAwait(false);
            return RecordSight.InDoubt;
        }

        Add(transaction, path, job);
        IReadOnlyList<OperationResult> results;
        try
        {
            results = await transaction.CommitAsync(ForPlace, _end.Token).ConfigureAwait(false);
        }
        catch (TransactionRejectedException lost) when (
            lost.FailedIndex == 0 && lost.Code is ErrorCode.NoNode or ErrorCode.BadVersion)
        {
            // The znode of the host is another one.
            await ConfirmAsync(host, _end.Token).ConfigureAwait(false);
            return RecordSight.InDoubt;
        }

        Tell(path, job.Step);
        if (job.Step == RecordStep.Delete)
            return RecordSight.Absent;

        // Apache ZooKeeper before 3.8.1 and 3.9 answers a create in a transaction without its stat (ZOOKEEPER-4026).
        return results[^1].Stat is { } told && told.Czxid != Zxid.None
            ? RecordSight.Of(told, job.Data) : RecordSight.InDoubt;
    }

    private void Add(ICoordinationTransaction transaction, ZPath path, Job job)
    {
        if (job.Step is RecordStep.Delete or RecordStep.Replace)
            transaction.Delete(path, job.Seen.Version);
        if (job.Step is RecordStep.Create or RecordStep.Replace)
            transaction.Create(path, job.Data, mode, rights?.OptionsFor(path));
        if (job.Step == RecordStep.Set)
            transaction.Set(path, job.Data, job.Seen.Version);
    }

    private void Tell(ZPath path, RecordStep step)
    {
        Interlocked.Increment(ref _writeCount);
        if (step == RecordStep.Delete)
            Log.Removed(logger, path);
        else
            Log.Written(logger, path);
    }

    /// <param name="Step">What is to be done.</param>
    /// <param name="Data">The data that is wanted.</param>
    /// <param name="Seen">What was believed of the record when the step was decided.</param>
    private readonly record struct Job(RecordStep Step, byte[] Data, RecordSight Seen);
}
