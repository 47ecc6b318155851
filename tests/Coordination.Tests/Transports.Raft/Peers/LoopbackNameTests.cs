using System.Net;
using System.Net.Sockets;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>The hosts file of a machine gives its own name a loopback address.</summary>
public sealed class LoopbackNameTests : IDisposable
{
    private readonly RecordingLogger _log = new();

    public void Dispose() => _log.Dispose();

    [Theory]
    [InlineData("orders-1:7101", "127.0.1.1", "10.0.0.2:7101", 1)]
    [InlineData("orders-1:7101", "::1", "10.0.0.2:7101", 1)]
    [InlineData("orders-1:7101", "127.0.0.1", "127.0.0.1:7102", 0)]
    [InlineData("orders-1:7101", "10.0.0.1", "10.0.0.2:7101", 0)]
    [InlineData("orders-1:7101", "::", "10.0.0.2:7101", 0)]
    [InlineData("127.0.0.1:7101", "127.0.0.1", "10.0.0.2:7101", 0)]
    public void A_replica_warns_once_if_another_is_on_a_network(string own, string means, string other, int warnings)
    {
        var name = new LoopbackName(1, own, IPAddress.Parse(means), _log);

        name.OnDialling(2, IPEndPoint.Parse(other));
        name.OnDialling(3, IPEndPoint.Parse(other));

        Assert.Equal(warnings, _log.Lines.Count);
    }

    /// <summary>0.0.0.0 leads to no other machine, although it is no loopback address.</summary>
    [Fact]
    public async Task It_warns_when_it_dials_the_other()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        (string own, string far) =
            ($"orders-1:{FreePorts.Draw(1)[0]}", $"0.0.0.0:{((IPEndPoint)other.LocalEndpoint).Port}");
        var options = new RaftReplicaOptions { Peers = [new RaftPeer(1, own), new RaftPeer(2, far)] };
        await using var peers = new TcpPeers(options, _log) { FindOwnHost = _ => [IPAddress.Loopback] };
        var identity = new ReplicaIdentity(1, Guid.NewGuid(), default);
        peers.Start(new PeerSwitch(), () => identity);

        peers.Send(2, new PeerMessage.Pong(1, 0, 0));
        await _log.WaitForAsync(EventIds.ListensOnLoopback);

        Assert.StartsWith(
            $"Replica 1 listens only at 127.0.0.1, because {own} means that on this machine. Other machines cannot "
            + $"connect to it, and replica 2 is at {far}.",
            Assert.Single(_log.Lines, line => line.Id == EventIds.ListensOnLoopback).Text,
            StringComparison.Ordinal);
    }
}
