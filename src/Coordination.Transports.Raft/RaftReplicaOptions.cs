using System.Globalization;
using Coordination.Ensemble;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;
using Microsoft.Extensions.Options;

namespace Coordination.Transports.Raft;

/// <summary>Options of a <see cref="RaftReplica"/>: its directory, its cluster and its clients.</summary>
public sealed class RaftReplicaOptions : EnsembleOptions
{
    internal const int MostReplicas = 254;
    private static readonly TimeSpan ShortestTick = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan LongestTick = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Creates options with the defaults. The clock is <see cref="CoordinationTime.Default"/>, as for clients.
    /// </summary>
    public RaftReplicaOptions()
    {
        TimeProvider = CoordinationTime.Default;
        Replica = 1;
    }

    /// <summary>
    /// The directory for all data of this replica; required. It is created if it does not exist. No other program may
    /// write to it. Use a local disk, as network file systems are not reliable enough. A relative path begins at the
    /// working directory of the process.
    /// </summary>
    public string Directory { get; set; } = "";

    /// <summary>
    /// Whether hard limits below <c>/zookeeper/quota</c> are enforced, as by ZooKeeper's <c>enforceQuota</c>. It may
    /// differ from one start to the next. In a cluster the leader's value counts, so give all members the same one.
    /// Default: false.
    /// </summary>
    public bool EnforceQuota { get; set; }

    /// <summary>
    /// Whether a start fails if the newest snapshot is damaged, or if an older one is cut short or has a wrong
    /// checksum. Otherwise it logs a warning if the newest is damaged, and uses the snapshot before and the log.
    /// Default: false.
    /// </summary>
    public bool RefuseDamagedSnapshot { get; set; }

    /// <summary>
    /// Whether clients may read from this replica while it finds no majority. The data may be old, so clients must
    /// allow it with <c>CoordinationClientOptions.AcceptsReadOnly</c>. Default: false.
    /// </summary>
    public bool ReadOnlyWithoutQuorum
    {
        get => ServesReadOnly;
        set => ServesReadOnly = value;
    }

    /// <summary>
    /// Whether clients may change the members of the cluster, as with ZooKeeper's <c>reconfigEnabled</c>: see
    /// <c>CoordinationClient.ReconfigAsync</c>. A client needs write permission for <c>/zookeeper/config</c>, which the
    /// super user has. Set the same value on all members. Default: false.
    /// </summary>
    public bool AllowReconfiguration { get; set; }

    /// <summary>
    /// Whether a replica with an empty directory adds itself to the existing cluster. If a member has its number and
    /// is silent for 100 ticks, this replica replaces that member. So a lost disk needs no operator. Most members must
    /// still run, without <see cref="FixedPeers"/>. The replica gets the address and the role that it has in
    /// <see cref="Peers"/>. A directory with restored data never joins by itself. Default: false, the replica waits for
    /// <see cref="RaftReplica.AddMemberAsync"/>.
    /// </summary>
    public bool AutoJoin { get; set; }

