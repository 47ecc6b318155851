using Coordination.Requests;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Tests.Transports.Tcp;
using Coordination.Transports;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Testing;

/// <summary>The fault transport alone, on real threads, in front of a server.</summary>
public sealed class FaultsOverTcpTests
{
    [Fact]
    public async Task Sessions_are_ended_although_one_of_two_servers_is_down()
    {
        await using TcpWorld world = TcpWorld.Start();
        var servers = ConnectionString.Parse($"{world.Server.EndPoint},127.0.0.1:{FreePorts.Draw(1)[0]}");
        FaultTransport transport = Wrap(new TcpTransport(servers));

        // Connections take the servers in turn, so an attempt meets the one that is down.
        for (int i = 0; i < 2; i++)
        {
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(transport);
            var lost = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            await using CancellationTokenRegistration registration = client.Session.Lost.Register(lost.SetResult);

            transport.ExpireSession();

            await lost.Task.WaitAsync(TestContext.Current.CancellationToken);
        }
    }

    [Fact]
    public async Task A_read_is_refused_as_by_a_busy_server()
    {
        await using TcpWorld world = TcpWorld.Start();
        FaultTransport transport = Wrap(world.Transport());
        await using var connection = new BareConnection(CoordinationTime.Default);
        await connection.ConnectAsync(transport, default, TimeSpan.FromSeconds(40), Zxid.None);

        transport.Faults = new Faults { Throttle = 1 };
        ErrorCode refused = (await connection.SendAsync(new ExistsRequest(ZPath.Root))).Code;
        transport.Faults = Faults.None;
        ErrorCode answered = (await connection.SendAsync(new ExistsRequest(ZPath.Root))).Code;

        Assert.Equal((ErrorCode.ThrottledOp, ErrorCode.Ok), (refused, answered));
    }

    private static FaultTransport Wrap(ITransport inner) => new(inner, Faults.None, seed: 1, CoordinationTime.Default);
}
