using System.Numerics;
using Coordination.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Sends the newest snapshot to replicas that lack entries which the leader no longer has in memory. A replica asks for
/// the next part when it has written the last one, so that it is not flooded.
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
    private const int PartBytes = 1 << 20;

    // If a replica asks for nothing for this long, it is gone or a message was lost. The core then decides again.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    // After the last part the replica checks the whole snapshot, which takes seconds for a million znodes.
    // A snapshot of one part needs no such time.
    private static readonly TimeSpan PatienceAtEnd = TimeSpan.FromMinutes(1);

    // The greatest number of times that the patience is doubled.
    private const int MostDoublings = 5;

    private readonly Dictionary<byte, Sending> _sendings = [];

    // The number of transfers to a replica that took too long. Each of them doubles the patience for the next one.
    // Otherwise a replica with a slow connection or a slow disk would begin again for ever.
    private readonly Dictionary<byte, int> _late = [];

    // The number of transfers to a replica that have failed in a row, for any reason.
    private readonly Dictionary<byte, int> _failures = [];

    // The requests for a new snapshot since the last transfer began. Each doubles the time until the next one.
    private int _requests;
    private long _requestedAt;
    private volatile bool _isSending;

    /// <summary>Whether a transfer is running. Any thread may ask.</summary>
    public bool IsSending => _isSending;

    protected override void On(List<SnapshotSenderMessage> messages)
    {
        foreach (SnapshotSenderMessage message in messages)
        {
            if (message.Wanted is { } wanted)
                Continue(message.Peer, wanted);
            else if (message.Term > 0)
                Begin(message.Peer, message.Term, message.LogStart);
            else if (_sendings.TryGetValue(message.Peer, out Sending? lost))
                GiveUp(message.Peer, lost, "the connection broke"); // A part may be lost.
        }

        foreach ((byte peer, Sending sending) in _sendings.ToArray())
        {
            int late = _late.GetValueOrDefault(peer);
            bool isChecked = sending.IsAllSent && sending.Bytes > PartBytes;
            TimeSpan patience = (isChecked ? PatienceAtEnd : Patience) * (1 << late);
            if (time.GetElapsedTime(sending.Asked) <= patience)
                continue;
            _late[peer] = Math.Min(late + 1, MostDoublings);
            GiveUp(peer, sending, $"the replica has not answered for {(long)patience.TotalSeconds} s");
        }

        _isSending = _sendings.Count > 0;
    }

    protected override void OnStopped()
    {
        foreach (Sending sending in _sendings.Values)
            sending.File.Dispose();
    }

    private void Begin(byte peer, long term, long logStart)
    {
        if (_sendings.Remove(peer, out Sending? old))
        {
            old.File.Dispose();
            CountFailure(peer, old, "the replica needs another one");
        }

        if (TryOpenNewest(peer, term, logStart) is not { } sending)
        {
            parts.Core.Post(new CoreMessage(new RaftInput.SnapshotSent(peer)));
            return;
        }

        _requests = 0;
        _sendings.Add(peer, sending);
        Continue(peer, sending, 0);
    }

    private Sending? TryOpenNewest(byte peer, long term, long logStart)
    {
        try
        {
            Sending? newest = files.List().Where(position => position.Index >= logStart)
                .Select(position => TryOpen(term, position)).FirstOrDefault(found => found is not null);
            if (newest is null && time.GetElapsedTime(_requestedAt) >= Patience * (1 << _requests))
                RequestSnapshot(); // One was missed, or the start has gone past it. Without writes none becomes due.
            return newest;
        }
        catch (StorageException error) when (error.LacksHandles)
        {
            CountFailure(peer, null, "this replica has no free file handle");
            return null;
        }
    }

    private Sending? TryOpen(long term, LogPosition position)
    {
        try
        {
            return files.Open(position) is { } file ? new Sending(term, position, file) : null;
        }
        catch (StorageException error) when (error.Fault == StorageFault.Failed && !error.LacksHandles)
        {
            Replace(position, error.Message, isDamaged: false);
            return null;
        }
    }

    private void Continue(byte peer, PeerMessage.SnapshotWanted wanted)
    {
        if (_sendings.TryGetValue(peer, out Sending? sending) && sending.Position == wanted.Position)
            Continue(peer, sending, wanted.Offset);
    }

    private void Continue(byte peer, Sending sending, long offset)
    {
        sending.Asked = time.GetTimestamp();
        try
        {
            sending.Bytes = sending.File.Length;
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

        if (offset == PeerMessage.SnapshotWanted.Refused)
        {
            GiveUp(peer, sending, "the replica found it damaged");
            return;
        }

        _failures.Remove(peer);
        Log.Sent(logger, sending.Position.Index, peer, sending.Bytes);
        End(peer, sending);
    }

    /// <summary>
    /// Checks a snapshot that the other replica found damaged. Returns the fault of the file on this disk; null if it
    /// has none.
    /// </summary>
    private string? Check(Sending sending) =>
        RestoredTree.TryLoad(sending.File, sending.Position, files.Cluster, out string? fault) is null
            ? files.Describe(sending.Position, fault!) // Not null: it was not loaded.
            : null;

    /// <summary>
    /// Excludes a bad snapshot, and requests a new one. The core asks for another transfer as soon as this one has
    /// ended.
    /// </summary>
    private void Replace(LogPosition position, string fault, bool isDamaged)
    {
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
            RequestSnapshot();
    }

    private void RequestSnapshot()
    {
        (_requestedAt, _requests) = (time.GetTimestamp(), Math.Min(_requests + 1, MostDoublings));
        parts.Applier.Post(ApplierMessage.TakeSnapshot.Instance);
    }

    private void Send(byte peer, Sending sending, long offset)
    {
        if (offset == 0)
            Log.Sends(logger, sending.Position.Index, peer, sending.Bytes);
        sending.ConfirmedBytes = offset;
        byte[] part = new byte[Math.Min(PartBytes, sending.File.Length - offset)];
        int read = sending.File.Read(offset, part);
        sending.IsAllSent = offset + read == sending.File.Length;
        parts.Peers.Send(peer, new PeerMessage.SnapshotPart(
            sending.Term, sending.Position, offset, sending.File.Length, part.AsMemory(0, read)));
    }

    private void GiveUp(byte peer, Sending sending, string reason)
    {
        CountFailure(peer, sending, reason);
        End(peer, sending);
    }

    /// <summary>Warns of the first failure in a row, the second, the fourth, and so on.</summary>
    private void CountFailure(byte peer, Sending? sending, string reason)
    {
        int failures = _failures[peer] = _failures.GetValueOrDefault(peer) + 1;
        if (BitOperations.IsPow2(failures))
            Log.Stopped(logger, peer, sending?.ConfirmedBytes ?? 0, sending?.Bytes ?? 0, reason, failures);
    }

    private void End(byte peer, Sending sending)
    {
        sending.File.Dispose();
        _sendings.Remove(peer);
        parts.Core.Post(new CoreMessage(new RaftInput.SnapshotSent(peer)));
    }

    private sealed record Sending(long Term, LogPosition Position, IStorageFile File)
    {
        public long Asked { get; set; }

        public long Bytes { get; set; }

        public long ConfirmedBytes { get; set; }

        public bool IsAllSent { get; set; }
    }
}