    /// <summary>
    /// Checks the options of this class, as <see cref="RaftReplica.Start"/> does. Call it before a long restore or
    /// import. <see cref="EnsembleOptionsValidator"/> checks those of the base class.
    /// </summary>
    /// <exception cref="OptionsValidationException">An option is out of range, or contradicts another.</exception>
    public void Validate()
    {
        var faults = new ValidateOptionsResultBuilder();
        if (string.IsNullOrWhiteSpace(Directory))
            faults.AddError("Directory is empty; it must name the directory for the replica's data.");
        if (Replica is 0 or > MostReplicas)
            faults.AddError($"Replica is {Replica}; it must be from 1 to {MostReplicas}.");
        if (!IsTick(Tick))
            faults.AddError($"Tick is {Ms(Tick)} ms; it must be from {Ms(ShortestTick)} to {Ms(LongestTick)} ms.");
        foreach (RaftPeer peer in Peers.Where(peer => peer.Id == 0 || !PeerAddress.IsValid(peer.Address)))
            faults.AddError($"Peers has {peer.Id}={peer.Address}; each needs a number from 1, and host:port.");
        if (Peers.Count > Membership.MostMembers || Peers.Any(peer => peer.Id > MostReplicas))
            faults.AddError($"Peers may name {Membership.MostMembers} members, with numbers up to {MostReplicas}.");
        if (Peers.Count > 0 && Peers.Count(peer => peer.Id == Replica) != 1)
            faults.AddError($"Peers must name this replica once, under its number {Replica}.");
        ValidateProtection(faults);
        foreach (AuthId id in LocalIdentities.Where(id => id is not { Scheme: "x509" or "sasl", Id.Length: > 0 }))
            faults.AddError($"LocalIdentities has an entry of '{id.Scheme}'; each needs x509 or sasl, and an Id.");
        int voters = Peers.Count(peer => !peer.IsObserver);
        if (Peers.DistinctBy(peer => peer.Id).Count() != Peers.Count || voters > MemberChange.MostVoters)
            faults.AddError($"Peers names a number twice, or more than {MemberChange.MostVoters} members that vote.");
        if (Peers.Count > 0 && voters == 0 && FindPeers is null)
            faults.AddError("Peers names only observers; at least one member must vote.");
        if (Peers.Count > 0 && voters == 0 && FindPeers is not null && Replica <= FounderCount)
            faults.AddError($"Replica {Replica} is an observer, but with FindPeers 1 to {FounderCount} must vote.");
        if (FindPeers is not null && Peers.Count != 1)
            faults.AddError("With FindPeers, Peers must name this replica and no other.");
        if (FixedPeers && (AllowReconfiguration || FindPeers is not null || FindAddress is not null))
            faults.AddError("FixedPeers cannot be combined with AllowReconfiguration, FindPeers or FindAddress.");
        if (FixedPeers && AutoJoin)
            faults.AddError("FixedPeers cannot be combined with AutoJoin.");
        // A single founder would found another cluster whenever it starts with an empty directory.
        if (AutoJoin && Peers.Count < 2 && FindPeers is null)
            faults.AddError("AutoJoin needs Peers that name other members too, or FindPeers.");
        if (FounderCount is < 2 or > MemberChange.MostVoters)
            faults.AddError($"FounderCount is {FounderCount}; it must be from 2 to {MemberChange.MostVoters}.");
        ValidateOptionsResult result = faults.Build();
        if (result.Failed)
            throw new OptionsValidationException(nameof(RaftReplicaOptions), GetType(), result.Failures);

        static string Ms(TimeSpan time) => time.TotalMilliseconds.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// All members of the cluster, including this one with its number <see cref="EnsembleOptions.Replica"/>. Use the
    /// same list on each member, with three or five that vote. Once founded, the cluster keeps its members itself, and
    /// the list only helps to find them. To move a replica, start it with its new address. Default: empty, a replica
    /// without a cluster.
    /// </summary>
    public IReadOnlyList<RaftPeer> Peers { get; set; } = [];

    /// <summary>
    /// Whether the members are exactly those in <see cref="Peers"/>, and never change. If so, the replica refuses the
    /// directory of a cluster with other members. It only warns while its own log does not list it as a member. It
    /// dials only the addresses in <see cref="Peers"/>. It adds and removes no member. Default: false.
    /// </summary>
    /// <remarks>
    /// To move a member, restart all members with its new address. To replace a member whose directory is lost, first
    /// restart the others without this option.
    /// </remarks>
    public bool FixedPeers { get; set; }

    /// <summary>
    /// Returns the replicas that a registry knows at present, if their addresses cannot be configured. Then
    /// <see cref="Peers"/> names only this replica, and the replicas 1 to <see cref="FounderCount"/> found the cluster.
    /// An answer changes no members, so it may be partial, out of date, or different on each replica. The
    /// function is called every 2 s, and cancelled after 30 s. If it fails or is slow, a warning is logged, and the
    /// replica uses the addresses that it knows, also after a restart. Default: null.
    /// </summary>
    public Func<CancellationToken, Task<IReadOnlyList<RaftPeer>>>? FindPeers { get; set; }

    /// <summary>
    /// With <see cref="FindPeers"/>, the number of replicas that found the cluster, from 2 to 7. They have the numbers
    /// from 1, and all vote. A replica with a higher number waits until it is added. Use the same value on each
    /// founder. Default: 3.
    /// </summary>
    public int FounderCount { get; set; } = 3;

    /// <summary>
    /// Returns the address of a member by its number, as <c>host:port</c>; null if it does not know it. It is called
    /// before each connection to the member, and the addresses of <see cref="Peers"/> are tried after it. If it blocks
    /// for more than 2 s, the known addresses are used until it returns. Host names need no such function, as they are
    /// resolved again for each connection. Certificates must have the host names of <see cref="Peers"/>, unless the
    /// member has dialled this replica. Default: null.
    /// </summary>
    public Func<byte, string?>? FindAddress { get; set; }

    /// <summary>
    /// A secret that members prove to each other. Use the same one on each member. It keeps other programs out of the
    /// cluster, and encrypts nothing. Default: null, none.
    /// </summary>
    public string? PeerSecret { get; set; }

    /// <summary>
    /// A second secret that this member accepts from the others, so that <see cref="PeerSecret"/> can be changed while
    /// the cluster runs. Restart the members one by one in three rounds: with the new secret here, with the two
    /// exchanged, and without the old one. Default: null, none.
    /// </summary>
    public string? AcceptedPeerSecret { get; set; }

    /// <summary>
    /// Encrypts the connections between members by TLS, and authenticates members by certificates. Set it on all
    /// members or on none. It may be combined with <see cref="PeerSecret"/>. Default: null, no TLS.
    /// </summary>
    public PeerTlsOptions? PeerTls { get; set; }

    /// <summary>
    /// Switches <see cref="PeerSecret"/> or <see cref="PeerTls"/> on or off while the cluster runs. Default: none.
    /// </summary>
    public PeerRollout PeerRollout { get; set; }

    /// <summary>
    /// Whether this member may use a network without <see cref="PeerSecret"/> and <see cref="PeerTls"/>. Then any
    /// program that reaches its address can read and change all data. If false, a member without either must have a
    /// loopback address in <see cref="Peers"/>. What <see cref="PeerRollout"/> names does not count. Default: false.
    /// </summary>
    public bool AllowUnauthenticatedPeers { get; set; }

    /// <summary>
    /// The <c>x509</c> and <c>sasl</c> identities of the clients of <see cref="RaftReplica.Transport"/>.
    /// A client that also connects over TCP should have the same ones there. Default: none.
    /// </summary>
    public IReadOnlyList<AuthId> LocalIdentities { get; set; } = [];

    /// <summary>
    /// The interval between the leader's heartbeats, from 5 ms to 10 s. After 10 to 15 intervals without one, the other
    /// members elect a new leader. All members need the same value, and refuse each other otherwise. After you have
    /// lowered it, the start waits once for 50 times the difference. Sessions need a time-out of at least 60 intervals
    /// to outlast an election, which <see cref="EnsembleOptions.MaxSessionTimeout"/> must allow. The start of a cluster
    /// takes up to 25. Default: 50 ms.
    /// </summary>
    public TimeSpan Tick { get; set; } = TimeSpan.FromMilliseconds(50);

    /// <summary>The newest feature level of this version. Tests set it to imitate another version.</summary>
    internal byte FeatureLevel { get; set; } = FeatureLevels.Newest;

    internal SnapshotPolicy Snapshots { get; set; } = SnapshotPolicy.Production;

    /// <summary>The limit of the <see cref="Backlog"/>, in bytes.</summary>
    internal long BacklogBytes { get; set; } = Backlog.DefaultBytes;

    /// <summary>The limit of the pending commands in the <see cref="ReplicaLog"/>, in bytes.</summary>
    internal long PendingBytes { get; set; } = ReplicaLog.DefaultBytes;

    /// <inheritdoc cref="RaftConfig.MostUnwrittenBytes" />
    internal long UnwrittenBytes { get; set; } = RaftConfig.DefaultUnwrittenBytes;

    internal CommandWindow Window { get; set; } = new(CommandWindow.DefaultBytes);

    /// <summary>Called with each command before it is applied; for simulations.</summary>
    internal Action<ClusterOrigin, Tree.Commands.Command>? Applied { get; set; }

    /// <summary>
    /// The scheduler that applies commands; null for the scheduler of the clock. Simulations slow it down.
    /// </summary>
    internal IWorkScheduler? AppliesOn { get; set; }

    /// <summary>The checks of a simulation; null in production.</summary>
    internal IReplicaObserver? Observer { get; set; }

    internal static bool IsTick(TimeSpan tick) => tick >= ShortestTick && tick <= LongestTick;

    private void ValidateProtection(ValidateOptionsResultBuilder faults)
    {
        // The binder of configurations silently skips what it cannot read. Each member would then be an ensemble.
        if (Peers.Count == 0 && (!string.IsNullOrEmpty(PeerSecret) || PeerTls is not null || FindAddress is not null))
            faults.AddError("Peers is empty, although PeerSecret, PeerTls or FindAddress is set for a cluster.");
        if (Peers.Count == 0 && AllowUnauthenticatedPeers)
            faults.AddError("Peers is empty, although AllowUnauthenticatedPeers is set for a cluster.");
        if (!string.IsNullOrEmpty(AcceptedPeerSecret) && string.IsNullOrEmpty(PeerSecret))
            faults.AddError("AcceptedPeerSecret is set without PeerSecret.");
        if (PeerTls is { Certificate: null } or { Authorities: null })
            faults.AddError("PeerTls needs both Certificate and Authorities; a configuration cannot set them.");
        if (!Enum.IsDefined(PeerRollout))
            faults.AddError($"PeerRollout is {PeerRollout}, which names no round.");
        if (PeerRollout is PeerRollout.AcceptTls or PeerRollout.UseTls && PeerTls is null)
            faults.AddError("PeerRollout names a round of TLS, which needs PeerTls.");
        if (PeerRollout is not (PeerRollout.AcceptSecret or PeerRollout.UseSecret))
            return;
        if (string.IsNullOrEmpty(PeerSecret))
            faults.AddError("PeerRollout names a round of the secret, which needs PeerSecret.");
        if (!string.IsNullOrEmpty(AcceptedPeerSecret))
            faults.AddError("PeerRollout names a round of the secret, which excludes AcceptedPeerSecret.");
    }
}
