using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class SnapshotReceiver
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.SnapshotRefused,
            LogLevel.Warning,
            "The snapshot of entry {Index} that replica {Peer} has sent is damaged: {Fault} Another one is requested.")]
        public static partial void Refused(ILogger logger, long index, byte peer, string fault);

        [LoggerMessage(
            EventIds.ReceivesSnapshot,
            LogLevel.Information,
            "Receiving the snapshot of entry {Index} from replica {Peer}: {Bytes} bytes. No entry is applied until it "
            + "is complete, and a restart begins it again.")]
        public static partial void Receives(ILogger logger, long index, byte peer, long bytes);

        [LoggerMessage(
            EventIds.SnapshotReceived,
            LogLevel.Information,
            "Received and checked the snapshot of entry {Index} from replica {Peer}: {Bytes} bytes.")]
        public static partial void Received(ILogger logger, long index, byte peer, long bytes);

        [LoggerMessage(
            EventIds.ReceivingStopped,
            LogLevel.Warning,
            "The transfer of a snapshot from replica {Peer} has stopped after {Received} of {Bytes} bytes: {Reason}. "
            + "Failures in a row: {Failures}.")]
        public static partial void Stopped(
            ILogger logger, byte peer, long received, long bytes, string reason, int failures);
    }
}
