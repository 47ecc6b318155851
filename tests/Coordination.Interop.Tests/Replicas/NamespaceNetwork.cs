using System.Net;
using Coordination.Interop.Tests.VirtualIp;

namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// A network in which each replica has a host of a <see cref="Lab"/>. The clients are on <see cref="Lab.Neighbour"/>,
/// where this process must run. The kernel loses the packets of a link that is cut, and tells nobody.
/// </summary>
internal sealed class NamespaceNetwork(Lab lab) : IReplicaNetwork
{
    // All hosts use the same two.
    private readonly int[] _ports = FreePorts.Draw(2);

    /// <summary>The hosts of the replicas.</summary>
    public static int[] Hosts => [.. Enumerable.Range(0, ReplicaCluster.Size).Select(HostOf)];

    public bool LosesPackets => true;

    public IPEndPoint ClientPortOf(int replica) => new(IPAddress.Parse(lab.Link.AddressOf(HostOf(replica))), _ports[0]);

    public string AddressOf(int replica) => $"{lab.Link.AddressOf(HostOf(replica))}:{_ports[1]}";

    public string Route(int from, int to) => AddressOf(to);

    public string[] EntranceOf(int replica) => ["ip", "netns", "exec", lab.HostOf(HostOf(replica))];

    public async Task CutAsync(IReadOnlyList<(int From, int To)> links, Random random, Func<Task> meanwhile)
    {
        foreach ((int from, int to) in links)
            await lab.Link.LoseAsync(HostOf(from), HostOf(to));
        await meanwhile();
        foreach ((int from, int to) in links)
            await lab.Link.DeliverAsync(HostOf(from), HostOf(to));
    }

    private static int HostOf(int place) =>
        place == IReplicaNetwork.Clients ? Lab.Neighbour : Lab.Neighbour + 1 + place;
}
