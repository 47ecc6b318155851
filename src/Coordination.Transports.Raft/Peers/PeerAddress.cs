using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// An address as <c>host:port</c>; a host may be a name, an IPv4 address or an IPv6 address in brackets.
/// </summary>
internal static class PeerAddress
{
    // Debian and Ubuntu write this address beside the machine's own name into its /etc/hosts.
    private static readonly IPAddress OwnNameOfMachine = IPAddress.Parse("127.0.1.1");

    /// <summary>Stands for all addresses of the machine, of both kinds if it has both.</summary>
    public static IPAddress All => Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any;

    /// <summary>Whether it is one host and one port. A wrong host would pass for an unknown name.</summary>
    public static bool IsValid(string address) => TrySplit(address, out string host, out _)
        && !host.Any(static one => char.IsWhiteSpace(one) || one is '/' or ',' or ';' or '=')
        && (!host.Contains(':', StringComparison.Ordinal) || IsIPv6(host));

    /// <summary>Whether the host is a name, and not an IP address.</summary>
    public static bool HasName(string address) => !IPAddress.TryParse(HostOf(address), out _);

    /// <summary>The host alone, as a certificate names it.</summary>
    public static string HostOf(string address) => TrySplit(address, out string host, out _) ? host : address;

    /// <summary>Resolves the host again, because its address may have changed.</summary>
    /// <param name="address">The address.</param>
    /// <param name="turn">
    /// The number of the attempt. If the name has several addresses, each attempt uses the next one.
    /// </param>
    /// <param name="find">Resolves a host name; null for the system's resolver.</param>
    /// <exception cref="SocketException">The host name cannot be resolved.</exception>
    public static IPEndPoint Resolve(string address, long turn = 0, Func<string, IPAddress[]>? find = null)
    {
        IPAddress[] all = ResolveAll(address, find, out int port);
        return new IPEndPoint(all[turn % all.Length], port);
    }

    /// <summary>
    /// Returns where to listen for other machines. The name of a machine may mean something else on the machine itself:
    /// a loopback address, or nothing yet, because a DNS server learns the name of a new pod only after its start. Then
    /// the machine listens on all its addresses.
    /// </summary>
    /// <param name="own">The address of this member, as the others know it.</param>
    /// <param name="isProtected">
    /// Whether members must authenticate themselves. Then a name with several addresses also means all, as the others
    /// may reach only one of them.
    /// </param>
    /// <param name="find">Resolves a host name; null for the system's resolver.</param>
    public static IPEndPoint ListenAt(string own, bool isProtected, Func<string, IPAddress[]>? find = null)
    {
        try
        {
            IPAddress[] all = [.. ResolveAll(own, find, out int port).Distinct()];
            var first = new IPEndPoint(all[0], port);
            bool isAmbiguous = isProtected && all.Length > 1 && !all.All(IPAddress.IsLoopback);
            return isAmbiguous || IsNameOfMachine(own, first) ? new IPEndPoint(All, port) : first;
        }
        catch (SocketException) when (TrySplit(own, out _, out int port))
        {
            return new IPEndPoint(All, port);
        }
    }

    /// <summary>Whether a name means a loopback address here, although other machines reach this one by it.</summary>
    public static bool IsNameOfMachine(string own, IPEndPoint resolved) =>
        resolved.Address.Equals(OwnNameOfMachine) && HasName(own);

    /// <summary>
    /// Creates a socket for an address. For IPv4 it is not a dual one, so that tools show the address as it was given.
    /// </summary>
    public static Socket SocketFor(IPEndPoint address) => address.AddressFamily == AddressFamily.InterNetwork
        ? new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
        : new Socket(SocketType.Stream, ProtocolType.Tcp);

    private const int MostHostCharacters = 255; // The limit of the DNS.

    private static IPAddress[] ResolveAll(string address, Func<string, IPAddress[]>? find, out int port)
    {
        if (!TrySplit(address, out string host, out port))
            throw new SocketException((int)SocketError.HostNotFound);
        return IPAddress.TryParse(host, out IPAddress? ip) ? [ip] : (find ?? Dns.GetHostAddresses)(host);
    }

    private static bool IsIPv6(string host) =>
        IPAddress.TryParse(host, out IPAddress? ip) && ip.AddressFamily == AddressFamily.InterNetworkV6;

    private static bool TrySplit(string address, out string host, out int port)
    {
        int colon = address.LastIndexOf(':');
        host = colon > 0 ? address[..colon].Trim('[', ']') : "";
        port = 0;
        return host.Length is > 0 and <= MostHostCharacters
            && int.TryParse(address.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out port)
            && port is > 0 and <= IPEndPoint.MaxPort;
    }
}
