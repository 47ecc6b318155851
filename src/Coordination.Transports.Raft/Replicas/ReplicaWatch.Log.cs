using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class ReplicaWatch
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.LeaderKnown,
            LogLevel.Information,
            "Replica {Self} knows replica {Leader} as the leader of term {Term}.")]
        public static partial void Led(ILogger logger, byte self, byte leader, long term);

        [LoggerMessage(
            EventIds.LeaderLost,
            LogLevel.Information,
            "Replica {Self} has no leader any more. Replica {Leader} has led in term {Term}.")]
        public static partial void LeaderLost(ILogger logger, byte self, byte leader, long term);

        [LoggerMessage(
            EventIds.Leaderless,
            LogLevel.Warning,
            "Replica {Self} has taken no write for {Seconds} s, and knows no leader. Most of the voting members must "
            + "run and reach each other.")]
        public static partial void Leaderless(ILogger logger, byte self, long seconds);

        [LoggerMessage(
            EventIds.NotAmongMembers,
            LogLevel.Warning,
            "Replica {Self} has taken no write for {Seconds} s, knows no leader, and is no member by its own log. If "
            + "it was removed before it had caught up, start it with an empty directory and add it again.")]
        public static partial void NotAmongMembers(ILogger logger, byte self, long seconds);

        [LoggerMessage(
            EventIds.CatchesUp,
            LogLevel.Warning,
            "Replica {Self} has taken no write for {Seconds} s. It must catch up with the log of replica {Leader}, "
            + "which leads, and has applied the entries up to {Applied}. If it runs on an older copy of its directory, "
            + "replace the member.")]
        public static partial void Behind(ILogger logger, byte self, long seconds, byte leader, long applied);

        [LoggerMessage(
            EventIds.AwaitsMajority,
            LogLevel.Warning,
            "Replica {Self} leads, and has taken no write for {Seconds} s. It waits until most of the voting members "
            + "have caught up with its log.")]
        public static partial void AwaitsMajority(ILogger logger, byte self, long seconds);

        [LoggerMessage(
            EventIds.DiskHangs,
            LogLevel.Warning,
            "Replica {Self} has waited {Seconds} s for its disk to write and sync entry {Index}.")]
        public static partial void DiskHangs(ILogger logger, byte self, long seconds, long index);

        [LoggerMessage(
            EventIds.SnapshotHangs,
            LogLevel.Warning,
            "Replica {Self} has waited {Seconds} s for its disk to take the next part of a snapshot. The log grows "
            + "meanwhile.")]
        public static partial void SnapshotHangs(ILogger logger, byte self, long seconds);
    }
}
