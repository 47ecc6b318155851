using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Hosting;
using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Registration;
using Coordination.Recipes.Containers.Running;
using Coordination.Testing;
using Coordination.Tests.Hosting;
using Coordination.Tests.Recipes.Containers.Running;
using Coordination.Transports.InMemory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Recipes.Containers.Hosting;

public sealed class HostedRegistrarTests
{
    [Fact]
    public async Task Containers_are_registered_while_the_host_runs()
    {
        var engine = new FakeEngine(TimeProvider.System);
        engine.Run("web-1");
        await using var ensemble = InMemoryEnsemble.Start();
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(ensemble.Transport);
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseInMemory(ensemble));
        builder.Services.AddSingleton<IContainerEngine>(engine);
        builder.Services.AddContainerRegistration(options => options.Host = "h1");
        builder.Services.AddHealthChecks().AddContainers();
        using IHost host = builder.Build();

        await host.StartAsync();
        await host.Services.GetRequiredService<ContainerRegistrar>().WaitUntilSyncedAsync();
        HealthReport health = await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync();
        ContainerInstance registered = Assert.Single(await client.Containers().GetAsync());
        await host.StopAsync();

        Assert.Equal(("h1", "web-1"), (registered.Host, registered.Name));
        Assert.Equal(HealthStatus.Healthy, health.Entries["containers"].Status);
        Assert.Empty(await client.Containers().GetAsync());
    }

    [Fact]
    public Task A_registrar_ends_with_its_client() => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRegistrar registrar = Start(world);
        await registrar.WaitUntilSyncedAsync();

        await world.Client.DisposeAsync();
        await world.PassAsync(1);

        Assert.Equal(ContainerRegistrarState.Stopped, registrar.State);
    });

    [Fact]
    public Task A_refused_registration_degrades_the_health() => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRegistrar registrar = Start(world);
        await registrar.WaitUntilSyncedAsync();
        await world.Client.SetAclAsync(new ContainerRegistrationOptions().Root, Acl.ReadOnly);

        world.Engine.Run("web-1");
        await world.PassAsync(1);

        Assert.Equal(
            HealthStatus.Degraded, await CheckAsync(new ContainerRegistrationHealth(Hosted(world, registrar))));
    });

    [Fact]
    public Task Without_a_session_neither_a_registrar_nor_a_runner_is_healthy() => RunnerWorld.RunAsync(async world =>
    {
        await using ContainerRegistrar registrar = Start(world);
        await using ContainerRunner runner = world.Start();
        IHealthCheck[] checks =
        [
            new ContainerRegistrationHealth(Hosted(world, registrar)), new ContainerRunnerHealth(Hosted(world, runner)),
        ];
        await world.PassAsync(1);
        Assert.Equal([HealthStatus.Healthy, HealthStatus.Healthy], await Task.WhenAll(checks.Select(CheckAsync)));

        await Assert.ThrowsAsync<RequestRejectedException>(
            () => world.Client.AddAuthAsync("unknown", "x"u8.ToArray()).AsTask());
        await world.PassAsync(1);

        Assert.Equal([HealthStatus.Unhealthy, HealthStatus.Unhealthy], await Task.WhenAll(checks.Select(CheckAsync)));
    });

    [Fact]
    public async Task A_host_that_has_no_time_left_stops_without_an_error()
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseInMemory());
        builder.Services.AddSingleton<IContainerEngine>(new FakeEngine(TimeProvider.System));
        builder.Services.AddContainerRegistration();
        using IHost host = builder.Build();
        await host.StartAsync();
        IHostedService service =
            host.Services.GetServices<IHostedService>().OfType<ContainerService<ContainerRegistrar>>().Single();

        Exception? error = await Record.ExceptionAsync(() => service.StopAsync(new CancellationToken(canceled: true)));

        Assert.Null(error);
    }

    [Fact]
    public Task A_host_that_is_cut_off_stops_before_its_session_is_lost() => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory();
        await simulation.Spawn("host", async process =>
        {
            var world = new RunnerWorld(process);
            world.Engine.Run("web-1");
            ContainerService<ContainerRegistrar> registrar = Hosted(world, Start(world));
            ContainerService<ContainerRunner> runner = Hosted(world, world.Start());
            await world.PassAsync(1);
            simulation.Partition(process);

            await registrar.StopAsync(CancellationToken.None);
            await runner.StopAsync(CancellationToken.None);

            Assert.True(process.Client.Session.IsValid);
        }).Ended;
    });

    [Fact]
    public async Task Options_out_of_range_stop_the_start()
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseInMemory());
        builder.Services.AddContainerRegistration(options => options.ResyncInterval = TimeSpan.Zero);
        Assert.Throws<InvalidOperationException>(() => builder.Services.AddContainerRegistration());
        using IHost host = builder.Build();

        var refused = await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync());

        Assert.Contains("ResyncInterval", refused.Message, StringComparison.Ordinal);
    }

    private static ContainerRegistrar Start(RunnerWorld world) => ContainerRegistrar.Start(
        world.Client, world.Engine, new ContainerRegistrationOptions { Host = "h1", HostAddress = "10.0.0.1" });

    private static ContainerService<T> Hosted<T>(RunnerWorld world, T work)
        where T : class, IAsyncDisposable
    {
        var service = new ContainerService<T>("work", () => world.Client, _ => work);
        Assert.True(service.StartAsync(CancellationToken.None).IsCompletedSuccessfully);
        return service;
    }

    private static async Task<HealthStatus> CheckAsync(IHealthCheck check) =>
        (await check.CheckHealthAsync(new HealthCheckContext { Registration = new("a", check, null, null) })).Status;
}
