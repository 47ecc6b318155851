using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class RunningReplica
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.DiskShort,
            LogLevel.Warning,
            "The next file of the log could not be prepared. The replica fails when the present file is full. "
            + "{Reason}")]
        public static partial void Short(ILogger logger, string reason);

        [LoggerMessage(EventIds.TornLog, LogLevel.Information, "{Warning}")]
        public static partial void Torn(ILogger logger, string warning);

        [LoggerMessage(
            EventIds.SnapshotLeftOut,
            LogLevel.Warning,
            "The newest snapshot cannot be used, so an older one is used with the log after it. {Fault}")]
        public static partial void SnapshotLeftOut(ILogger logger, string fault);

        /// <summary>A fault of the storage explains itself. Any other failure needs its stack trace.</summary>
        public static void Failed(ILogger logger, Exception failure, string directory) => Failed(
            logger, failure is StorageException ? null : failure, directory, AdviceFor(failure), failure.Message);

        private static string AdviceFor(Exception failure) => (failure as StorageException)?.Fault switch
        {
            StorageFault.Full => "Make room on the disk, then start it again.",
            StorageFault.Failed => "Check the disk, then start it again.",
            StorageFault.TooNew => "Start it with the version of the other replicas.",
            StorageFault.Foreign => "Correct its options or its directory, then start it again.",
            StorageFault.Damaged => "Check the disk and the memory before you start it again.",
            _ => "Start it again.",
        };

        [LoggerMessage(
            EventIds.ReplicaFailed,
            LogLevel.Critical,
            "The replica in {Directory} has failed. All answered writes are on the disk. {Advice} {Reason}")]
        private static partial void Failed(
            ILogger logger, Exception? failure, string directory, string advice, string reason);

        [LoggerMessage(
            EventIds.ClockBehind,
            LogLevel.Warning,
            "The clock of replica {Replica} is {Minutes:0} min behind the latest time in the tree. This clock is "
            + "wrong, or that of another replica was. Until the clocks have caught up, the times of new znodes stand "
            + "still, and znodes with a time-to-live live longer. Compare the clocks of the replicas.")]
        public static partial void ClockBehind(ILogger logger, byte replica, double minutes);

        [LoggerMessage(EventIds.Removed, LogLevel.Warning, "{Reason}")]
        public static partial void Removed(ILogger logger, string reason);

        [LoggerMessage(
            EventIds.OtherPeers,
            LogLevel.Warning,
            "The options name the replicas {Named}, but the cluster has {Members}. The cluster's own list is used.")]
        public static partial void OtherPeers(ILogger logger, string named, string members);

        [LoggerMessage(
            EventIds.OnlyMember,
            LogLevel.Warning,
            "Replica {Self} has FindPeers, but is the only member of its cluster, so its writes are on one disk. Start "
            + "the others with empty directories, and add them.")]
        public static partial void OnlyMember(ILogger logger, byte self);

        [LoggerMessage(
            EventIds.StoppedLate,
            LogLevel.Warning,
            "The replica in {Directory} has not stopped within {Seconds} s, most likely because its disk hangs. All "
            + "answered writes are on the disk. The directory stays locked until it has stopped, or the process ends.")]
        public static partial void StoppedLate(ILogger logger, string directory, double seconds);

        [LoggerMessage(
            EventIds.ChangeWaits,
            LogLevel.Warning,
            "The change of member {Member} has taken {Seconds} s so far, and continues. {Reason}")]
        public static partial void ChangeWaits(ILogger logger, byte member, double seconds, string reason);

        [LoggerMessage(
            EventIds.CallbackFailed,
            LogLevel.Error,
            "A callback that runs when the replica fails has thrown an exception.")]
        public static partial void CallbackFailed(ILogger logger, Exception error);
    }
}
