namespace Coordination.Testing;

/// <summary>The kind of a <see cref="ScheduledFault"/>.</summary>
public enum FaultKind
{
    /// <summary>Pauses a client process: see <see cref="SimulatedProcess.Pause"/>.</summary>
    Pause,

    /// <summary>Pauses the ensemble; of a cluster, its leader. The process number is ignored.</summary>
    PauseEnsemble,

    /// <summary>
    /// Cuts a client process off from the ensemble in both directions: see
    /// <see cref="FaultTransport.Partition(bool, bool)"/>.
    /// </summary>
    Partition,

    /// <summary>Delays everything that a client process sends until the fault ends.</summary>
    PartitionRequests,

    /// <summary>Delays everything that a client process would receive until the fault ends.</summary>
    PartitionAnswers,

    /// <summary>Breaks the connections of a client process. It takes no time.</summary>
    Disconnect,

    /// <summary>
    /// Ends the sessions of a client process before its client can know: see
    /// <see cref="FaultTransport.ExpireSession"/>. It takes no time.
    /// </summary>
    EndSession,

    /// <summary>Crashes a client process: see <see cref="SimulatedProcess.Crash"/>. It takes no time.</summary>
    Crash,

    /// <summary>
    /// Pauses a replica: see <see cref="SimulatedProcess.Pause"/>. The kinds from this one to
    /// <see cref="RestartReplica"/> affect a replica of a <see cref="Simulation.Cluster(Faults)"/>. With an ensemble in
    /// memory they do nothing.
    /// </summary>
    PauseReplica,

    /// <summary>Cuts a replica off from the other replicas in both directions. Clients still reach it.</summary>
    PartitionReplica,

    /// <summary>Slows the disk of a replica: each write to its log takes one second longer.</summary>
    SlowReplicaDisk,

    /// <summary>
    /// Kills a replica. It restarts when the fault ends, with everything that it had written to its disk.
    /// </summary>
    CrashReplica,

    /// <summary>
    /// Cuts the power of a replica's machine: any part of the data that was not synced is lost. The replica restarts
    /// when the fault ends.
    /// </summary>
    CutReplicaPower,

    /// <summary>
    /// Stops a replica in order, as an upgrade does: it hands leadership over before it disconnects its clients. It
    /// restarts when the fault ends.
    /// </summary>
    RestartReplica,

    /// <summary>
    /// Pauses a client process at its next answer, before its code goes on. This and all later kinds wait for their
    /// moment, which is the next message or call of the process.
    /// </summary>
    PauseAtAnswer,

    /// <summary>
    /// Before its next call of <see cref="SimulatedProcess.Client"/>, the code of a process takes the time of the
    /// fault. All other code of the process goes on: see <see cref="SimulatedProcess.Work"/>.
    /// </summary>
    SlowCode,

    /// <summary>The next attempt of a client process to connect fails. It takes no time.</summary>
    RefuseConnection,

    /// <summary>
    /// Loses the next request of a client process, and all that it sends later on that connection. The connection then
    /// ends. It takes no time.
    /// </summary>
    LoseRequest,

    /// <summary>
    /// Loses the next answer to a client process, and all that follows on that connection. The request was carried out.
    /// The connection then ends. It takes no time.
    /// </summary>
    LoseAnswer,

    /// <summary>
    /// The next message of a client process, in either direction, takes the time of the fault. Later messages wait
    /// behind it.
    /// </summary>
    SlowMessage,

    /// <summary>
    /// The ensemble refuses the next read or watch of a client process, as if it were too busy. It takes no time.
    /// </summary>
    Throttle,
}
