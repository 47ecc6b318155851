using Microsoft.Extensions.DependencyInjection;

namespace Coordination;

/// <summary>Remembers the service that runs the ensemble of a host's client. A host must start it only once.</summary>
/// <param name="key">The key of the client and the service; null for the only client.</param>
internal sealed class EnsembleService(object? key)
{
    /// <summary>A registration of the running instance; null until a transport has needed it.</summary>
    public ServiceDescriptor? Started { get; private set; }

    /// <summary>Returns the service, and starts it if it does not run yet.</summary>
    public T Get<T>(IServiceProvider services)
        where T : class
    {
        T instance = services.GetRequiredKeyedService<T>(key);
        Started = ServiceDescriptor.KeyedSingleton(key, instance);
        return instance;
    }
}
