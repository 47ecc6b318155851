using Coordination.Tests.Transports.Raft;
using Coordination.Transports.InMemory;
using Coordination.Transports.Raft;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace Coordination.Tests.Hosting;

/// <summary>An ensemble that has failed never serves again, so a probe must restart its process.</summary>
public sealed class FailedEnsembleTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-failed-").FullName;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_host_whose_replica_was_removed_is_not_live()
    {
        RaftPeer[] members = LoopbackMembers.Make(2);
        RaftReplicaOptions Member(RaftReplicaOptions options, byte id)
        {
            (options.Replica, options.Peers, options.Directory) = (id, members, Path.Combine(_directory, $"{id}"));
            return options;
        }

        await using RaftReplica other = RaftReplica.Start(Member(new RaftReplicaOptions(), 2));
        using IHost host = await StartAsync(c => c.UseRaft(options => Member(options, 1)));
        var replica = host.Services.GetRequiredService<RaftReplica>();
        Assert.Equal(HealthStatus.Healthy, (await LiveAsync(host)).Status);

        await replica.RemoveMemberAsync(1, Stop);

        HealthReportEntry live = await LiveAsync(host);
        Exception failure = Assert.IsAssignableFrom<Exception>(replica.Ensemble.Failure);
        Assert.Equal(HealthStatus.Unhealthy, live.Status);
        Assert.Contains(failure.Message, live.Description, StringComparison.Ordinal);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_host_is_live_until_the_ensembles_of_all_its_transports_have_failed()
    {
        await using InMemoryEnsemble first = InMemoryEnsemble.Start();
        await using InMemoryEnsemble second = InMemoryEnsemble.Start();
        using IHost host = await StartAsync(c => c.UseInMemory(first).UseInMemory(second));

        first.Ensemble.Fail(new IOException("The first reason."));
        Assert.Equal(HealthStatus.Healthy, (await LiveAsync(host)).Status);
        second.Ensemble.Fail(new IOException("The second reason."));

        HealthReportEntry live = await LiveAsync(host);
        Assert.Equal(HealthStatus.Unhealthy, live.Status);
        Assert.Contains("The first reason.", live.Description, StringComparison.Ordinal);
        Assert.Contains("The second reason.", live.Description, StringComparison.Ordinal);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_host_does_not_wait_for_an_ensemble_that_has_failed()
    {
        await using InMemoryEnsemble failed = InMemoryEnsemble.Start();
        failed.Ensemble.Fail(new IOException("The reason."));

        Exception error =
            await Assert.ThrowsAsync<InvalidOperationException>(() => StartAsync(c => c.UseInMemory(failed)));

        Assert.Contains("The reason.", error.Message, StringComparison.Ordinal);
    }

    private static async Task<IHost> StartAsync(Action<CoordinationBuilder> configure)
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(configure);
        builder.Services.AddHealthChecks().AddCoordination();
        IHost host = builder.Build();
        await host.StartAsync(Stop);
        return host;
    }

    private static async Task<HealthReportEntry> LiveAsync(IHost host) =>
        (await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Stop))
        .Entries["coordination-live"];
}
