using System.Runtime.InteropServices;
using Coordination.Ensemble.Internal;
using Coordination.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Writes to the log, and informs the core when the data is durable. All waiting writes share one sync.
/// </summary>
internal sealed class WriterActor(
    WriteAheadLog log,
    ReplicaParts parts,
    Action<StorageException> warn,
    TimeProvider clock,
    IWorkScheduler scheduler,
    Action<Exception> fail)
    : Actor<WriterMessage>(scheduler, fail)
{
    private readonly List<LogWrite> _writes = [];
    private StorageException? _shortage;

    /// <summary>The durations of writes with their sync. Writes that share a sync count once.</summary>
    public LatencyHistogram Writes { get; } = new();

    protected override bool MayBlock => false;

    protected override void On(List<WriterMessage> messages)
    {
        long sequence = 0;
        foreach (WriterMessage message in messages)
        {
            if (message.Append is { } append)
            {
                sequence = append.Sequence;
                Add(append);
            }
            else if (message.Snapshot is { } snapshot)
            {
                Flush();
                log.SnapshotAt(snapshot);
            }
        }

        Flush();
        foreach (WriterMessage message in messages)
            SendPromises(message.Append);
        if (log.Shortage is { } shortage && shortage != _shortage)
        {
            warn(_shortage = shortage);
            parts.Applier.Post(ApplierMessage.TakeSnapshot.Instance); // Older parts of the log can be deleted after it.
        }

        if (sequence > 0)
            parts.Core.Post(new CoreMessage(new RaftInput.Persisted(sequence)));
    }

    private void Add(RaftOutput.Append append)
    {
        if (append.Snapshot is { } installed)
        {
            Flush();
            log.InstalledAt(installed);
        }

        if (append.HardState is not null || append.TruncateFrom > 0 || !append.Entries.IsEmpty)
            _writes.Add(new LogWrite(append.HardState, ToTruncate(append), append.Entries));
    }

    private void SendPromises(RaftOutput.Append? append)
    {
        if (append is null)
            return;
        parts.Observer?.OnWritten(append);
        foreach (RaftOutput.Send send in append.ThenSend.Span)
            parts.Peers.Send(send.Peer, new PeerMessage.Core(send.Message));
    }

    private static long? ToTruncate(RaftOutput.Append append) => append.TruncateFrom > 0 ? append.TruncateFrom : null;

    private void Flush()
    {
        if (_writes.Count == 0)
            return;
        long began = clock.GetTimestamp();
        log.Append(CollectionsMarshal.AsSpan(_writes));
        Writes.Add(clock.GetTimestamp() - began, count: 1);
        _writes.Clear();
    }
}
