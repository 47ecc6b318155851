using System.Numerics;
using Coordination.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Sends the newest snapshot to replicas that lack entries which the leader no longer has in memory. A replica confirms
/// each part when it has written it, so that it is not flooded. An interrupted transfer is continued, if possible.
/// </summary>
internal sealed partial class SnapshotSender(
    SnapshotFiles files,
    ReplicaParts parts,
    TimeProvider time,
    ILogger logger,
    IWorkScheduler scheduler,
    Action<Exception> fail)
    : Actor<SnapshotSenderMessage>(scheduler, fail)
{
    /// <summary>
    /// If this many messages wait, the notice of a broken connection is dropped. Its transfer ends for lack of answers.
    /// </summary>
    public const int MostWaitingLosses = 1_024;

    // If a replica asks for nothing for this long, it is gone or a message was lost. The core then decides again.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    // After the last part the replica checks the whole snapshot. It gets this time, and as much again for each GiB.
    private static readonly TimeSpan PatienceAtEnd = TimeSpan.FromMinutes(1);

    // The greatest number of times that the patience is doubled.
    private const int MostDoublings = 5;

    private readonly Dictionary<byte, OutgoingSnapshot> _sendings = [];
    private readonly PartSizes _sizes = new(time);
    private readonly InterruptedSnapshots _interrupted = new(time);
    private readonly SnapshotRequests _requests = new(parts, time);
    private readonly SnapshotHandOver _handOver = new(time);

    // The number of transfers to a replica that took too long. Each of them doubles the patience for the next one.
    // Otherwise a replica with a slow connection or a slow disk would begin again for ever.
    private readonly Dictionary<byte, int> _late = [];

    // The number of transfers to a replica that have failed in a row, for any reason.
    private readonly Dictionary<byte, int> _failures = [];

    // The last complete transfer to a replica.
    private readonly Dictionary<byte, (long Index, long At)> _sent = [];

    private LogPosition _loaded; // The last snapshot that was loaded to check it, and found whole.
    private volatile bool _isSending;

    /// <summary>The time of a tick. A replica gives notice of its transfer every few ticks.</summary>
    public TimeSpan Tick { get; init; }

    /// <summary>Whether a transfer is running, or may be continued. Any thread may ask.</summary>
    public bool IsSending => _isSending;

    protected override void On(List<SnapshotSenderMessage> messages)
    {
        // This disk may be slow. No link waits for it on this thread, as heartbeats would wait too. Answers that come
        // meanwhile wait for the next run, and are not late.
        using ActorThread.Absence absence = ActorThread.Leave();
        long now = time.GetTimestamp();
        foreach (SnapshotSenderMessage message in messages)
            Take(message);

        foreach ((byte peer, OutgoingSnapshot sending) in _sendings.ToArray())
        {
            if (sending.IsDropped)
                GiveUpAfterPause(peer, sending);
            else
                GiveUpIfOverdue(peer, sending, now);
        }

        _interrupted.CloseOld();
        _isSending = _sendings.Count > 0 || !_interrupted.IsEmpty;
    }

    protected override void OnStopped()
    {
        _interrupted.CloseAll();
        foreach (OutgoingSnapshot sending in _sendings.Values)
            sending.File.Dispose();
    }

    private void Take(SnapshotSenderMessage message)
    {
        switch (message)
        {
            case SnapshotSenderMessage.Begin begin:
                Begin(begin.Peer, begin.Term, begin.LogStart, begin.Commit);
                break;
            case SnapshotSenderMessage.Continue next:
                Continue(next.Peer, next.Wanted);
                break;
            case SnapshotSenderMessage.Resume resume:
                ResumeAsFormerLeader(resume.Peer, resume.Index);
                break;
            case SnapshotSenderMessage.Awaited awaited
                when _sendings.GetValueOrDefault(awaited.Peer) is { } known && known.Position.Index == awaited.Index:
                known.Noticed = time.GetTimestamp();
                break;
            case SnapshotSenderMessage.Lost lost when _sendings.TryGetValue(lost.Peer, out OutgoingSnapshot? sending):
                GiveUp(lost.Peer, sending, "the connection broke", mayResume: true); // A part may be lost.
                break;
        }
    }

    private void GiveUpAfterPause(byte peer, OutgoingSnapshot sending)
    {
        if (time.GetElapsedTime(sending.Asked) <= sending.PauseAfterDrop)
            return;
        _late.Remove(peer); // It has answered. More patience would only delay it when it has room again.
        GiveUp(peer, sending, "the replica has dropped it, see its log");
    }

    private void GiveUpIfOverdue(byte peer, OutgoingSnapshot sending, long now)
    {
        int late = _late.GetValueOrDefault(peer);
        TimeSpan patience = IsBeingChecked(sending, now) ? PatienceAtEnd * (1 + (sending.Bytes >> 30)) : Patience;
        patience *= 1 << late;
        if (time.GetElapsedTime(sending.Asked, now) <= patience)
            return;
        _late[peer] = Math.Min(late + 1, MostDoublings);
        GiveUp(peer, sending, $"the replica has not answered for {(long)patience.TotalSeconds} s", mayResume: true);
    }

    // The notices of the replica go on during its check. If they end, the last part or its answer was lost.
    private bool IsBeingChecked(OutgoingSnapshot sending, long now) =>
        sending.AwaitsCheck && time.GetElapsedTime(sending.Noticed, now) <= Patience + (Tick * Standing.PatienceTicks);

    private void Begin(byte peer, long term, long logStart, long commit)
    {
        if (_sendings.Remove(peer, out OutgoingSnapshot? old))
        {
            _interrupted.Add(peer, old);
            CountFailure(peer, old, "the replica needs another one");
        }

        if (_sent.Remove(peer, out (long Index, long At) last) && last.Index < logStart
            && time.GetElapsedTime(last.At) < PatienceAtEnd)
            Log.Outdated(logger, peer, last.Index, logStart);

        OutgoingSnapshot? resumed = _interrupted.Take(peer, logStart)?.Resume(term, _sizes.For(peer, term));
        if ((resumed ?? TryOpenNewest(peer, term, logStart, commit)) is not { } sending)
        {
            parts.Core.Post(new CoreMessage(new RaftInput.SnapshotSent(peer)));
            return;
        }

        _requests.OnTransfer();
        _handOver.OnTransfer();
        _sendings.Add(peer, sending);
        _sizes.OnBegun(peer, sending);
        Continue(peer, sending, 0);
    }

    private void ResumeAsFormerLeader(byte peer, long index)
    {
        if (_interrupted.Take(peer, index) is not { } kept)
            return;

        // The parts keep their term. With the present one, the receiver would take this replica for its leader.
        OutgoingSnapshot sending = kept.Resume(kept.Term, kept.PartBytes);
        _sendings.Add(peer, sending);
        _sizes.OnBegun(peer, sending);
        Continue(peer, sending, 0);
    }

    private OutgoingSnapshot? TryOpenNewest(byte peer, long term, long logStart, long commit)
    {
        try
        {
            OutgoingSnapshot? newest = files.List()
                .Where(position => position.Index >= logStart && position.Index <= commit)
                .Select(position => TryOpen(peer, term, position)).FirstOrDefault(found => found is not null);
            if (newest is null)
                RequestFor(peer, term, logStart);
            return newest;
        }
        catch (StorageException error) when (error.LacksHandles)
        {
            CountFailure(peer, null, "this replica has no free file handle");
            HandOverIfDue(term, parts.Taker.IsTaking);
            return null;
        }
    }

    private OutgoingSnapshot? TryOpen(byte peer, long term, LogPosition position)
    {
        try
        {
            return files.Open(position) is { } file
                ? new OutgoingSnapshot(term, position, file, time) { PartBytes = _sizes.For(peer, term) }
                : null;
        }
        catch (StorageException error) when (error.Fault == StorageFault.Failed && !error.LacksHandles)
        {
            Replace(position, error.Message, isDamaged: false);
            return null;
        }
    }

    private void Continue(byte peer, PeerMessage.SnapshotWanted wanted)
    {
        if (!_sendings.TryGetValue(peer, out OutgoingSnapshot? sending) || sending.Position != wanted.Position)
            return;
        sending.IsDropped = wanted.Offset == 0;
        if (sending.Advances(wanted.Offset) && time.GetElapsedTime(sending.Asked) < Patience / 2)
            _late.Remove(peer); // The link and the disk are fast, so the earlier delays were losses.
        if (wanted.Offset > 0)
            Continue(peer, sending, wanted.Offset);
        else if (sending.FirstOffset > 0)
            End(peer, sending); // The replica has lost the earlier parts. The core asks for a new transfer.
    }

    private void Continue(byte peer, OutgoingSnapshot sending, long offset)
    {
        sending.Noticed = sending.Asked = time.GetTimestamp();
        try
        {
            sending.Bytes = sending.File.Length;
            if (sending.Bytes == 0)
                offset = PeerMessage.SnapshotWanted.Refused; // An emptied file has no part that a replica could refuse.
            if (offset < sending.Bytes)
            {
                Send(peer, sending, offset);
                return;
            }

            _late.Remove(peer);
            if (offset == PeerMessage.SnapshotWanted.Refused && Check(sending) is { } fault)
                Replace(sending.Position, fault, isDamaged: true);
        }
        catch (StorageException error) when (error.Fault == StorageFault.Failed)
        {
            Replace(sending.Position, error.Message, isDamaged: false);
            GiveUp(peer, sending, "the file cannot be read");
            return;
        }
        catch (OperationCanceledException)
        {
            return; // The replica stops.
        }

        if (offset == PeerMessage.SnapshotWanted.Refused)
        {
            GiveUp(peer, sending, sending.Bytes == 0 ? "the file is empty" : "the replica found it damaged");
            return;
        }

        _failures.Remove(peer);
        _sent[peer] = (sending.Position.Index, time.GetTimestamp());
        Log.Sent(logger, sending.Position.Index, peer, sending.Bytes);
        End(peer, sending);
    }

    /// <summary>
    /// Checks a snapshot that the other replica found damaged. Returns the fault of the file on this disk; null if it
    /// has none. A second tree needs much memory, so it is built only if the checksums are right, and only once.
    /// </summary>
    private string? Check(OutgoingSnapshot sending) =>
        LaterVersion.Read(files.Locate(sending.Position), () => FindFault(sending));

    private string? FindFault(OutgoingSnapshot sending)
    {
        string? fault = SnapshotCheck.FindFault(sending.File);
        if (fault is null && _loaded != sending.Position)
        {
            RestoredTree.TryLoad(sending.File, sending.Position, files.Cluster, out fault, isOver: () => IsOver);
            _loaded = fault is null ? sending.Position : default;
        }

        return fault is null ? null : files.Describe(sending.Position, fault);
    }

    /// <summary>
    /// Excludes a bad snapshot, and requests a new one. The core asks for another transfer as soon as this one has
    /// ended.
    /// </summary>
    private void Replace(LogPosition position, string fault, bool isDamaged)
    {
        files.Bases.DistrustAll(); // Even if this snapshot is gone, newer ones may have its base.
        bool isExcluded = false;
        try
        {
            if (!files.List().Contains(position))
                return;
            Log.Damaged(logger, fault);
            isExcluded = true;
            if (isDamaged)
                files.SetAside(position);
            else
                files.PassOver(position);
        }
        catch (StorageException error) when (error.LacksHandles)
        {
            // If the list has failed, the next transfer finds the fault again. Otherwise the file only keeps its name.
        }

        if (isExcluded)
            _requests.Request();
    }

    // The last snapshot was missed, or the log begins after it. Without writes none becomes due.
    private void RequestFor(byte peer, long term, long logStart)
    {
        bool isTaking = parts.Taker.IsTaking; // First, because a snapshot may succeed between the two reads.
        if (parts.Taker.HasMissed)
            HandOverIfDue(term, isTaking);
        if (!_requests.IsDue(logStart))
            return;
        if (_requests.IsLastOutdated)
            CountFailure(peer, null, "writes have outdated the new snapshot before it could be sent");
        _requests.Request();
    }

    // An attempt that is under way may still succeed.
    private void HandOverIfDue(long term, bool isTaking)
    {
        _handOver.OnShortage();
        if (!isTaking && _handOver.TryBegin(term))
            parts.Core.Post(new CoreMessage(new RaftInput.TransferLeadership(0)));
    }

    private void Send(byte peer, OutgoingSnapshot sending, long offset)
    {
        if (offset == 0)
            Log.Sends(logger, sending.Position.Index, peer, sending.Bytes, sending.FirstOffset);
        sending.Confirm(offset);
        while (sending.TryReadPart(out PeerMessage.SnapshotPart? part))
            parts.Peers.Send(peer, part);
        sending.Noticed = sending.Asked = time.GetTimestamp(); // The time of reading is not the replica's.
    }

    private void GiveUp(byte peer, OutgoingSnapshot sending, string reason, bool mayResume = false)
    {
        CountFailure(peer, sending, reason);
        End(peer, sending, mayResume);
    }

    /// <summary>Warns of the first failure in a row, the second, the fourth, and so on.</summary>
    private void CountFailure(byte peer, OutgoingSnapshot? sending, string reason)
    {
        int failures = _failures[peer] = _failures.GetValueOrDefault(peer) + 1;
        if (BitOperations.IsPow2(failures))
            Log.Stopped(logger, peer, sending?.ConfirmedBytes ?? 0, sending?.Bytes ?? 0, reason, failures);
    }

    private void End(byte peer, OutgoingSnapshot sending, bool mayResume = false)
    {
        if (mayResume)
            _interrupted.Add(peer, sending);
        else
            sending.File.Dispose();
        _sendings.Remove(peer);
        parts.Core.Post(new CoreMessage(new RaftInput.SnapshotSent(peer)));
    }
}
