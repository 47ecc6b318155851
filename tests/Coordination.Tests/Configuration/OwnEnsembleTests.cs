using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Tests.Hosting;
using Coordination.Transports.InMemory;
using Coordination.Transports.Raft;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Configuration;

/// <summary>A host loads its configuration from an ensemble that it starts itself.</summary>
public sealed class OwnEnsembleTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-early-").FullName;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Its_services_have_the_replica_of_its_client_and_stop_it()
    {
        using (IHost host = await StartAsync(c => c.UseRaft(options => options.Directory = _directory)))
        {
            Assert.Equal(1, host.Services.GetRequiredService<RaftReplica>().Ensemble.SessionCount);
            await host.StopAsync(Stop);
        }

        await using RaftReplica again = RaftReplica.Start(new RaftReplicaOptions { Directory = _directory });
        Assert.Equal(0, again.Ensemble.SessionCount);
    }

    [Fact]
    public async Task Its_services_have_the_in_memory_ensemble_of_its_client()
    {
        using IHost host = await StartAsync(c => c.UseInMemory());

        Assert.Equal(1, host.Services.GetRequiredService<InMemoryEnsemble>().SessionCount);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task Its_configuration_is_degraded_once_the_ensemble_has_ended()
    {
        await using var ensemble = InMemoryEnsemble.Start();
        using IHost host = await StartAsync(c => c.UseInMemory(ensemble));
        var health = host.Services.GetRequiredService<HealthCheckService>();
        Assert.Equal(HealthStatus.Healthy, (await health.CheckHealthAsync(Stop)).Status);

        await ensemble.DisposeAsync();

        Assert.Equal(HealthStatus.Degraded, (await health.CheckHealthAsync(Stop)).Status);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_failed_load_can_be_repeated_with_the_same_builder()
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseRaft(options => options.Directory = _directory));
        await Assert.ThrowsAsync<ConfigMissingException>(
            async () => await builder.AddCoordinationConfigurationAsync("/a.yml", cancellationToken: Stop));

        await builder.AddCoordinationConfigurationAsync("/a.yml", options => options.Optional = true, Stop);
        using IHost host = builder.Build();
        await host.StartAsync(Stop);

        Assert.Equal(1, host.Services.GetRequiredService<RaftReplica>().Ensemble.SessionCount);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_client_that_cannot_be_created_leaves_no_replica_running()
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseRaft(options => options.Directory = _directory));
        builder.Services.Configure<CoordinationClientOptions>(options => options.SessionTimeout = TimeSpan.Zero);

        await Assert.ThrowsAsync<OptionsValidationException>(
            async () => await builder.AddCoordinationConfigurationAsync("/a.yml", cancellationToken: Stop));

        Assert.True(File.Exists(Path.Combine(_directory, "replica")));
        await RaftReplica.Start(new RaftReplicaOptions { Directory = _directory }).DisposeAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_host_that_has_not_started_ends_its_replica_when_it_is_disposed(bool triesToStart)
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseRaft(options => options.Directory = _directory));
        builder.Services.AddOptions<HostOptions>("invalid").Validate(_ => false).ValidateOnStart();
        await builder.AddCoordinationConfigurationAsync("/a.yml", options => options.Optional = true, Stop);

        using (IHost host = builder.Build())
        {
            if (triesToStart)
                await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync(Stop));
        }

        await using RaftReplica again = RaftReplica.Start(new RaftReplicaOptions { Directory = _directory });
        Assert.Equal(0, again.Ensemble.SessionCount);
    }

    private static async Task<IHost> StartAsync(Action<CoordinationBuilder> use)
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(use);
        builder.Services.AddHealthChecks();
        await builder.AddCoordinationConfigurationAsync("/a.yml", options => options.Optional = true, Stop);
        IHost host = builder.Build();
        await host.StartAsync(Stop);
        return host;
    }
}
