using System.Net;
using System.Net.Sockets;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Connects this replica to the others over TCP. It dials a member at its address in the options or in the cluster's
/// configuration. If this replica has missed a change, it does not know a new member yet. It then dials the address
/// from which the member has dialled, because that member may be the leader. With
/// <see cref="RaftReplicaOptions.FixedPeers"/> it dials only the addresses in the options.
/// </summary>
internal sealed class TcpPeers(RaftReplicaOptions options, ILogger logger) : IPeers
{
    private readonly byte _self = options.Replica;
    private readonly Lock _gate = new();
    private readonly IWorkScheduler _scheduler = WorkScheduler.For(options.TimeProvider);
    private readonly List<PeerLink> _all = [];
    private readonly Dictionary<byte, (Guid Incarnation, PeerLink Link)> _strangers = [];
    private volatile Dictionary<byte, Route> _routes = []; // Never modified, only replaced.
    private volatile Dictionary<byte, string> _found = []; // The same.
    private PeerLinks? _links;
    private long _version;
    private PeerListener? _listener;
    private CertificateWatch? _certificates;
    private bool _isClosed;

    /// <summary>See <see cref="PeerLinks.Patience"/>; null for its default.</summary>
    public TimeSpan? Patience { get; init; }

    /// <summary>Resolves the host name of this replica; null for the system's resolver.</summary>
    public Func<string, IPAddress[]>? FindOwnHost { get; init; }

    /// <summary>Throws as <see cref="Start"/> would if the own address is refused or in use. Does not listen.</summary>
    public void CheckOwnAddress() => AtOwnAddress((security, address) =>
    {
        IPEndPoint own = OwnAddress(security, address);
        if (IsStale(own, address, security))
            own = new IPEndPoint(PeerAddress.All, own.Port);
        using Socket socket = PeerAddress.SocketFor(own);
        socket.Bind(own);
    });

    public void Start(IPeerReceiver receiver, Func<ReplicaIdentity> identity) =>
        AtOwnAddress((security, address) => Listen(receiver, identity, security, address));

    private void AtOwnAddress(Action<PeerSecurity, string> bind)
    {
        var security = new PeerSecurity(options);
        string address = options.Peers.First(peer => peer.Id == _self).Address;
        try
        {
            bind(security, address);
        }
        catch (SocketException error)
        {
            throw new SocketException((int)error.SocketErrorCode, $"Peers has {_self}={address}: {error.Message}");
        }
    }

    private void Listen(
        IPeerReceiver receiver, Func<ReplicaIdentity> identity, PeerSecurity security, string address)
    {
        IPEndPoint own = OwnAddress(security, address);
        _links = new PeerLinks(
            () => new PeerHello(identity(), (ushort)own.Port, (ushort)options.Tick.TotalMilliseconds),
            receiver,
            OnDialled,
            security,
            options.TimeProvider,
            logger)
        {
            Tick = options.Tick,
            FindAddress = options.FindAddress,
            Discovered = id => _found.GetValueOrDefault(id),
            IsStranger = replica => _routes.GetValueOrDefault(replica.ReplicaId)?.LeadsTo(replica) == false,
            Dialling = new LoopbackName(_self, address, own.Address, logger).OnDialling,
            Reached = OnReached,
        };
        if (Patience is { } patience)
            _links = _links with { Patience = patience };
        _listener = Bind(own, address, _links);
        lock (_gate)
        {
            _routes = options.Peers.Where(seed => seed.Id != _self)
                .ToDictionary(seed => seed.Id, seed => new Route(default, NewLink(seed.Id, [seed.Address])));
        }

        _listener.Start();
        if (security.Tls is { } tls)
            _certificates = new CertificateWatch(_self, tls, options.TimeProvider, logger);
    }

    /// <summary>
    /// Unchanged members keep their connections. A removed member keeps its connection too, over which it only learns
    /// that it was removed. A new replica sees older configurations while it catches up; they are ignored.
    /// </summary>
    public void Connect(Membership members)
    {
        lock (_gate)
        {
            if (members.Version < _version)
                return;
            _version = members.Version;
            var routes = new Dictionary<byte, Route>(_routes);
            foreach (Member member in members.Members)
            {
                Member other = member with { Roles = default };
                if (other.Id == _self || (routes.TryGetValue(other.Id, out Route? route) && route.Member == other))
                    continue;
                string[] addresses = AddressesOf(other, hasChanged: route?.Member.Address is { Length: > 0 });
                if (addresses.Length == 0)
                    continue; // It had no cluster before. Its address is known when it dials.
                if (route is not null && route.Member == default && route.Link.HasAddresses(addresses))
                    routes[other.Id] = route.Confirm(other);
                else
                    Replace(routes, other.Id, other, addresses);
            }

            _routes = routes;
        }
    }

    public void ForgetMembers()
    {
        lock (_gate)
        {
            _version = 0;
            _routes = _routes.ToDictionary(route => route.Key, route => route.Value with { Member = default });
        }
    }

