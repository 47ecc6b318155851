using System.Net;
using System.Runtime.InteropServices;
using System.Text;
using Coordination.Recipes.VirtualIp.Sockets;

namespace Coordination.Recipes.VirtualIp.Links;

/// <summary>
/// The interfaces of this host and their addresses, read and changed through the kernel's own interface, rtnetlink(7).
/// A call takes some microseconds. Any thread may call.
/// </summary>
internal sealed class KernelLinks : IDisposable
{
    /// <summary>The capability that changes need.</summary>
    public const string Capability = "CAP_NET_ADMIN";

    private const int MostRemovals = 3;
    private const int RouteProtocol = 0;      // NETLINK_ROUTE
    private const int LongestName = 15;       // IFNAMSIZ, without the zero at its end.

    private const int LinkBytes = 16;         // struct ifinfomsg
    private const ushort HardwareAddress = 1; // IFLA_ADDRESS
    private const ushort LinkName = 3;        // IFLA_IFNAME
    private const int Running = 0x41;         // IFF_UP | IFF_RUNNING

    private const int AddressHeaderBytes = 8; // struct ifaddrmsg
    private const ushort Address = 1;         // IFA_ADDRESS
    private const ushort Local = 2;           // IFA_LOCAL
    private const ushort Lifetimes = 6;       // IFA_CACHEINFO
    private const ushort Protocol = 11;       // IFA_PROTO
    private const byte Duplicate = 0x08;      // IFA_F_DADFAILED

    /// <summary>The longest preferred lifetime that a virtual address usually has, in seconds.</summary>
    private const uint LongestVirtualLifetime = 60;

    private readonly KernelRequests _requests = new(RouteProtocol, "netlink");

    /// <summary>Finds an interface by its name; null if there is none.</summary>
    public LinkInfo? Find(string name)
    {
        if (Encoding.UTF8.GetByteCount(name) > LongestName)
            return null;
        var found = new List<byte[]>();
        int error = _requests.Ask(AboutLinks(NetlinkFlags.None).Attribute(LinkName, name), found);
        return error switch
        {
            LinuxError.None when found.Count > 0 => ReadLink(found[0]),
            LinuxError.None or LinuxError.NoDevice => null,
            _ => throw LinuxError.Of(error, $"The interface {name} could not be read", Capability),
        };
    }

    /// <summary>Lists the interfaces.</summary>
    public IReadOnlyList<LinkInfo> List() => [.. AskForAll(AboutLinks(NetlinkFlags.All)).Select(ReadLink)];

    /// <summary>
    /// Lists the addresses of one interface, in the order of the kernel: the first of a subnet is its primary one.
    /// </summary>
    public IReadOnlyList<LinkAddress> ListAddresses(int interfaceIndex) =>
        [.. ListAddresses().Where(address => address.InterfaceIndex == interfaceIndex)];

    /// <summary>Returns the addresses of all interfaces.</summary>
    public IReadOnlyList<LinkAddress> ListAddresses() =>
    [
        .. AskForAll(new NetlinkRequest(NetlinkType.GetAddress, NetlinkFlags.All).Add(0L)) // struct ifaddrmsg
            .Select(ReadAddress),
    ];

    /// <summary>Carries out a change, and returns <see cref="LinuxError.None"/> or the error number.</summary>
    public int Change(NetlinkRequest request) => _requests.Ask(request, []);

    /// <summary>Removes an address if it is there, and returns the error number.</summary>
    public int Remove(int interfaceIndex, VirtualAddress address)
    {
        // The kernel may be short of memory for a moment. An address that stays has two owners.
        int error = LinuxError.None;
        for (int i = 0; i < MostRemovals; i++)
        {
            error = Change(AddressChange.Remove(interfaceIndex, address));
            if (error is LinuxError.None or LinuxError.AddressNotAvailable or LinuxError.NoDevice)
                return LinuxError.None;
        }

        return error;
    }

    public void Dispose() => _requests.Dispose();

    private static NetlinkRequest AboutLinks(NetlinkFlags flags) =>
        new NetlinkRequest(NetlinkType.GetLink, flags).Add(0L).Add(0L); // struct ifinfomsg

    private static LinkInfo ReadLink(byte[] body)
    {
        ReadOnlySpan<byte> attributes = body.AsSpan(LinkBytes);
        return new LinkInfo(
            MemoryMarshal.Read<int>(body.AsSpan(4)),
            Encoding.UTF8.GetString(NetlinkMessage.Find(attributes, LinkName).TrimEnd((byte)0)),
            (MemoryMarshal.Read<int>(body.AsSpan(8)) & Running) == Running,
            NetlinkMessage.Find(attributes, HardwareAddress).ToArray());
    }

    private static LinkAddress ReadAddress(byte[] body)
    {
        ReadOnlySpan<byte> attributes = body.AsSpan(AddressHeaderBytes);
        ReadOnlySpan<byte> local = NetlinkMessage.Find(attributes, Local); // IPv6 has it for point-to-point links only.
        return new LinkAddress(
            MemoryMarshal.Read<int>(body.AsSpan(4)),
            new IPAddress(local.IsEmpty ? NetlinkMessage.Find(attributes, Address) : local),
            body[1],
            (body[2] & Duplicate) == 0)
        {
            BelongsToHost = BelongsToHost(attributes),
        };
    }

    // Before Linux 5.18 there is no mark, and only the lifetime tells. A virtual IPv6 address is never preferred.
    private static bool BelongsToHost(ReadOnlySpan<byte> attributes)
    {
        ReadOnlySpan<byte> lifetimes = NetlinkMessage.Find(attributes, Lifetimes);
        return NetlinkMessage.Find(attributes, Protocol) is not [AddressChange.Mark]
            && (lifetimes.IsEmpty || MemoryMarshal.Read<uint>(lifetimes) > LongestVirtualLifetime);
    }

    private List<byte[]> AskForAll(NetlinkRequest request)
    {
        var found = new List<byte[]>();
        int error = _requests.Ask(request, found);
        return error == LinuxError.None
            ? found : throw LinuxError.Of(error, "The network interfaces could not be listed", Capability);
    }
}
