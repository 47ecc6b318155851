using Coordination.Recipes.Internal;
using Microsoft.Extensions.Hosting;

namespace Coordination.Recipes.Containers.Hosting;

/// <summary>
/// Registers or runs containers while the host runs. The start of the host waits neither for the engine nor for the
/// ensemble.
/// </summary>
/// <typeparam name="TWork">The registrar or the runner.</typeparam>
/// <param name="name">What the work is called in an error.</param>
/// <param name="findClient">Returns the client, when the host starts.</param>
/// <param name="start">Starts the work.</param>
internal sealed class ContainerService<TWork>(
    string name, Func<ICoordinationClient> findClient, Func<ICoordinationClient, TWork> start) : IHostedService
    where TWork : class, IAsyncDisposable
{
    private TimeProvider _clock = TimeProvider.System;

    public TWork Work => Started ?? throw new InvalidOperationException(
        $"The {name} of containers has not started yet: it does when the host starts.");

    /// <summary>The work; null before the host has started.</summary>
    public TWork? Started { get; private set; }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        ICoordinationClient client = findClient();
        _clock = client.TimeProvider;
        Started = start(client);
        return Task.CompletedTask;
    }

    // Without an answer, registrations go with the session. Containers run on in any case.
    public Task StopAsync(CancellationToken cancellationToken) => Started is null
        ? Task.CompletedTask : Farewell.WaitAsync(Started.DisposeAsync().AsTask(), _clock, cancellationToken);
}
