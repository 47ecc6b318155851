using System.Net;

namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// A network that needs no privileges. Each replica speaks to each other one by a connection of its own, which passes a
/// proxy on the loopback address. So one direction can be cut, or held back, without the other.
/// </summary>
internal sealed class ProxyNetwork : IReplicaNetwork, IAsyncDisposable
{
    private readonly int[] _clientPorts = FreePorts.Draw(ReplicaCluster.Size);
    private readonly int[] _peerPorts = FreePorts.Draw(ReplicaCluster.Size);
    private readonly Dictionary<(int From, int To), CuttableProxy> _links = [];

    public ProxyNetwork()
    {
        for (int from = 0; from < ReplicaCluster.Size; from++)
        {
            for (int to = 0; to < ReplicaCluster.Size; to++)
            {
                if (from != to)
                    _links.Add((from, to), new CuttableProxy(AddressOf(to)));
            }
        }
    }

    // The kernel still acknowledges what a proxy holds back, and clients do not pass a proxy.
    public bool LosesPackets => false;

    public IPEndPoint ClientPortOf(int replica) => new(IPAddress.Loopback, _clientPorts[replica]);

    public string AddressOf(int replica) => $"{IPAddress.Loopback}:{_peerPorts[replica]}";

    public string Route(int from, int to) => from == to ? AddressOf(to) : _links[(from, to)].ConnectString;

    public string[] EntranceOf(int replica) => [];

    /// <summary>
    /// Breaks connections, or lets them stand while nothing passes. What was held back arrives late, or is lost with
    /// its connection.
    /// </summary>
    public async Task CutAsync(IReadOnlyList<(int From, int To)> links, Random random, Func<Task> meanwhile)
    {
        CuttableProxy[] severed = [.. links.Select(link => _links[link])];
        int way = random.Next(3);
        foreach (CuttableProxy link in severed)
        {
            if (way == 0)
                link.Cut();
            else
                link.Stall();
        }

        await meanwhile();
        foreach (CuttableProxy link in severed)
        {
            if (way == 1)
                link.Cut();
            link.Heal();
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (CuttableProxy link in _links.Values)
            await link.DisposeAsync();
    }
}
