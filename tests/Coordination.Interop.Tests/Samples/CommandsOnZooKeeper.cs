using Coordination.Interop.Tests.Tcp;
using Coordination.Interop.Tests.ZooKeeper;
using Coordination.Transports.Tcp.Client;

[assembly: AssemblyFixture(typeof(Coordination.Interop.Tests.Samples.SharedZooKeeper))]

namespace Coordination.Interop.Tests.Samples;

/// <summary>
/// Where the commands of <c>samples/Recipes</c> are tried here: a part of the tree of a real Apache ZooKeeper, behind a
/// proxy that can be cut.
/// </summary>
internal sealed class CommandsOnZooKeeper : IAsyncDisposable
{
    private static int _count;

    private readonly ConnectionString _direct;

    private CommandsOnZooKeeper(ZooKeeperServer server, ZPath chroot)
    {
        Proxy = new CuttableProxy(server.ConnectString);
        ConnectString = Proxy.ConnectString + chroot;
        _direct = ConnectionString.Parse(server.ConnectString + chroot);
    }

    /// <summary>What stands between the commands and the server.</summary>
    public CuttableProxy Proxy { get; }

    /// <summary>As commands take it.</summary>
    public string ConnectString { get; }

    /// <summary>The same, past the proxy.</summary>
    public string DirectConnectString => _direct.ToString();

    public static async ValueTask<CommandsOnZooKeeper> StartAsync()
    {
        Counterpart.Require(ZooKeeperInstallation.Missing);
        ZooKeeperServer server = await SharedZooKeeper.Server;
        ZPath chroot = ZPath.Root / $"commands{Interlocked.Increment(ref _count)}";
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(server.ConnectString)), RealZooKeeper.Patient);
        await client.CreateAsync(chroot);
        return new CommandsOnZooKeeper(server, chroot);
    }

    /// <summary>A client that nothing is cut off from.</summary>
    public ValueTask<CoordinationClient> ConnectAsync() =>
        CoordinationClient.ConnectAsync(new TcpTransport(_direct), RealZooKeeper.Patient);

    public ValueTask DisposeAsync() => Proxy.DisposeAsync();
}
