using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Coordination.Testing.UserCode;

/// <summary>Hosts that run until somebody stops them.</summary>
[StackTraceHidden, ReplacesCalls(typeof(HostingAbstractionsHostExtensions))]
internal static class HostCalls
{
    public static void Start(IHost host)
    {
        Task starting = host.StartAsync(CancellationToken.None);
        Blocking.Until(starting);
        starting.GetAwaiter().GetResult();
    }

    public static void Run(IHost host)
    {
        Task running = RunAsync(host, CancellationToken.None);
        Blocking.Until(running);
        running.GetAwaiter().GetResult();
    }

    public static async Task RunAsync(IHost host, CancellationToken token)
    {
        if (Running.Process is null)
        {
            await host.RunAsync(token).ConfigureAwait(false);
            return;
        }

        try
        {
            await host.StartAsync(token).ConfigureAwait(false);
            await WaitForShutdownAsync(host, token).ConfigureAwait(false);
        }
        finally
        {
            if (host is IAsyncDisposable asynchronous)
                await asynchronous.DisposeAsync().ConfigureAwait(false);
            else
                host.Dispose();
        }
    }

    public static void WaitForShutdown(IHost host)
    {
        Task waiting = WaitForShutdownAsync(host, CancellationToken.None);
        Blocking.Until(waiting);
        waiting.GetAwaiter().GetResult();
    }

    public static async Task WaitForShutdownAsync(IHost host, CancellationToken token)
    {
        if (Running.Process is not { } process)
        {
            await host.WaitForShutdownAsync(token).ConfigureAwait(false);
            return;
        }

        var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
        var stopping = new TaskCompletionSource();
        using CancellationTokenRegistration asked = token.Register(lifetime.StopApplication);
        using CancellationTokenRegistration stops = lifetime.ApplicationStopping.Register(
            () => TaskCalls.Run(stopping.SetResult, CancellationToken.None));
        await stopping.Task.ConfigureAwait(false);
        if (!token.IsCancellationRequested && FindFailure(host) is { } failure)
            process.Fail(failure); // The host only logs it and stops, so the test would pass without the application.
        await host.StopAsync(CancellationToken.None).ConfigureAwait(false);
    }

    public static async Task StopAsync(IHost host, TimeSpan timeout)
    {
        using CancellationTokenSource late = CancellationCalls.New(timeout);
        await host.StopAsync(late.Token).ConfigureAwait(false);
    }

    private static Exception? FindFailure(IHost host) => host.Services.GetServices<IHostedService>()
        .Select(static service => (service as BackgroundService)?.ExecuteTask?.Exception?.InnerException)
        .FirstOrDefault(static failure => failure is not null);
}
