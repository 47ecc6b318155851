using System.Numerics;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Raft.Messages;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Receives a snapshot from the leader, and informs the core when it is complete and durable. The snapshot is loaded
/// first to check it. If it is damaged, it is refused, and the leader sends another. A message without a part lets it
/// end a transfer that is overdue.
/// </summary>
internal sealed partial class SnapshotReceiver(
    SnapshotFiles files,
    ReplicaParts parts,
    TimeProvider time,
    ILogger logger,
    IWorkScheduler scheduler,
    Action<Exception> fail)
    : Actor<(byte Peer, PeerMessage.SnapshotPart? Part)>(scheduler, fail)
{
    /// <summary>The parts of a transfer, of one that continues it, and of a new one.</summary>
    public const int MostWaitingParts = 3 * OutgoingSnapshot.MostUnconfirmedParts;

    private SnapshotFileWriter? _file;
    private LogPosition _position;
    private long _bytes;
    private byte _sender;
    private long _term; // Of the newest part of the transfer.
    private int _failures; // The number of transfers that have stopped since the last complete one.
    private RestoredTree? _checked; // The last complete snapshot, until it is taken.
    private volatile IncomingSnapshot? _incoming;

    /// <summary>The present transfer; null if there is none. Any thread may ask.</summary>
    public IncomingSnapshot? Incoming => _incoming;

    /// <summary>Whether no part has come for so long that the leader will not continue. Any thread may ask.</summary>
    public bool IsOverdue =>
        _incoming is { } incoming && time.GetElapsedTime(incoming.LastPartAt) > InterruptedSnapshots.Patience;

    /// <summary>Whether a transfer from a replica goes on. Any thread may ask.</summary>
    public bool GetsPartsOf(byte sender) =>
        _incoming is { } incoming && incoming.Sender == sender && !incoming.HasStalled(time);

    /// <summary>
    /// Returns a snapshot that was loaded to check it, and forgets it. Returns null if the last one has another
    /// position, or was taken already. Any thread may call this.
    /// </summary>
    public RestoredTree? TakeChecked(LogPosition position)
    {
        RestoredTree? last = Interlocked.Exchange(ref _checked, null);
        return last?.Header.Position == position ? last : null;
    }

    /// <summary>
    /// Forgets a checked snapshot that is not newer than an index. It is never installed if the log already had its
    /// entries. Any thread may call this.
    /// </summary>
    public void ForgetCheckedUpTo(long index)
    {
        if (Volatile.Read(ref _checked) is { } last && last.Header.Position.Index <= index)
            Interlocked.CompareExchange(ref _checked, null, last);
    }

    protected override void On(List<(byte Peer, PeerMessage.SnapshotPart? Part)> messages)
    {
        // A part takes a sync, and the last one seconds. Neither the core nor a link waits for that on this thread.
        using ActorThread.Absence absence = ActorThread.Leave();
        foreach ((byte peer, PeerMessage.SnapshotPart? part) in messages)
        {
            if (part is not null)
                TryTake(peer, part);
        }

        if (IsOverdue)
            GiveUp($"no part has come for {(long)InterruptedSnapshots.Patience.TotalSeconds} s");
    }

    protected override void OnStopped() => EndForGood();

    private void TryTake(byte peer, PeerMessage.SnapshotPart part)
    {
        try
        {
            Take(peer, part);
        }
        catch (OperationCanceledException)
        {
            EndForGood(); // The replica stops.
        }
        catch (StorageException error) when (error.LacksHandles || error.Fault == StorageFault.Full)
        {
            CountFailure(error.LacksHandles ? "this replica has no free file handle" : "this replica's disk is full");
            End();

            // The leader then awaits no check. It begins again after a pause.
            parts.Peers.Send(peer, new PeerMessage.SnapshotWanted(part.Position, Offset: 0));
        }
        catch (StorageException)
        {
            EndForGood(); // The replica fails.
            throw;
        }
    }

    private void Take(byte peer, PeerMessage.SnapshotPart part)
    {
        if (Volatile.Read(ref _checked) is { } whole && whole.Header.Position == part.Position)
        {
            // The sender has repeated a part during the check.
            TellCore(peer, part, whole);
            parts.Peers.Send(peer, new PeerMessage.SnapshotWanted(part.Position, part.Length));
            return;
        }

        // A late first part must not discard the later ones. The leader would go on behind them.
        bool isLate = _file is not null
            && (part.Term < _term || (IsOfTransfer(peer, part) && _file.Length > part.Bytes.Length));
        if (part.Offset == 0 && !isLate && !PlantedBugs.IsOn(PlantedBugs.IgnoresSnapshots))
            Begin(peer, part);
        if (_file is null || !IsOfTransfer(peer, part))
        {
            parts.Peers.Send(peer, new PeerMessage.SnapshotWanted(part.Position, Offset: 0));
            return;
        }

        _term = Math.Max(_term, part.Term);
        if (part.Offset > _file.Length)
            return; // A part before it was lost.

        // After an interruption the leader repeats the bytes whose confirmation it lacks.
        long wanted = part.Offset + part.Bytes.Length;
        if (wanted > _file.Length)
            _file.Write(part.Bytes.Span[(int)(_file.Length - part.Offset)..]);
        TimeSpan interval = _incoming is { } before ? time.GetElapsedTime(before.LastPartAt) : TimeSpan.Zero;
        _incoming = new IncomingSnapshot(_position.Index, peer, time.GetTimestamp(), interval, wanted == part.Length);
        if (wanted == part.Length && !TryInstall(_file, peer, part))
            wanted = PeerMessage.SnapshotWanted.Refused;
        parts.Peers.Send(peer, new PeerMessage.SnapshotWanted(part.Position, wanted));
    }

    private bool IsOfTransfer(byte peer, PeerMessage.SnapshotPart part) =>
        _sender == peer && _position == part.Position && _bytes == part.Length;

    private bool TryInstall(SnapshotFileWriter file, byte peer, PeerMessage.SnapshotPart part)
    {
        Volatile.Write(ref _checked, null); // The core may not have needed it. It would be a third tree.
        string? fault = null;
        RestoredTree? tree = LaterVersion.Read(
            $"The snapshot from replica {peer}",
            () => RestoredTree.TryLoad(file.File, part.Position, files.Cluster, out fault, isOver: () => IsOver));
        if (tree is not null)
        {
            file.Commit();
            _failures = 0;
            Log.Received(logger, part.Position.Index, peer, part.Length);
            parts.Taker.LastZxid = tree.Tree.LastZxid.Value;
            Volatile.Write(ref _checked, tree);
            TellCore(peer, part, tree);
        }
        else
        {
            Log.Refused(logger, part.Position.Index, peer, fault!); // Not null: it was not loaded.
        }

        End();
        return tree is not null;
    }

    private void TellCore(byte peer, PeerMessage.SnapshotPart part, RestoredTree tree)
    {
        var received = new SnapshotReceived(part.Term, part.Position, tree.Header.Members);
        parts.Core.Post(new CoreMessage(new RaftInput.Receive(peer, received)));
    }

    private void Begin(byte peer, PeerMessage.SnapshotPart first)
    {
        GiveUp("the leader has begun another one");
        (_sender, _term, _position, _bytes) = (peer, first.Term, first.Position, first.Length);
        Log.Receives(logger, _position.Index, peer, _bytes);
        files.MakeRoomFor(_position);
        _file = files.Create(_position, isReceived: true);
    }

    /// <summary>Ends any transfer.</summary>
    private void GiveUp(string reason)
    {
        if (_file is not null)
            CountFailure(reason);
        End();
    }

    /// <summary>Warns of the first failure in a row, the second, the fourth, and so on.</summary>
    private void CountFailure(string reason)
    {
        if (BitOperations.IsPow2(++_failures))
            Log.Stopped(logger, _sender, _file?.Length ?? 0, _bytes, reason, _failures);
    }

    private void End()
    {
        using SnapshotFileWriter? file = _file;
        _file = null;
        _incoming = null;
    }

    private void EndForGood()
    {
        try
        {
            End();
        }
        catch (StorageException)
        {
            // The file is closed, and the next start deletes it.
        }
    }
}
