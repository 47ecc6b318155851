using Coordination.Tests.Transports.Raft;
using Coordination.Transports.InMemory;
using Coordination.Transports.Raft;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace Coordination.Tests.Hosting;

/// <summary>A rolling update stops the next member as soon as this one is ready.</summary>
public sealed class ReplicaReadinessTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-ready-").FullName;
    private readonly RaftPeer[] _members = LoopbackMembers.Make(2);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_host_whose_client_is_served_elsewhere_waits_once_for_its_own_replica()
    {
        await using InMemoryEnsemble elsewhere = InMemoryEnsemble.Start();
        await using RaftReplica own = Start(1);
        using IHost host = await StartHostAsync(elsewhere, own);
        Assert.False(await IsReadyAsync(host));

        await using RaftReplica other = Start(2);
        while (!await IsReadyAsync(host))
            await (await CoordinationClient.ConnectAsync(own.Transport, cancellationToken: Stop)).DisposeAsync();
        await own.DisposeAsync();

        Assert.False(own.IsReady);
        Assert.True(await IsReadyAsync(host));
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_host_that_can_never_become_ready_is_not_live()
    {
        await using InMemoryEnsemble elsewhere = InMemoryEnsemble.Start();
        await using RaftReplica own = Start(1);
        using IHost host = await StartHostAsync(elsewhere, own);
        Assert.Equal(HealthStatus.Healthy, (await CheckAsync(host, "coordination-live")).Status);

        own.Ensemble.Fail(new IOException("The reason."));

        HealthReportEntry live = await CheckAsync(host, "coordination-live");
        Assert.Equal(HealthStatus.Unhealthy, live.Status);
        Assert.Contains("The reason.", live.Description, StringComparison.Ordinal);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_host_without_a_readiness_probe_outlives_a_replica_that_was_ready()
    {
        await using InMemoryEnsemble elsewhere = InMemoryEnsemble.Start();
        await using RaftReplica own = RaftReplica.Start(new RaftReplicaOptions { Directory = _directory });
        using IHost host = await StartHostAsync(elsewhere, own);
        await CheckAsync(host, "coordination-live");

        own.Ensemble.Fail(new IOException("The reason."));

        Assert.Equal(HealthStatus.Healthy, (await CheckAsync(host, "coordination-live")).Status);
        await host.StopAsync(Stop);
    }

    private static async Task<IHost> StartHostAsync(InMemoryEnsemble elsewhere, RaftReplica own)
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseInMemory(elsewhere).UseRaft(own));
        builder.Services.AddHealthChecks().AddCoordination();
        IHost host = builder.Build();
        await host.StartAsync(Stop);
        return host;
    }

    private static async Task<bool> IsReadyAsync(IHost host) =>
        (await CheckAsync(host, "coordination-ready")).Status == HealthStatus.Healthy;

    private static async Task<HealthReportEntry> CheckAsync(IHost host, string name) =>
        (await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(one => one.Name == name, Stop))
        .Entries[name];

    private RaftReplica Start(byte id) => RaftReplica.Start(
        new RaftReplicaOptions { Replica = id, Peers = _members, Directory = Path.Combine(_directory, $"{id}") });
}
