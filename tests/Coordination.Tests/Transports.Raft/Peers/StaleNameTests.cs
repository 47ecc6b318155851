using System.Net;
using System.Net.Sockets;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>
/// The name of a replica still means the address of the pod that it has replaced. It is the only member, so it dials
/// nothing. A machine may let programs bind any address (Linux: <c>ip_nonlocal_bind</c>).
/// </summary>
public sealed class StaleNameTests : IDisposable
{
    private const string Name = "orders-0.orders";
    private const string OldAddress = "192.0.2.1"; // For documentation only (RFC 5737).

    private static readonly bool BindsOldAddress = TryBind(IPAddress.Parse(OldAddress), port: 0) == SocketError.Success;

    private readonly int _port = FreePorts.Draw(1)[0];
    private readonly RecordingLogger _log = new();

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task The_replica_listens_on_all_addresses()
    {
        await using TcpPeers peers = Start(Name, new RaftReplicaOptions { PeerSecret = "secret" });

        Assert.Equal(SocketError.AddressAlreadyInUse, TryBind(IPAddress.Loopback, _port));
        Assert.Contains($"means {OldAddress}", Assert.Single(_log.Lines).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_own_name_of_a_Debian_machine_is_not_stale()
    {
        await using TcpPeers peers = Start(Name, new RaftReplicaOptions { PeerSecret = "secret" }, means: "127.0.1.1");

        Assert.EndsWith("or means 127.0.1.1.", Assert.Single(_log.Lines).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_own_name_of_a_Debian_machine_is_no_loopback_address_for_a_rollout()
    {
        var options = new RaftReplicaOptions { PeerSecret = "secret", PeerRollout = PeerRollout.UseSecret };

        var refused = Assert.Throws<OptionsValidationException>(() => Start(Name, options, means: "127.0.1.1"));

        Assert.EndsWith("or set AllowUnauthenticatedPeers.", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_authentication_it_is_refused_and_listens_nowhere()
    {
        Assert.Throws<OptionsValidationException>(() => Start(Name, new RaftReplicaOptions()));

        Assert.Equal(SocketError.Success, TryBind(IPAddress.Loopback, _port));
        Assert.NotEqual(SocketError.AddressAlreadyInUse, TryBind(IPAddress.Parse(OldAddress), _port));
    }

    [Fact]
    public async Task If_peers_need_no_authentication_it_listens_with_a_warning()
    {
        await using TcpPeers peers = Start(Name, new RaftReplicaOptions { AllowUnauthenticatedPeers = true });

        Assert.Contains(_log.Lines, line => line is { Id: EventIds.PeersUnauthenticated, Level: LogLevel.Warning });
    }

    [Fact]
    public async Task An_ip_address_of_another_machine_is_refused_if_it_cannot_be_bound()
    {
        var options = new RaftReplicaOptions { PeerSecret = "secret" };
        if (BindsOldAddress)
        {
            await using TcpPeers peers = Start(OldAddress, options);
            AssertListensOnlyOnOldAddress();
            return;
        }

        SocketException error = Assert.Throws<SocketException>(() => Start(OldAddress, options));

        Assert.StartsWith($"Peers has 1={OldAddress}:{_port}: ", error.Message, StringComparison.Ordinal);
    }

    private static SocketError TryBind(IPAddress address, int port)
    {
        using var listener = new TcpListener(address, port);
        try
        {
            listener.Start();
            return SocketError.Success;
        }
        catch (SocketException error)
        {
            return error.SocketErrorCode;
        }
    }

    private void AssertListensOnlyOnOldAddress()
    {
        Assert.Equal(SocketError.AddressAlreadyInUse, TryBind(IPAddress.Parse(OldAddress), _port));
        Assert.Equal(SocketError.Success, TryBind(IPAddress.Loopback, _port));
        Assert.Empty(_log.Lines);
    }

    private TcpPeers Start(string host, RaftReplicaOptions options, string means = OldAddress)
    {
        options.Peers = [new RaftPeer(1, $"{host}:{_port}")];
        var peers = new TcpPeers(options, _log) { FindOwnHost = _ => [IPAddress.Parse(means)] };
        var identity = new ReplicaIdentity(1, Guid.NewGuid(), default);
        peers.Start(new PeerSwitch(), () => identity);
        return peers;
    }
}
