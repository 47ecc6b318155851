using System.Diagnostics.CodeAnalysis;
using Coordination.Recipes.Election;
using Coordination.Work;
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
        // It ends in a posted item, so StopAsync cannot hold up the service's own callbacks on the token.
        Task ended = clock.DelayAsync(Timeout.InfiniteTimeSpan, ends).AsTask();
        T service = ActivatorUtilities.CreateInstance<T>(services);
        Task execution = Task.CompletedTask; // If the start fails, the term has that failure and waits for nothing.
        try
        {
            await service.StartAsync(ends).ConfigureAwait(false);
            execution = service.ExecuteTask ?? execution;
            await Task.WhenAny(execution, ended).Unwrap().ConfigureAwait(false);

            // The service has returned. It starts again only in the next term.
            await services.GetRequiredService<Leadership>().Resignation
                .WaitAsync(clock, Timeout.InfiniteTimeSpan, ends).ConfigureAwait(false);
        }
        finally
        {
            await StopAsync(service, execution).ConfigureAwait(false);
        }
    }

    // Some services end their work only in StopAsync, so it is called first, as a host does.
    private static async Task StopAsync(BackgroundService service, Task execution)
    {
        try
        {
            await service.StopAsync(CancellationToken.None).ConfigureAwait(false);
            await execution.ConfigureAwait(false);
        }
        finally
        {
            // The term must outlast the work, even if StopAsync has failed.
            await execution.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            // As a container does: a service that can be disposed in both ways expects only this one.
            if (service is IAsyncDisposable held)
                await held.DisposeAsync().ConfigureAwait(false);
            else
                service.Dispose();
        }
    }
}
