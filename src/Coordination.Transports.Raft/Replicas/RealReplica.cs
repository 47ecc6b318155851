using Coordination.Ensemble.Internal;
using Coordination.Transports.Raft.Internal;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Starts a replica with the disk, the network and the memory of this machine.</summary>
internal static partial class RealReplica
{
    /// <summary>Starts a replica. Without a cluster, it serves clients when this returns.</summary>
    public static RunningReplica Start(RaftReplicaOptions options)
    {
        LateAssemblies.Load();
        MemoryShares memory = MemoryShares.OfProcess;
        memory.Limit(options);
        var storage = new StorageOptions
        {
            SegmentBytes = memory.SegmentBytes,
            Background = WorkScheduler.For(options.TimeProvider),
            CheckDelay = new CheckDelay(Environment.ProcessorCount, longest: TimeSpan.FromSeconds(2)),
        };
        ILogger logger = SteadyLogger.Apart<RaftReplica>(options.LoggerFactory);
        IPeers peers = options.Peers.Count == 0 ? new NoPeers() : new TcpPeers(options, logger);
        var disk = new DiskStorage(options.Directory);
        Announce(options, disk, SteadyLogger.AlwaysApart(logger, WorkScheduler.For(options.TimeProvider)));
        RunningReplica replica = RunningReplica.Begin(
            options, disk, storage, peers,
            whenChecked: () => WaitingThread.Wait(() => TickChange.PassAsync(disk, options)));
        replica.EndStart();
        return replica;
    }

    /// <summary>Logs what may surprise the user about a start with these options.</summary>
    public static void Announce(RaftReplicaOptions options, DiskStorage disk, ILogger logger)
    {
        if (!DataDirectory.IsUsed(disk))
            Log.NewDirectory(logger, options.Replica, disk.Locate(""));
        if (options.Peers.Count > 0 && !options.TimeProvider.IsReal())
            Log.TicksNeedPool(logger, options.Replica, options.TimeProvider.GetType().Name);
    }
}
