using Coordination;
using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Registration;
using Coordination.Recipes.Containers.Running;
using Coordination.Recipes.Pooling;
using Coordination.Recipes.VirtualIp.Ownership;
using Coordination.Transports;

namespace MiniCluster;

/// <summary>
/// A host of the cluster: a container engine, and a process beside it. That process offers the resources of the host,
/// runs the containers that the tree asks for, registers them, and is a candidate for the scheduler.
/// </summary>
internal sealed class ClusterHost : IAsyncDisposable
{
    private static readonly PoolResources Capacity = new() { CpuMillis = 1_500, MemoryMiB = 256 };

    private readonly string _name;
    private readonly CoordinationClient _client;
    private readonly IContainerEngine _engine;
    private readonly List<IAsyncDisposable> _parts;

    private ClusterHost(string name, CoordinationClient client, IContainerEngine engine, List<IAsyncDisposable> parts)
    {
        _name = name;
        _client = client;
        _engine = engine;
        _parts = parts;
    }

    public static async Task<ClusterHost> StartAsync(
        ITransport transport, string name, IContainerEngine engine, CoordinationClientOptions options)
    {
        CoordinationClient client = await CoordinationClient.ConnectAsync(transport, options);
        ResourcePool pool = client.ResourcePool(ClusterPaths.Pool);
        PoolHost offer = await pool.OfferAsync(new HostOffer { Name = name, Capacity = Capacity });
        var registration = new ContainerRegistrationOptions
        {
            Host = name,
            HostAddress = "127.0.0.1", // All hosts are on this machine.
            Exposure = ContainerExposure.Labelled,
        };
        return new ClusterHost(
            name,
            client,
            engine,
            [
                new Scheduler(client, name),
                ContainerRunner.Start(client, engine, new ContainerRunnerOptions { Host = name }),
                ContainerRegistrar.Start(client, engine, registration),
                offer,
                pool,
            ]);
    }

    /// <summary>Makes the host a candidate for the virtual IP of the cluster.</summary>
    /// <param name="address">The virtual IP with the length of its prefix.</param>
    /// <param name="networkInterface">The interface of this host that gets it. No other host may have the same.</param>
    public void StandForAddress(string address, string networkInterface) => _parts.Add(VirtualIpOwner.Start(
        address,
        options =>
        {
            options.Interface = networkInterface;
            options.UseTree(ClusterPaths.Address, configure: tree => tree.Id = _name);
        },
        _client));

    /// <summary>The host loses its power: nobody hears of its process any more, and its containers are gone.</summary>
    public async Task KillAsync()
    {
        await _client.DetachAsync();
        await EndPartsAsync();
        var own = new ContainerFilter { IncludesStopped = true, Labels = { ServiceSpec.Label } };
        foreach (ContainerSummary container in await _engine.ListAsync(own))
            await _engine.RemoveAsync(container.Id, force: true);
    }

    public async ValueTask DisposeAsync()
    {
        await EndPartsAsync();
        await _client.DisposeAsync();
    }

    private async Task EndPartsAsync()
    {
        foreach (IAsyncDisposable part in _parts)
            await part.DisposeAsync();
    }
}
