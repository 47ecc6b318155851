using System.Net;

namespace Coordination.Interop.Tests.Replicas;

/// <summary>The network of a <see cref="ReplicaCluster"/>. Replicas are named by their places, from 0.</summary>
internal interface IReplicaNetwork
{
    /// <summary>Stands for all clients where a link is named.</summary>
    const int Clients = ReplicaCluster.Size;

    /// <summary>
    /// Whether a link that is cut passes no packet at all. Then the links of <see cref="Clients"/> can be cut too.
    /// </summary>
    bool LosesPackets { get; }

    /// <summary>Where a replica serves clients.</summary>
    IPEndPoint ClientPortOf(int replica);

    /// <summary>Where a replica listens for the others.</summary>
    string AddressOf(int replica);

    /// <summary>The address at which one replica reaches another.</summary>
    string Route(int from, int to);

    /// <summary>The words in front of a command that make it run on the host of a replica.</summary>
    string[] EntranceOf(int replica);

    /// <summary>Cuts links, each in one direction, until a task has ended.</summary>
    Task CutAsync(IReadOnlyList<(int From, int To)> links, Random random, Func<Task> meanwhile);
}
