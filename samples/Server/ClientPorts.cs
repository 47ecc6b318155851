using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Raft;

namespace Coordination.Samples.Server;

/// <summary>The ports that the server opens after its replica has started.</summary>
internal static class ClientPorts
{
    /// <summary>Binds each port for a moment, without listening.</summary>
    /// <exception cref="SocketException">A port is in use, or the address is not of this machine.</exception>
    public static void RequireFree(ServerFlags flags)
    {
        IPEndPoint? metrics = flags.MetricsPort is { } port ? new IPEndPoint(IPAddress.Loopback, port) : null;
        IPEndPoint?[] all = [flags.Server.EndPoint, flags.TlsServer?.EndPoint, metrics];
        RequireDistinct([.. all.Append(FindPeerPort(flags)).OfType<IPEndPoint>().Where(static one => one.Port != 0)]);
        foreach (IPEndPoint endPoint in all.OfType<IPEndPoint>())
        {
            using var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            if (endPoint.Address.Equals(IPAddress.IPv6Any))
                socket.DualMode = true;
            socket.Bind(endPoint);
        }
    }

    // Linux lets sockets share a port until one of them listens, so binding does not show this.
    private static void RequireDistinct(IPEndPoint[] all)
    {
        foreach (IPEndPoint one in all)
        {
            if (all.Count(other => other.Port == one.Port && Covers(one.Address, other.Address)) > 1)
            {
                throw new SocketException(
                    (int)SocketError.AddressAlreadyInUse, $"The flags name the port {one.Port} twice.");
            }
        }
    }

    private static bool Covers(IPAddress one, IPAddress other) => one.Equals(other) || one.Equals(IPAddress.IPv6Any)
        || (one.Equals(IPAddress.Any) && other.AddressFamily == AddressFamily.InterNetwork);

    // Null for a host name too: only the replica resolves it.
    private static IPEndPoint? FindPeerPort(ServerFlags flags) => flags.Ensemble is RaftReplicaOptions replica
        && replica.Peers.Where(peer => peer.Id == replica.Replica).ToArray() is [var own]
        && IPEndPoint.TryParse(own.Address, out IPEndPoint? endPoint) ? endPoint : null;
}
