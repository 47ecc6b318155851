using Coordination.Recipes.VirtualIp.Links;
using Coordination.Vrrp;

namespace Coordination.Recipes.VirtualIp.Packets;

/// <summary>The settings of a <see cref="RawVrrpNetwork"/>.</summary>
internal sealed record VrrpNetworkSettings
{
    /// <summary>
    /// The interface that hears the other routers. Its address is the source of advertisements.
    /// </summary>
    public required string Interface { get; init; }

    /// <summary>
    /// Names the interface through which advertisements leave: with a virtual MAC address it is the one that has that
    /// address. Null if it is the same interface.
    /// </summary>
    public Func<string>? Carrier { get; init; }

    /// <summary>Lists the virtual addresses, all of one family. They can change.</summary>
    public required Func<IReadOnlyList<VirtualAddress>> Addresses { get; init; }

    /// <summary>
    /// The source of advertisements; null for the address of the interface that <see cref="SourceAddress"/> finds.
    /// </summary>
    public VrrpAddress? Source { get; init; }

    /// <summary>The unicast peers. The multicast group is joined only if there is none.</summary>
    public IReadOnlyList<VrrpAddress> Peers { get; init; } = [];

    /// <summary>Whether the peers have global IPv6 addresses. Then they know this host by such an address.</summary>
    public bool HasGlobalPeers => Peers.Any(static peer => peer.IsIPv6 && !peer.IsLinkLocal);
}
