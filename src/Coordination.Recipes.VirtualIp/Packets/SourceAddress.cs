using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Links;
using Coordination.Vrrp;

namespace Coordination.Recipes.VirtualIp.Packets;

/// <summary>Finds the address that advertisements carry as their source (RFC 9568 §5.1.1.1 and §5.1.2.1).</summary>
internal static class SourceAddress
{
    /// <summary>
    /// The primary IPv4 address of an interface, or its first IPv6 address of a scope; null if it has none yet. The
    /// virtual addresses do not count: they move away.
    /// </summary>
    /// <param name="addresses">The addresses of the interface, in the order of the kernel.</param>
    /// <param name="virtualAddresses">The addresses of the virtual router, all of one family.</param>
    /// <param name="isGlobal">Whether an IPv6 address must be a global one. Default: false, for link-local.</param>
    public static VrrpAddress? Find(
        IEnumerable<LinkAddress> addresses, IReadOnlyList<VirtualAddress> virtualAddresses, bool isGlobal = false)
    {
        bool isIPv6 = virtualAddresses.Any(static address => address.IsIPv6);

        // Another virtual router can have its address here. But a short lease of the host looks the same, so such an
        // address is the last choice.
        LinkAddress? found = addresses.OrderBy(static own => !own.BelongsToHost).FirstOrDefault(own =>
            own.IsUsable
            && own.Address.AddressFamily == (isIPv6 ? AddressFamily.InterNetworkV6 : AddressFamily.InterNetwork)
            && (!isIPv6 || own.Address.IsIPv6LinkLocal != isGlobal)
            && !virtualAddresses.Any(address => address.Address.Equals(own.Address)));
        return found is null ? null : new VrrpAddress(found.Address.GetAddressBytes());
    }
}
