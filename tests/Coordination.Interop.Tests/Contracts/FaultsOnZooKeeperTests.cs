using Coordination.Interop.Tests.ZooKeeper;
using Coordination.Testing;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Contracts;

/// <summary>The fault transport in front of the real Apache ZooKeeper.</summary>
public sealed class FaultsOnZooKeeperTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task A_session_is_ended_on_a_server_that_requires_credentials()
    {
        Counterpart.Require(ZooKeeperInstallation.Missing);
        await using ZooKeeperServer server =
            await ZooKeeperServer.StartAsync(new ZooKeeperServerOptions { RequiresDigest = true });
        var inner = new TcpTransport(ConnectionString.Parse(server.ConnectString));
        var transport = new FaultTransport(inner, Faults.None, seed: 1, CoordinationTime.Default);
        var options = new CoordinationClientOptions();
        options.Auth.Add(new AuthCredentials("digest", "ann:secret"u8.ToArray()));
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(transport, options);
        await client.CreateAsync("/mine", mode: CreateMode.Ephemeral);
        var lost = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using CancellationTokenRegistration registration = client.Session.Lost.Register(lost.SetResult);

        transport.ExpireSession();

        await lost.Task.WaitAsync(Patience, TimeProvider.System);
        Assert.Null(await client.ExistsAsync("/mine"));
    }
}
