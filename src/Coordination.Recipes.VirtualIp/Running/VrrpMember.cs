using Coordination.Recipes.VirtualIp.Links;
using Coordination.Recipes.VirtualIp.Packets;
using Coordination.Vrrp;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Running;

/// <summary>A virtual router with everything that it needs on this host. Its runner disposes of both parts.</summary>
/// <param name="Config">The settings. They name the source of <paramref name="Network"/>.</param>
/// <param name="Network">The way to the other routers.</param>
/// <param name="Link">The interface that gets the addresses.</param>
internal sealed record VrrpMember(VrrpRouterConfig Config, IVrrpNetwork Network, IAddressLink Link)
{
    /// <summary>Opens an interface of this Linux host and its network for a virtual router.</summary>
    /// <param name="settings">The interface, and the virtual addresses, all of one family.</param>
    /// <param name="source">The source of advertisements; null for an address of the interface.</param>
    /// <param name="peers">The unicast peers; none for multicast.</param>
    /// <param name="configure">Makes the settings of the virtual router. It is given the source.</param>
    /// <param name="clock">The clock of the runner.</param>
    /// <param name="logger">The log.</param>
    /// <exception cref="UnauthorizedAccessException">
    /// The process lacks <c>CAP_NET_ADMIN</c> or <c>CAP_NET_RAW</c>.
    /// </exception>
    /// <exception cref="InvalidOperationException">There is no such interface, or it has no address.</exception>
    /// <exception cref="IOException">The kernel refuses something for another reason.</exception>
    public static VrrpMember Open(
        AddressLinkSettings settings, VrrpAddress? source, IReadOnlyList<VrrpAddress> peers,
        Func<VrrpAddress, VrrpRouterConfig> configure, TimeProvider clock, ILogger logger)
    {
        var link = new LinuxAddressLink(settings, clock, logger);
        try
        {
            var network = new RawVrrpNetwork(
                new VrrpNetworkSettings
                {
                    Interface = settings.Interface,
                    Carrier = peers.Count > 0 ? null : () => link.CarrierName, // Peers know the interface's address.
                    Addresses = () => link.Addresses,
                    Source = source,
                    Peers = peers,
                },
                logger);
            return new VrrpMember(configure(network.Source), network, link);
        }
        catch
        {
            link.Dispose();
            throw;
        }
    }
}
