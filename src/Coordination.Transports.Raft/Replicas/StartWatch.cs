using Coordination.Ensemble.Internal;
using Coordination.Transports.Raft.Peers;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Logs that a start takes long. <see cref="ReplicaWatch"/> begins only when the directory is read.</summary>
internal static partial class StartWatch
{
    private static readonly TimeSpan Repetition = TimeSpan.FromMinutes(1);

    /// <summary>Begins to watch. Dispose the result when the start has ended.</summary>
    public static IDisposable Begin(RaftReplicaOptions options)
    {
        TimeProvider time = options.TimeProvider;
        long begun = time.GetTimestamp();
        ILogger logger = SteadyLogger.Apart<RaftReplica>(options.LoggerFactory);
        return time.CreateOwnTimer(
            _ => Log.TakesLong(logger, options.Directory, (long)time.GetElapsedTime(begun).TotalSeconds),
            null,
            PeerOutage.Patience,
            Repetition);
    }
}