    /// <summary>
    /// A member with an address keeps its link, which tries the found address when it dials again. So a wrong answer
    /// breaks no connection. Any other replica gets a new link, as its certificate must have the found host name.
    /// </summary>
    public void Suggest(IReadOnlyList<RaftPeer> found)
    {
        lock (_gate)
        {
            var routes = new Dictionary<byte, Route>(_routes);
            foreach (RaftPeer peer in found.Where(peer => _found.GetValueOrDefault(peer.Id) != peer.Address))
            {
                if (!routes.TryGetValue(peer.Id, out Route? route) || route.Member == default)
                    Replace(routes, peer.Id, default, [peer.Address]);
            }

            (_routes, _found) = (routes, found.ToDictionary(peer => peer.Id, peer => peer.Address));
        }
    }

    public void Send(byte peer, PeerMessage message)
    {
        if (_routes.TryGetValue(peer, out Route? route))
            route.Link.Send(message);
    }

    public void Renew(byte peer) => _routes.GetValueOrDefault(peer)?.Link.Renew();

    public void Renew(ReplicaIdentity stranger) => LinkTo(stranger)?.Renew();

    public void Answer(ReplicaIdentity stranger, PeerMessage message) => LinkTo(stranger)?.Send(message);

    public void StopListening() => _listener?.Dispose();

    public void Close() => StopAll();

    public async ValueTask DisposeAsync()
    {
        // All are stopped before the first wait, because an attempt to connect may take its whole patience.
        foreach (PeerLink link in StopAll())
        {
            await link.StopAsync().ConfigureAwait(false);
            link.Abort();
        }
    }

    private PeerLink[] StopAll()
    {
        StopListening();
        _certificates?.Dispose();
        PeerLink[] all;
        lock (_gate)
        {
            _isClosed = true;
            all = [.. _all];
        }

        foreach (PeerLink link in all)
        {
            link.Stop();
            link.Abort();
        }

        return all;
    }

    private PeerLink? LinkTo(ReplicaIdentity stranger)
    {
        lock (_gate)
        {
            // A replica keeps one connection from each other one, so two links to it would close each other's.
            if (_routes.TryGetValue(stranger.ReplicaId, out Route? route)
                && (route.LeadsTo(stranger) || route.Link.HasMet(stranger)))
                return route.Link;
            return _strangers.TryGetValue(stranger.ReplicaId, out var known)
                && known.Incarnation == stranger.Incarnation ? known.Link : null;
        }
    }

    private void OnDialled(ReplicaIdentity from, IPEndPoint endPoint, byte[]? certificate)
    {
        string? address = options.FixedPeers
            ? options.Peers.FirstOrDefault(seed => seed.Id == from.ReplicaId)?.Address
            : endPoint.ToString();
        if (address is null)
            return;
        var seen = new Sighting(address, certificate);
        lock (_gate)
        {
            if (!_routes.TryGetValue(from.ReplicaId, out Route? route))
            {
                route = new Route(default, NewLink(from.ReplicaId, [address], seen));
                _routes = new Dictionary<byte, Route>(_routes) { [from.ReplicaId] = route };
            }

            // A stranger with a cluster may have replaced the member, and may lead. One without only waits to be added.
            if (route.LeadsTo(from) || from.HasJoined)
                route.Link.OnDialled(seen);
            if (!route.LeadsTo(from))
                Meet(from, seen);
        }
    }

    // The successor of a lost member has its address. Behind a proxy or a second IP, it dials from another one.
    private void OnReached(ReplicaIdentity replica, string address)
    {
        lock (_gate)
        {
            if (_strangers.TryGetValue(replica.ReplicaId, out var met) && met.Incarnation == replica.Incarnation)
                met.Link.Seen = new Sighting(address, met.Link.Seen?.Certificate);
        }
    }

    // The failures of this link are not reported, because they would count against the member with the same number.
    private void Meet(ReplicaIdentity stranger, Sighting seen)
    {
        if (_strangers.Remove(stranger.ReplicaId, out var earlier))
            End(earlier.Link);
        // Not null after the start.
        PeerLinks unheard =
            _links! with { Receiver = new PeerSwitch(), IsStranger = static _ => false, HasRival = true };
        _strangers.Add(
            stranger.ReplicaId, (stranger.Incarnation, NewLink(stranger.ReplicaId, [seen.Address], seen, unheard)));
    }

    // The address in the options may be newer than the cluster's, for example after all members have moved. It is older
    // than a change that has just come. To try it first would interrupt a connection for as long as an attempt takes.
    private string[] AddressesOf(Member member, bool hasChanged)
    {
        string[] named = [.. options.Peers.Where(seed => seed.Id == member.Id).Select(seed => seed.Address)];
        if (options.FixedPeers)
            return named;
        string[] all = hasChanged ? [member.Address, .. named] : [.. named, member.Address];
        return [.. all.Where(address => address.Length > 0).Distinct(StringComparer.Ordinal)];
    }

