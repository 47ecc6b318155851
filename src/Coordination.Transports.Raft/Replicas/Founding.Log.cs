using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

internal sealed partial class Founding
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.MembersMissing,
            LogLevel.Warning,
            "Replica {Self} waits for replicas {Missing}: a new cluster begins when all members have been started. A "
            + "replica that has heard of another cluster may need a restart.")]
        public static partial void Waits(ILogger logger, byte self, string missing);

        [LoggerMessage(
            EventIds.FoundersUnnamed,
            LogLevel.Warning,
            "Replica {Self} waits for FindPeers to name the replicas {Missing}.")]
        public static partial void Unnamed(ILogger logger, byte self, string missing);

        [LoggerMessage(
            EventIds.NoMember,
            LogLevel.Warning,
            "Replica {Self} is not a member of the cluster of replica {Member}. It waits until a member adds it.")]
        public static partial void IsNoMember(ILogger logger, byte self, byte member);

        [LoggerMessage(
            EventIds.OtherDirectory,
            LogLevel.Warning,
            "Replica {Self} waits: the cluster of replica {Member} knows it with another directory, whose votes this "
            + "one lacks. If that directory is lost, remove the member and add it again, or start an empty directory "
            + "with AutoJoin.")]
        public static partial void IsAnother(ILogger logger, byte self, byte member);

        [LoggerMessage(
            EventIds.RestoredBesideCluster,
            LogLevel.Warning,
            "Replica {Self} waits: it has restored or imported data for a new cluster, but replica {Member} runs an "
            + "existing one. To join that cluster and keep the cluster's data, start this replica with an empty "
            + "directory. To replace the cluster's data, stop all its members, move their directories away, and fill "
            + "empty ones alike.")]
        public static partial void HasOtherData(ILogger logger, byte self, byte member);
    }
}
