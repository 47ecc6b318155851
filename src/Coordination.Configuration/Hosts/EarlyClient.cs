using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace Coordination.Configuration.Hosts;

/// <summary>
/// The client of a host that is not built yet. A separate container creates it from the services registered so far. The
/// registrations of the client and its ensemble are then replaced by these instances.
/// </summary>
internal sealed class EarlyClient(ServiceProvider container, object? key) : IAsyncDisposable
{
    public ICoordinationClient Client { get; } = container.GetRequiredKeyedService<ICoordinationClient>(key);

    /// <exception cref="InvalidOperationException">The host has no client with this key.</exception>
    public static async ValueTask<ICoordinationClient> OfAsync(IServiceCollection services, object? key)
    {
        Made? made = services.Where(static one => !one.IsKeyedService).Select(static one => one.ImplementationInstance)
            .OfType<Made>().FirstOrDefault(one => Equals(one.Key, key));
        if (made is not null)
            return made.Early.Client;
        if (!services.Any(one => one.ServiceType == typeof(ICoordinationClient) && Equals(one.ServiceKey, key)))
        {
            throw new InvalidOperationException(
                "The host has no coordination client to load its configuration with. Call AddCoordination first.");
        }

        ServiceProvider container = services.BuildServiceProvider();
        EarlyClient early = await CreateAsync(container, key).ConfigureAwait(false);
        // The host does not dispose instances. So the separate container ends the ensemble, after the client.
        foreach (EnsembleService ensemble in container.GetServices<EnsembleService>())
        {
            if (ensemble.Started is { } started && Equals(started.ServiceKey, key))
                services.Replace(started);
        }

        services.AddSingleton(new Made(key, early));
        // Registered by factories, because a container disposes only what it has created. It disposes the client first,
        // then the services that the client needs.
        services.AddKeyedSingleton(key, (_, _) => early);
        services.Replace(ServiceDescriptor.KeyedSingleton(key, static (provider, ofKey) =>
            provider.GetRequiredKeyedService<EarlyClient>(ofKey).Client));
        ResolveWithHost(services, key);
        return early.Client;
    }

    public ValueTask DisposeAsync() => container.DisposeAsync();

    private static async ValueTask<EarlyClient> CreateAsync(ServiceProvider container, object? key)
    {
        try
        {
            return new EarlyClient(container, key);
        }
        catch
        {
            await container.DisposeAsync().ConfigureAwait(false); // It may have a replica, which locks its directory.
            throw;
        }
    }

    // A host that never starts asks for no client, and would not dispose it. So building the host asks for it.
    private static void ResolveWithHost(IServiceCollection services, object? key)
    {
        if (services.LastOrDefault(static one => one.ServiceType == typeof(IHost) && !one.IsKeyedService)
            is not { ImplementationFactory: { } create } host)
        {
            return;
        }

        services[services.IndexOf(host)] = ServiceDescriptor.Describe(typeof(IHost), provider =>
        {
            provider.GetRequiredKeyedService<EarlyClient>(key);
            return create(provider);
        }, host.Lifetime);
    }

    private sealed record Made(object? Key, EarlyClient Early);
}
