namespace Coordination.Load.Servers;

/// <summary>The ports of one member of a cluster, on the loopback address.</summary>
/// <param name="Client">The port for clients.</param>
/// <param name="Peer">The port for the other members.</param>
/// <param name="Election">ZooKeeper's second port for the other members.</param>
internal sealed record ClusterPorts(int Client, int Peer, int Election)
{
    /// <summary>Finds free ports, all of them different.</summary>
    public static ClusterPorts[] Draw(int members) =>
        [.. FreePorts.Draw(3 * members).Chunk(3).Select(static own => new ClusterPorts(own[0], own[1], own[2]))];
}
