using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Finds the member that has an address of this machine.</summary>
internal static class LocalPeer
{
    public static RaftPeer Find(IReadOnlyList<RaftPeer> members) =>
        Find(members, MachineAddresses.List(), Dns.GetHostAddresses, Dns.GetHostName());

    /// <param name="members">All members.</param>
    /// <param name="own">The addresses of this machine.</param>
    /// <param name="resolve">Resolves a host name.</param>
    /// <param name="name">The name of this machine.</param>
    public static RaftPeer Find(
        IReadOnlyList<RaftPeer> members, IPAddress[] own, Func<string, IPAddress[]> resolve, string name)
    {
        // Debian resolves the machine's own name to a loopback address that no interface lists.
        RaftPeer[] local =
        [
            .. members.Where(member => AddressesOf(PeerAddress.HostOf(member.Address), resolve)
                .Any(address => IPAddress.IsLoopback(address) || own.Contains(address))),
        ];

        // The name of a new pod is not resolved yet, or still means the pod before it.
        RaftPeer[] named = [.. members.Where(member => PeerAddress.HasName(member.Address) && IsNamed(member, name))];
        if (local.Length == 0)
            local = named;
        return local switch
        {
            // With the wrong number, an empty directory could replace another member.
            [RaftPeer one] when named is [RaftPeer other] && one != other && PeerAddress.HasName(one.Address) =>
                throw new InvalidOperationException(
                    $"This machine has the address of {Describe(local)}, but the name of {Describe(named)}. The DNS "
                    + "may be out of date. Start again later, or give each replica its number."),
            [RaftPeer one] => one,
            [] => throw new InvalidOperationException(
                $"None of the members {Describe(members)} has an address of this machine, which has "
                + $"{string.Join(", ", own.Select(address => address.ToString()))}."),
            _ => throw new InvalidOperationException(
                $"The members {Describe(local)} all have addresses of this machine. Give each replica its number."),
        };
    }

    private static bool IsNamed(RaftPeer member, string name) => string.Equals(
        PeerAddress.HostOf(member.Address).Split('.')[0], name.Split('.')[0], StringComparison.OrdinalIgnoreCase);

    private static IPAddress[] AddressesOf(string host, Func<string, IPAddress[]> resolve)
    {
        try
        {
            return IPAddress.TryParse(host, out IPAddress? address) ? [address] : resolve(host);
        }
        catch (SocketException)
        {
            return []; // A member that is not started yet may have no name.
        }
    }

    private static string Describe(IEnumerable<RaftPeer> members) =>
        string.Join(", ", members.Select(member => $"{member.Id}={member.Address}"));
}
