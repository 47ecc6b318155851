using Coordination.Raft;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Sees each step of one run of a replica, so that a simulation can check it at once.</summary>
internal interface IReplicaObserver
{
    /// <summary>Called when the core has the content of the disk, and has had no input yet.</summary>
    void OnStarted(RaftCore core);

    /// <summary>Called before an output is carried out. The core may have had later inputs.</summary>
    void OnOutput(RaftOutput output);

    /// <summary>Called when the log has reported a write as durable, before its messages leave.</summary>
    void OnWritten(RaftOutput.Append append);
}
