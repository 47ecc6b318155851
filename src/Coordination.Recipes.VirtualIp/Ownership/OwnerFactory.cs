using Coordination.Diagnostics;
using Coordination.Recipes.VirtualIp.Links;
using Coordination.Recipes.VirtualIp.Running;
using Coordination.Vrrp;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Recipes.VirtualIp.Ownership;

/// <summary>Makes an owner with all its parts on this host. It has not begun.</summary>
internal sealed class OwnerFactory
{
    private readonly VirtualIpOptions _options;
    private readonly ICoordinationClient? _client;
    private readonly TimeProvider _clock;
    private readonly IReadOnlyList<VirtualAddress> _addresses;
    private readonly VirtualIpIdentity _identity;
    private readonly ILogger _logger;

    /// <param name="first">The first address.</param>
    /// <param name="options">The options, which are valid.</param>
    /// <param name="client">The client for an election; null for VRRP.</param>
    /// <exception cref="InvalidOperationException">No interface has the subnet of an address.</exception>
    public OwnerFactory(string first, VirtualIpOptions options, ICoordinationClient? client)
    {
        _options = options;
        _client = client;
        _clock = client?.TimeProvider ?? CoordinationTime.Default;
        _addresses = options.ReadAddresses(first);
        string link = options.Interface ?? HomeInterface.Find(_addresses) ?? throw new InvalidOperationException(
            $"Set the option Interface. The subnets of this host do not show the interface of {_addresses[0]}.");
        _identity = new VirtualIpIdentity(options.Name ?? first, link, [.. _addresses.Select(static one => $"{one}")]);
        ILoggerFactory logs = options.LoggerFactory
            ?? (client as CoordinationClient)?.LoggerFactory ?? TraceLoggerFactory.For(_clock);
        _logger = ApartLogger.Always(logs.CreateLogger<VirtualIpOwner>());
    }

    /// <exception cref="UnauthorizedAccessException">The process lacks a capability.</exception>
    /// <exception cref="InvalidOperationException">There is no such interface, or no client.</exception>
    /// <exception cref="IOException">The kernel refuses something for another reason.</exception>
    public VirtualIpOwner Make() => MakeAll([this])[0];

    /// <summary>Makes the owners of virtual IPs that move together, at least one.</summary>
    /// <exception cref="OptionsValidationException">Their options do not fit together.</exception>
    /// <exception cref="UnauthorizedAccessException">The process lacks a capability.</exception>
    /// <exception cref="InvalidOperationException">There is no such interface, or no client.</exception>
    /// <exception cref="IOException">The kernel refuses something for another reason.</exception>
    public static IReadOnlyList<VirtualIpOwner> MakeAll(IReadOnlyList<OwnerFactory> all)
    {
        if (VirtualIpOptionsValidator.FindGroupFault([.. all.Select(static one => one._options)]) is { } fault)
            throw new OptionsValidationException(all[0]._identity.Name, typeof(VirtualIpOptions), [fault]);
        return all[0]._options.Vrrp is { } vrrp ? MakeByVrrp(all, vrrp.AddressLifetime) : MakeByTree(all);
    }

    private static VirtualIpOwner[] MakeByTree(IReadOnlyList<OwnerFactory> all)
    {
        OwnerFactory first = all[0];
        if (first._client is not { } client || first._options.Tree is null)
            throw new InvalidOperationException("An election in the tree needs a coordination client.");
        var tree = TreeOptions.OfGroup([.. all.Select(static one => one._options.Tree).OfType<TreeOptions>()]);
        var links = new List<IAddressLink>();
        try
        {
            foreach (OwnerFactory one in all)
                links.Add(new LinuxAddressLink(one.Describe(one._addresses), one._clock, one._logger));
        }
        catch
        {
            links.ForEach(static link => link.Dispose());
            throw;
        }

        var arbiter = new TreeArbiter(
            client, first._options.TreePath, tree, links.Count == 1 ? links[0] : new AddressLinks(links),
            first._options.LoggerFactory, first._logger);
        if (all.Count == 1)
            return [first.Own(arbiter)];
        var shared = new SharedArbiter(arbiter);
        return [.. all.Zip(links, (one, link) => one.Own(shared.Add(link.SetAddresses, counters: null)))];
    }

    private static VirtualIpOwner[] MakeByVrrp(IReadOnlyList<OwnerFactory> all, TimeSpan lifetime)
    {
        var members = new List<VrrpMember>();
        try
        {
            Range[] places = [.. all.Select(one => one.Open(members))];
            Rehearsal.Run(members, lifetime, all[0]._clock);
            var runner = new VrrpRunner(members, lifetime, all[0]._clock, all[0]._logger);
            var arbiter = new VrrpArbiter(runner);
            if (all.Count == 1)
                return [all[0].Own(arbiter)];
            var shared = new SharedArbiter(arbiter);
            return
            [
                .. all.Zip(places, (one, place) => one.Own(shared.Add(
                    addresses => runner.SetAddresses(addresses, place), runner.Counters[place.Start.Value]))),
            ];
        }
        catch
        {
            foreach (VrrpMember member in members)
            {
                member.Network.Dispose();
                member.Link.Dispose();
            }

            throw;
        }
    }

    private VirtualIpOwner Own(IArbiter arbiter) => new(_identity, arbiter, _options, _clock, _logger);

    /// <summary>Opens a virtual router for each family of addresses, and returns their places in the list.</summary>
    private Range Open(List<VrrpMember> members)
    {
        int start = members.Count;
        foreach (IReadOnlyList<VirtualAddress> addresses in VrrpSettings.ByFamily(_addresses))
            members.Add(Open(_options.Vrrp!, addresses)); // Not null: VRRP was chosen for all.
        return start..members.Count;
    }

    private VrrpMember Open(VrrpOptions vrrp, IReadOnlyList<VirtualAddress> addresses) => VrrpMember.Open(
        Describe(addresses) with
        {
            VirtualMacOf = vrrp.HasVirtualMac ? vrrp.Vrid : null,
            IsOwner = _options.Priority == VrrpLimits.OwnerPriority,
            AcceptsPackets = vrrp.AcceptsPackets,
        },
        VrrpSettings.SourceOf(vrrp, addresses),
        VrrpSettings.PeersOf(vrrp, addresses),
        source => VrrpSettings.ToConfig(vrrp, addresses, _options.Priority, source),
        _clock,
        _logger);

    private AddressLinkSettings Describe(IReadOnlyList<VirtualAddress> addresses) => new()
    {
        Interface = _identity.Interface,
        Addresses = addresses,
        AnnouncementRepeats = _options.AnnouncementRepeats,
        SecondAnnouncement = _options.SecondAnnouncementDelay,
        AnnouncementInterval = _options.AnnouncementInterval,
    };
}
