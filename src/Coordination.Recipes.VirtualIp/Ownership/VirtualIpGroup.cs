using Microsoft.Extensions.Options;

namespace Coordination.Recipes.VirtualIp.Ownership;

/// <summary>
/// Virtual IPs that move together, such as the inner and the outer address of a gateway: one process owns all of them,
/// or none. keepalived calls this a sync group.
/// </summary>
/// <remarks>
/// <para>Each virtual IP has an interface, options and a <see cref="VirtualIpOwner"/> of its own. Addresses on one
/// interface need no group: see <see cref="VirtualIpOptions.MoreAddresses"/>.</para>
/// <para>The least priority of all counts. If a check of one virtual IP fails or its interface is down, this process
/// gives all of them up. When the first owner is disposed, all end.</para>
/// <para>VRRP decides for all, or one election with the same path for all. In an election,
/// <see cref="TreeOptions.Preempts"/> holds for all if any of them sets it, and the first <see cref="TreeOptions.Id"/>
/// that is set counts.</para>
/// </remarks>
public sealed class VirtualIpGroup
{
    /// <summary>The virtual IPs in their order.</summary>
    internal List<(string Address, Action<VirtualIpOptions> Configure)> Members { get; } = [];

    /// <summary>Adds a virtual IP.</summary>
    /// <param name="address">The address with its prefix, such as <c>10.0.0.1/24</c>.</param>
    /// <param name="configure">Chooses the part that decides who owns the address, and sets options.</param>
    /// <exception cref="ArgumentException">The group has this address already.</exception>
    public VirtualIpGroup Add(string address, Action<VirtualIpOptions> configure)
    {
        ArgumentException.ThrowIfNullOrEmpty(address);
        ArgumentNullException.ThrowIfNull(configure);
        if (Members.Exists(one => one.Address == address))
            throw new ArgumentException($"The group has the address {address} already.", nameof(address));
        Members.Add((address, configure));
        return this;
    }

    /// <summary>
    /// Starts to take part, outside of a host. In a host use <c>services.AddVirtualIpGroup</c>. The process needs the
    /// capabilities <c>CAP_NET_ADMIN</c> and <c>CAP_NET_RAW</c>.
    /// </summary>
    /// <param name="client">The client for an election in the tree. Default: null, for VRRP.</param>
    /// <returns>The owners, in the order of their addresses.</returns>
    /// <exception cref="OptionsValidationException">An option is wrong, or does not fit the others.</exception>
    /// <exception cref="UnauthorizedAccessException">The process lacks a capability. The message names it.</exception>
    /// <exception cref="InvalidOperationException">
    /// The group is empty, or there is no such interface, or no client.
    /// </exception>
    /// <exception cref="IOException">The kernel refuses something for another reason.</exception>
    public IReadOnlyList<VirtualIpOwner> Start(ICoordinationClient? client = null)
    {
        RequireMember();
        var factories = new List<OwnerFactory>();
        foreach ((string address, Action<VirtualIpOptions> configure) in Members)
        {
            var options = new VirtualIpOptions();
            configure(options);
            VirtualIpOptionsValidator.Check(address, options);
            factories.Add(new OwnerFactory(address, options, client));
        }

        IReadOnlyList<VirtualIpOwner> owners = OwnerFactory.MakeAll(factories);
        foreach (VirtualIpOwner owner in owners)
            owner.Begin();
        return owners;
    }

    /// <exception cref="InvalidOperationException">The group is empty.</exception>
    internal void RequireMember()
    {
        if (Members.Count == 0)
            throw new InvalidOperationException("A group has at least one virtual IP.");
    }
}
