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
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseInMemory(elsewhere).UseRaft(own));
        builder.Services.AddHealthChecks().AddCoordination();
        using IHost host = builder.Build();
        await host.StartAsync(Stop);
        Assert.False(await IsReadyAsync(host));

        await using RaftReplica other = Start(2);
        while (!await IsReadyAsync(host))
            await (await CoordinationClient.ConnectAsync(own.Transport, cancellationToken: Stop)).DisposeAsync();
        await own.DisposeAsync();

        Assert.False(own.IsReady);
        Assert.True(await IsReadyAsync(host));
        await host.StopAsync(Stop);
    }

    private static async Task<bool> IsReadyAsync(IHost host) =>
        (await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Stop))
        .Entries["coordination-ready"].Status == HealthStatus.Healthy;

    private RaftReplica Start(byte id) => RaftReplica.Start(
        new RaftReplicaOptions { Replica = id, Peers = _members, Directory = Path.Combine(_directory, $"{id}") });
}
