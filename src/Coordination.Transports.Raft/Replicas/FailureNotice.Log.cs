using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class FailureNotice
{
    private static partial class Log
    {
        /// <summary>A fault of the storage explains itself. Any other failure needs its stack trace.</summary>
        public static void Failed(ILogger logger, Exception failure, string directory) => Failed(
            logger, failure is StorageException ? null : failure, directory, AdviceFor(failure), failure.Message);

        private static string AdviceFor(Exception failure) => failure is StorageException { IsDisplaced: true }
            ? "Its directory may lack answered writes. If you have the original files, put them back. Otherwise "
                + "replace this member of its cluster; without other members, salvage a copy or restore a backup."
            : $"All answered writes are on the disk. {NextStepFor(failure)}";

        private static string NextStepFor(Exception failure) => (failure as StorageException) switch
        {
            { LacksHandles: true } => "Raise the limit of open files, then start it again.",
            { InnerException: UnauthorizedAccessException } => "Check the rights of its files, then start it again.",
            { Fault: StorageFault.Full } => "Make room on the disk, then start it again.",
            { Fault: StorageFault.Failed } => "Check the disk, then start it again.",
            { Fault: StorageFault.TooNew } => "Start it with the version of the other replicas.",
            { Fault: StorageFault.Foreign } => "Correct its options or its directory, then start it again.",
            { Fault: StorageFault.Damaged } => "Check the disk and the memory before you start it again.",
            { Fault: StorageFault.Diverged } =>
                "Check the memory, keep the directory for a report, and replace the member.",
            _ => "Start it again.",
        };

        [LoggerMessage(
            EventIds.ReplicaFailed,
            LogLevel.Critical,
            "The replica in {Directory} has failed. {Advice} {Reason}")]
        private static partial void Failed(
            ILogger logger, Exception? failure, string directory, string advice, string reason);

        [LoggerMessage(EventIds.Removed, LogLevel.Warning, "{Reason}")]
        public static partial void Removed(ILogger logger, string reason);

        [LoggerMessage(
            EventIds.CallbackFailed,
            LogLevel.Error,
            "A callback that runs when the replica fails has thrown an exception.")]
        public static partial void CallbackFailed(ILogger logger, Exception error);
    }
}
