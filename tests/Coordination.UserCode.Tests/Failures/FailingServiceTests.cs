using Coordination.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Coordination.UserCode.Tests.Failures;

/// <summary>A host only logs the exception of a service. The test must not pass for that.</summary>
public sealed class FailingServiceTests
{
    [Fact]
    public async Task A_service_that_ends_its_host_fails_the_run()
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(
            () => RunAsync(() => throw new FormatException("No number."), host => host.RunAsync()));

        Assert.Equal("Process 'a' threw FormatException: No number.", failed.Reason);
    }

    [Fact]
    public async Task An_assertion_fails_the_run_although_nobody_waits_for_the_host()
    {
        var failed = await Assert.ThrowsAsync<SimulationFailedException>(
            () => RunAsync(() => Assert.Fail("Wrong."), StartAsync));

        Assert.Equal("Process 'a' threw FailException: Wrong.", failed.Reason);
    }

    [Fact]
    public async Task A_test_can_look_at_the_failure_of_a_service_by_itself()
    {
        bool isStopping = false;

        await RunAsync(() => throw new FormatException("No number."), async host =>
        {
            await StartAsync(host);
            isStopping = host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping
                .IsCancellationRequested;
        });

        Assert.True(isStopping);
    }

    private static async Task StartAsync(IHost host)
    {
        await host.StartAsync();
        await Task.Delay(TimeSpan.FromSeconds(5));
    }

    private static Task RunAsync(Action work, Func<IHost, Task> run) => Simulation.RunAsync(
        1,
        simulation => simulation.Spawn("a", async _ =>
        {
            HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
            builder.Services.AddHostedService(_ => new Worker(work));
            using IHost host = builder.Build();
            await run(host);
        }).Ended,
        new SimulationOptions { PageFolder = "" });

    private sealed class Worker(Action work) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), stoppingToken);
            work();
        }
    }
}
