using System.Net;

namespace Coordination.Recipes.VirtualIp.Balancing.Choosing;

/// <summary>
/// What a balancer knows about one of its servers. All that changes is protected by the lock of the
/// <see cref="ServerPool"/>.
/// </summary>
internal sealed class Backend
{
    private int _connectionCount;

    public Backend(RealServer server)
    {
        Server = server;
        Key = server.ToString();
        EndPoint = IPAddress.TryParse(server.Host, out IPAddress? address)
            ? new IPEndPoint(address, server.Port)
            : new DnsEndPoint(server.Host, server.Port);
    }

    /// <summary>The host and the port. They tell the server from others.</summary>
    public string Key { get; }

    public EndPoint EndPoint { get; }

    /// <summary>The server with its newest weight and limit.</summary>
    public RealServer Server { get; private set; }

    /// <summary>Whether the server's check succeeds; null before the first result.</summary>
    public bool? IsUp { get; set; }

    /// <summary>Why the check fails; null if it does not, or if the reason is unknown.</summary>
    public string? Reason { get; set; }

    /// <summary>The open connections, with those that are being opened. Any thread may read it.</summary>
    public int ConnectionCount
    {
        get => Volatile.Read(ref _connectionCount);
        set => Volatile.Write(ref _connectionCount, value);
    }

    /// <summary>When it is the server's turn again, on the scale of <see cref="TurnChoice"/>.</summary>
    public double Due { get; set; }

    /// <summary>Takes the newest settings of the server.</summary>
    public void Update(RealServer server)
    {
        if (server.IsReserve != Server.IsReserve)
            Due = 0; // The reserves count their turns on a scale of their own.
        Server = server;
    }

    /// <summary>Whether the server may get one more connection.</summary>
    /// <param name="tried">The servers that the client cannot be connected to; null for none.</param>
    public bool IsOpen(List<Backend>? tried) =>
        ConnectionCount < Server.MaxConnections && tried?.Contains(this) != true;
}