    private PeerLink NewLink(byte id, string[] addresses, Sighting? seen = null, PeerLinks? links = null)
    {
        var link = new PeerLink(id, addresses, links ?? _links!, _scheduler, Tell) // Not null after the start.
        {
            Seen = seen,
            IsConfigured = seen is null || options.FixedPeers,
        };
        _all.Add(link);
        if (_isClosed)
            link.Stop();
        return link;
    }

    private void Replace(Dictionary<byte, Route> routes, byte id, Member member, string[] addresses)
    {
        if (routes.Remove(id, out Route? old))
            End(old.Link);
        PeerLink link = NewLink(id, addresses);

        // The addresses may be out of date, and the other replica does not dial again.
        bool wasStranger = _strangers.TryGetValue(id, out var met) && met.Incarnation == member.Incarnation
            && old?.Member.Incarnation != member.Incarnation;
        link.Seen = wasStranger ? met.Link.Seen : old?.Link.Seen;
        routes.Add(id, new Route(member, link));
    }

    private void End(PeerLink link)
    {
        link.Stop();
        link.Abort();
        _all.Remove(link);
    }

    private bool MayLeaveLoopback(PeerSecurity security) => !security.IsNone || options.AllowUnauthenticatedPeers;

    private bool IsStale(IPEndPoint resolved, string own, PeerSecurity security) =>
        PeerAddress.HasName(own) && MayLeaveLoopback(security)
        && !resolved.Address.Equals(PeerAddress.All) && !MachineAddresses.Has(resolved.Address);

    /// <summary>
    /// The address on which this replica listens. Without authentication it must be a loopback address, unless the
    /// options allow others.
    /// </summary>
    private IPEndPoint OwnAddress(PeerSecurity security, string own)
    {
        if (MayLeaveLoopback(security))
            return PeerAddress.ListenAt(own, isProtected: !security.IsNone, FindOwnHost);
        IPEndPoint address = PeerAddress.Resolve(own, find: FindOwnHost);

        // Before its rollout, such a member listened on all addresses. On loopback it would be cut off without a word.
        bool wasReachable = options.PeerRollout != PeerRollout.None && PeerAddress.IsNameOfMachine(own, address);
        if (wasReachable || !IPAddress.IsLoopback(address.Address))
        {
            (string lack, string remedy) = options.PeerRollout == PeerRollout.None
                ? ("neither PeerSecret nor PeerTls is set", "")
                : ("PeerRollout lets members in without the protection that it names",
                    " Keep a second protection on during the rollout, or set AllowUnauthenticatedPeers.");
            throw new OptionsValidationException(nameof(RaftReplicaOptions), typeof(RaftReplicaOptions),
            [
                $"Peers has {_self}={own}, which is reachable over the network, and {lack}. "
                + $"Any program that reaches it could read and change everything.{remedy}",
            ]);
        }

        return address;
    }

    /// <summary>
    /// Opens the port. The name of a replaced pod means the address of the old one for a while. The replica then
    /// listens on all addresses, as it does if its name is not known yet.
    /// </summary>
    private PeerListener Bind(IPEndPoint address, string own, PeerLinks links)
    {
        bool isStale = IsStale(address, own, links.Security);
        IPEndPoint at = isStale ? new IPEndPoint(PeerAddress.All, address.Port) : address;
        var listener = new PeerListener(_self, at, links, _scheduler);
        bool isLocal = IPAddress.IsLoopback(at.Address);
        if (at.Address.Equals(PeerAddress.All) && PeerAddress.HasName(own))
        {
            PeerLog.ListensEverywhere(logger, _self, own, isStale
                ? $"means {address.Address}, which this machine does not have"
                : "is not known here, has several addresses, or means 127.0.1.1");
        }

        // Only programs of this machine reach a loopback address, and most clusters begin there.
        if (links.Security.IsNone)
            PeerLog.Unauthenticated(logger, isLocal ? LogLevel.Information : LogLevel.Warning, _self, own);
        if (options.PeerRollout != PeerRollout.None)
            PeerLog.RollsOut(logger, _self, options.PeerRollout);
        return listener;
    }

    private void Tell(Exception error) => PeerLog.NotAccepted(logger, _self, error.ToString());

    /// <summary>The link to another replica.</summary>
    /// <param name="Member">The member at the other end; default if only its number is known.</param>
    /// <param name="Link">The link.</param>
    private sealed record Route(Member Member, PeerLink Link)
    {
        public bool LeadsTo(ReplicaIdentity replica) =>
            Member == default || Member.Incarnation == replica.Incarnation;

        /// <summary>
        /// Keeps the link for the first member with its number, so that no handshake is broken off. The next message
        /// dials again, as the present connection may lead to another incarnation.
        /// </summary>
        public Route Confirm(Member member)
        {
            Link.Renew();
            return this with { Member = member };
        }
    }
}
