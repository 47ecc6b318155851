using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Imports;

internal sealed partial class ZooKeeperImport
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.ImportLeftSnapshotOut,
            LogLevel.Warning,
            "The snapshot {Path} is not complete. An older one is read, with all transactions after it. {Reason}")]
        public static partial void SnapshotLeftOut(ILogger logger, string path, string reason);

        [LoggerMessage(
            EventIds.ImportLeftTransactionOut,
            LogLevel.Warning,
            "{Path} ends at offset {Offset} with an incomplete transaction, which is left out.")]
        public static partial void Torn(ILogger logger, string path, long offset);

        [LoggerMessage(
            EventIds.ImportLogHasHole,
            LogLevel.Warning,
            "{Path} is damaged at offset {Offset}, and goes on at offset {Later}. Its writes after {Last} are missing. "
            + "Import the files of another server.")]
        public static partial void Hole(ILogger logger, string path, long offset, long later, Zxid last);

        [LoggerMessage(
            EventIds.ImportLeftFileOut,
            LogLevel.Warning,
            "{Path} is left out, because its ending marks a copy or an unfinished file.")]
        public static partial void UnknownName(ILogger logger, string path);

        [LoggerMessage(
            EventIds.ImportLogCutOff,
            LogLevel.Warning,
            "{Path} does not end with zeros, so it may have been copied in part. Compare its length with that of the "
            + "original. Writes after {Last} are missing if they differ.")]
        public static partial void CutOff(ILogger logger, string path, Zxid last);

        [LoggerMessage(
            EventIds.ImportMissesTransactions,
            LogLevel.Warning,
            "Transactions are missing between {Before} and {After}, the next one in {Path}.")]
        public static partial void Missing(ILogger logger, Zxid before, Zxid after, string path);

        [LoggerMessage(
            EventIds.ImportLogsEndEarly,
            LogLevel.Warning,
            "The transaction logs in {Directory} end at {Last}, but a snapshot has reached {Snapshot}. Writes may be "
            + "missing. Look for a log that was not copied, or a dataLogDir that was not named.")]
        public static partial void LogsEndEarly(ILogger logger, string directory, Zxid last, Zxid snapshot);

        [LoggerMessage(
            EventIds.ImportLeftEphemeralsOut,
            LogLevel.Warning,
            "{Count} ephemeral znodes have no open session, and are left out, as ZooKeeper does. One is {Path}.")]
        public static partial void Ownerless(ILogger logger, int count, ZPath path);

        [LoggerMessage(
            EventIds.ImportLeftSubtreesOut,
            LogLevel.Warning,
            "{Count} znodes with a time to live of ZooKeeper 3.5.3 have children, and are left out with them. One is "
            + "{Path}. Create them again in ZooKeeper, without that time.")]
        public static partial void OwnerlessParents(ILogger logger, int count, ZPath path);

        [LoggerMessage(
            EventIds.ImportMissesAcls,
            LogLevel.Warning,
            "ZooKeeper has lost the ACLs of {Count} znodes, so only the super user has access to them. One is {Path}.")]
        public static partial void WithoutAcl(ILogger logger, int count, string path);
    }
}
