using Coordination.Recipes.Internal;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Recipes.Placement;

/// <summary>
/// Joins a placement when the host starts, before the host serves, and registers the devices of the process. When the
/// host stops it removes the devices and leaves.
/// </summary>
/// <param name="services">The services of the host.</param>
/// <param name="path">The znode of the placement.</param>
/// <param name="clientKey">The key of the client; null for the only one.</param>
/// <param name="descriptions">The devices of this process.</param>
/// <param name="options">The options of the placement.</param>
internal sealed class PlacementService(
    IServiceProvider services, ZPath path, object? clientKey, IReadOnlyList<DeviceDescription> descriptions,
    IOptions<PlacementOptions> options) : IHostedService
{
    private readonly List<DeviceRegistration> _devices = [];
    private PlacementMember? _member;

    public PlacementCluster Cluster { get; } = RequiredClient
        .Of(services, clientKey, $"The placement '{path}'")
        .Placement(path, options.Value, services.GetService<ILoggerFactory>());

    public PlacementMember Member => _member ?? throw new InvalidOperationException(
        $"The host has not joined the placement '{path}' yet: it does when it starts. A hosted service must ask for it "
        + "while it runs, not in its constructor.");

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        _member = await Cluster.JoinAsync(cancellationToken).ConfigureAwait(false);
        foreach (DeviceDescription device in descriptions)
            _devices.Add(await _member.RegisterAsync(device, cancellationToken).ConfigureAwait(false));
    }

    // Without an answer, the devices go with the session.
    public Task StopAsync(CancellationToken cancellationToken) =>
        Farewell.WaitAsync(LeaveAsync(), Cluster.Clock, cancellationToken);

    private async Task LeaveAsync()
    {
        await Task.WhenAll(_devices.Select(static device => device.DisposeAsync().AsTask())).ConfigureAwait(false);
        if (_member is not null)
            await _member.DisposeAsync().ConfigureAwait(false);
    }
}
