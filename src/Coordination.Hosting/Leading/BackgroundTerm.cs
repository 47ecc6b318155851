using System.Diagnostics.CodeAnalysis;
using Coordination.Recipes.Election;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Coordination.Hosting;

/// <summary>Runs a background service for one term: creates it, runs it, and stops it when the term ends.</summary>
internal static class BackgroundTerm
{
    public static async Task RunAsync<
        [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] T>(
        IServiceProvider services, TimeProvider clock, CancellationToken ends)
        where T : BackgroundService
    {
        T service = ActivatorUtilities.CreateInstance<T>(services);
        try
        {
            await service.StartAsync(ends).ConfigureAwait(false);
            if (service.ExecuteTask is { } execution)
                await execution.ConfigureAwait(false);

            // The service has returned. It starts again only in the next term.
            await services.GetRequiredService<Leadership>().Resignation
                .WaitAsync(clock, Timeout.InfiniteTimeSpan, ends).ConfigureAwait(false);
        }
        finally
        {
            await service.StopAsync(CancellationToken.None).ConfigureAwait(false);
            // As a container does: a service that can be disposed in both ways expects only this one.
            if (service is IAsyncDisposable held)
                await held.DisposeAsync().ConfigureAwait(false);
            else
                service.Dispose();
        }
    }
}
