using Coordination.Recipes.Pooling;
using Coordination.Samples.Recipes.CommandLine;

namespace Coordination.Samples.ContainerAgent.Commands;

/// <summary><c>pool host</c>: offers the resources of a host until it is told to stop.</summary>
internal sealed class PoolHostCommand : ClientCommand
{
    private readonly HostOffer _offer;

    public PoolHostCommand(Arguments arguments)
        : base(arguments)
    {
        StateFile = arguments.TakeText("--state");
        _offer = new HostOffer
        {
            Name = PoolCommand.TakeName(arguments),
            Capacity = new PoolResources
            {
                CpuMillis = arguments.TakeNumber("--cpu", fallback: null),
                MemoryMiB = arguments.TakeNumber("--mem", fallback: null),
                DiskMiB = arguments.TakeNumber("--disk", fallback: null),
                NetworkMbps = arguments.TakeNumber("--net", fallback: null),
            },
        };
    }

    protected override async Task<int> RunAsync(Shell shell, CoordinationClient client)
    {
        await using ResourcePool pool = client.ResourcePool(PoolPath);
        await using PoolHost host = await pool.OfferAsync(_offer, shell.Stop);
        shell.Output.WriteReady();
        return await shell.WaitAsync(host.Replaced)
            ? throw new InvalidOperationException($"Another process offers the host '{_offer.Name}'.") : 0;
    }
}
