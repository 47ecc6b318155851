using Coordination.Recipes.Internal;
using Coordination.Recipes.VirtualIp.Ownership;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Coordination.Recipes.VirtualIp.Hosting;

/// <summary>
/// Takes part in a virtual IP while the host serves: from when its services have started until they begin to stop.
/// </summary>
/// <param name="services">The services of the host.</param>
/// <param name="address">The first address, which is the key of the owner.</param>
/// <param name="stop">Tells that the host has begun to stop.</param>
internal sealed class VirtualIpService(IServiceProvider services, string address, WorkStop stop)
    : IHostedLifecycleService, IDisposable
{
    private VirtualIpOwner? _owner;
    private Lazy<Task> _leaving = new(Task.CompletedTask);
    private CancellationTokenRegistration _told;

    // Before any service starts, so that no service has to stop again if the process lacks a capability.
    public Task StartingAsync(CancellationToken cancellationToken)
    {
        VirtualIpOwner owner = _owner = services.GetRequiredKeyedService<VirtualIpOwner>(address);
        _leaving = new Lazy<Task>(() => owner.DisposeAsync().AsTask());
        return Task.CompletedTask;
    }

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        _owner?.Begin();
        _told = stop.Token.Register(() => _ = _leaving.Value);
        stop.Add(StoppingAsync); // Once the owner is leaving, its disposal by the container does not wait.
        return Task.CompletedTask;
    }

    // The address leaves this host before the services that are reached by it stop.
    public async Task StoppingAsync(CancellationToken cancellationToken)
    {
        stop.Request();
        try
        {
            await _leaving.Value.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The host has no time to wait. Only the answer of the ensemble is missing.
        }
    }

    // In a host that was never stopped, the container disposes the owner and waits for it.
    public void Dispose() => _told.Dispose();

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
