using Coordination.Recipes.Internal;
using Coordination.Work;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Coordination.Hosting;

/// <summary>
/// Stops the work of a host that is disposed without a stop, as after a failed start. Otherwise the session would close
/// while the work still runs, and another host would do the same work.
/// </summary>
/// <remarks>
/// A container disposes its services in the reverse order of their creation. It creates the hosted services before the
/// clients, and this one after the clients.
/// </remarks>
/// <param name="stop">The work of the host.</param>
/// <param name="clock">Measures <see cref="Patience"/>.</param>
internal sealed class StopAtDisposal(WorkStop stop, TimeProvider clock) : IAsyncDisposable, IDisposable
{
    /// <summary>The default of a host's ShutdownTimeout. This package has no reference to that option.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    public static void Register(IServiceCollection services) => services.TryAddSingleton(static provider =>
        new StopAtDisposal(provider.GetRequiredService<WorkStop>(), TimeProvider.System));

    /// <summary>Makes the disposal of the host wait for some work. Call it after the phase StartingAsync.</summary>
    /// <param name="services">The services of the host.</param>
    /// <param name="client">The client of the work.</param>
    /// <param name="stopping">Stops the work, and waits for it until the token is cancelled.</param>
    public static void Add(
        IServiceProvider services, ICoordinationClient client, Func<CancellationToken, Task> stopping)
    {
        // A simulation has one thread. The synchronous Dispose of a host would block it, and the work could never end.
        if (client.TimeProvider is IWorkScheduler)
            return;
        services.GetRequiredService<StopAtDisposal>();
        services.GetRequiredService<WorkStop>().Add(stopping);
    }

    public async ValueTask DisposeAsync()
    {
        if (stop.Token.IsCancellationRequested)
            return; // The host was stopped, and the work has had its time.
        using var over = new CancellationTokenSource(Patience, clock);
        await stop.StopAllAsync(over.Token).ConfigureAwait(false);
    }

    // A host disposes its container asynchronously, also in its own Dispose. So only other containers call this.
    public void Dispose() => stop.Request();
}
