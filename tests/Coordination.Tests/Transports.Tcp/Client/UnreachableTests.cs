using System.Net;
using System.Net.Sockets;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Tcp.Client;
using Coordination.Transports.Tcp.Tls;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Transports.Tcp.Client;

public sealed class UnreachableTests
{
    private const int Unreachable = 4101;
    private const int HandshakeRefused = 4107;

    [Fact]
    public async Task That_no_server_can_be_reached_is_said_once_with_the_reason()
    {
        // Taken and never listened on: who connects is refused, and nobody else gets the port.
        using var taken = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        taken.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        string server = $"{taken.LocalEndPoint}";
        var logger = new RecordingLogger();
        var transport = new TcpTransport(
            ConnectionString.Parse(server), new TcpClientOptions { LoggerFactory = logger });

        for (int attempt = 0; attempt < 3; attempt++)
        {
            await Assert.ThrowsAnyAsync<SocketException>(
                () => transport.DialAsync(new HostAddress("127.0.0.1", PortOf(taken)), Loopback, Stop));
        }

        string line = Assert.Single(logger.Lines, static one => one.Id == Unreachable).Text;
        Assert.StartsWith($"No server of '{server}' can be reached. The last attempt was {server} ('", line);
        Assert.Contains("refused", line, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain(logger.Lines, static one => one.Level >= LogLevel.Warning); // The client warns later.
    }

    [Fact]
    public async Task Two_failures_of_one_server_say_nothing_about_the_other()
    {
        using var taken = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        taken.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var logger = new RecordingLogger();
        ConnectionString servers = ConnectionString.Parse($"a:{PortOf(taken)},b:{PortOf(taken)}");
        var transport = new TcpTransport(servers, new TcpClientOptions { LoggerFactory = logger });

        foreach (int at in (int[])[0, 0, 1])
            await Assert.ThrowsAnyAsync<SocketException>(() => transport.DialAsync(servers.Hosts[at], Loopback, Stop));

        string line = Assert.Single(logger.Lines, static one => one.Id == Unreachable).Text;
        Assert.Contains("The last attempt was b:", line, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_server_that_takes_a_connection_and_says_nothing_is_given_up()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var logger = new RecordingLogger();
        var transport = new TcpTransport(ConnectionString.Parse($"{silent.LocalEndpoint}"), new TcpClientOptions
        {
            ConnectTimeout = TimeSpan.FromMilliseconds(100),
            LoggerFactory = logger,
            Tls = new TlsClientOptions(),
        });

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => transport.DialAsync(new HostAddress("127.0.0.1", PortOf(silent.Server)), Loopback, Stop));

        string line = Assert.Single(logger.Lines, static one => one.Id == Unreachable).Text;
        Assert.Contains("it has not answered for 0.1 s", line, StringComparison.Ordinal);
    }

    [Fact]
    public async Task That_the_server_lets_nobody_else_in_is_said_once_by_client_and_server()
    {
        using var server = new Server.HeldLogger(Coordination.Ensemble.EventIds.TooMany);
        await using TcpWorld world = TcpWorld.Start(configureEnsemble: o =>
            (o.Limits.ConnectionsPerAddress, o.LoggerFactory) = (1, server));
        await using RawClient first = await RawClient.OpenAsync(world.Server.EndPoint);
        var client = new RecordingLogger();
        TcpTransport transport = world.Transport(o => o.LoggerFactory = client);

        for (int attempt = 0; attempt < 5; attempt++)
        {
            var sink = new RecordingSink();
            using Coordination.Transports.ITransportConnection connection = transport.Open(sink);
            connection.Connect(new(SessionId.None, default, 5_000, Zxid.None, AcceptsReadOnly: false));
            Assert.Equal(Coordination.Transports.CloseReason.Refused, await sink.Closed);
        }

        string line = Assert.Single(client.Lines, static one => one.Id == HandshakeRefused).Text;
        Assert.Contains("too many connections from this address", line, StringComparison.Ordinal);
        await server.IsHeld;
        server.Release();
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private static IEnumerable<(IPEndPoint, bool)> Loopback(HostAddress host, CancellationToken _) =>
        [(new IPEndPoint(IPAddress.Loopback, host.Port), true)];

    private static int PortOf(Socket socket) => ((IPEndPoint)socket.LocalEndPoint!).Port; // Not null: it is bound.
}
