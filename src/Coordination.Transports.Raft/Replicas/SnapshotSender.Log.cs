using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class SnapshotSender
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.SnapshotDamaged,
            LogLevel.Warning,
            "The newest snapshot cannot be used, so another one is taken. {Fault}")]
        public static partial void Damaged(ILogger logger, string fault);

        [LoggerMessage(
            EventIds.SendsSnapshot,
            LogLevel.Information,
            "Sending the snapshot of entry {Index} to replica {Peer}: {Bytes} bytes, from offset {Offset}.")]
        public static partial void Sends(ILogger logger, long index, byte peer, long bytes, long offset);

        [LoggerMessage(
            EventIds.SnapshotSent,
            LogLevel.Information,
            "Sent the snapshot of entry {Index} to replica {Peer}: {Bytes} bytes.")]
        public static partial void Sent(ILogger logger, long index, byte peer, long bytes);

        [LoggerMessage(
            EventIds.SnapshotOutdated,
            LogLevel.Warning,
            "Replica {Peer} has just got the snapshot of entry {Index}, and needs another: the leader keeps only the "
            + "entries after {LogStart}. If this repeats, writes come faster than that replica takes them.")]
        public static partial void Outdated(ILogger logger, byte peer, long index, long logStart);

        [LoggerMessage(
            EventIds.SendingStopped,
            LogLevel.Warning,
            "The transfer of a snapshot to replica {Peer} has stopped after {Confirmed} of {Bytes} bytes: {Reason}. "
            + "Failures in a row: {Failures}.")]
        public static partial void Stopped(
            ILogger logger, byte peer, long confirmed, long bytes, string reason, int failures);
    }
}
