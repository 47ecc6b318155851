namespace Coordination.Testing;

/// <summary>The partitions that a test makes itself.</summary>
public sealed partial class Simulation
{
    /// <summary>
    /// Cuts a process off until <see cref="Heal"/>: see <see cref="FaultTransport.Partition(bool, bool)"/>. A replica
    /// of a cluster is cut off from the other replicas, and clients still reach it.
    /// </summary>
    /// <param name="process">A process with a client, or one of <see cref="SimulatedEnsemble.Replicas"/>.</param>
    /// <param name="requests">Whether to cut what the process sends.</param>
    /// <param name="answers">Whether to cut what the process receives.</param>
    /// <exception cref="ArgumentException">The process is the only replica of its cluster.</exception>
    public void Partition(SimulatedProcess process, bool requests = true, bool answers = true)
    {
        ArgumentNullException.ThrowIfNull(process);
        if (process.Replica is not null)
            ReplicaOf(process, nameof(process)).CutOff(from: null, requests, answers);
        else
            process.Transport.Partition(requests, answers);
    }

    /// <summary>
    /// Cuts the link between two replicas in both directions, until <see cref="Heal"/> of the first. Both still reach
    /// the other replicas.
    /// </summary>
    /// <exception cref="ArgumentException">The processes are not two replicas of a cluster.</exception>
    public void PartitionBetween(SimulatedProcess one, SimulatedProcess other)
    {
        ArgumentNullException.ThrowIfNull(one);
        ArgumentNullException.ThrowIfNull(other);
        if (one.Replica is not null && one.Replica == other.Replica)
            throw new ArgumentException($"Both processes are the replica '{one}'.", nameof(other));
        ReplicaOf(one, nameof(one)).CutOff(ReplicaOf(other, nameof(other)).Id, sent: true, received: true);
    }

    /// <summary>Ends a partition.</summary>
    public void Heal(SimulatedProcess process)
    {
        ArgumentNullException.ThrowIfNull(process);
        if (process.Replica is { } replica)
            replica.Heal();
        else
            process.Transport.Heal();
    }

    private static SimulatedReplica ReplicaOf(SimulatedProcess process, string parameter) =>
        process.Replica is { HasPeers: true } replica
            ? replica
            : throw new ArgumentException($"The process '{process}' is not one of several replicas.", parameter);
}
