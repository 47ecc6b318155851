using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Clients of a simulated replica.</summary>
internal static class ReplicaClients
{
    /// <summary>Connects a client in the replica's process, on virtual time.</summary>
    public static ValueTask<CoordinationClient> ConnectAsync(
        this Coordination.Testing.Simulation simulation, RunningReplica replica) =>
        CoordinationClient.ConnectAsync(
            new ReplicaTransport(replica.Ensemble),
            new CoordinationClientOptions { TimeProvider = simulation.TimeProvider, Random = simulation.Random });
}
