using Coordination.Ensemble.Internal;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Finds a cluster for a new replica, or founds one. The replica greets the others until all founders agree, and they
/// found the cluster together. If there is a cluster already, the replica waits until it is a member.
/// </summary>
internal sealed partial class Founding : IPeerReceiver, IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private static readonly int GreetingsBeforeWarning = (int)(PeerOutage.Patience / Interval);

    private readonly Lock _gate = new();
    private readonly IReadOnlyList<RaftPeer> _seeds;
    private readonly IPeers _peers;
    private readonly PeerDiscovery? _discovery;
    private readonly ReplicaIdentity _own;
    private readonly ZnodeTree? _tree;
    private readonly PeerMessage.Greeting _greeting;
    private readonly Action<Guid, Membership> _found;
    private readonly Action<Exception> _fail;
    private readonly ILogger _logger;
    private readonly IWorkScheduler _scheduler;
    private readonly Greetings _heard;
    private readonly JoinRequests? _requests; // Null if a member must add this replica.
    private readonly ITimer _timer;
    private int _greetings;
    private Membership? _connected; // The members that the connections know.
    private volatile Membership? _joined; // Set while this replica stores the tree that its cluster begins with.
    private volatile bool _isOver;

    /// <param name="options">The options, which name the founders.</param>
    /// <param name="peers">The connections to the other replicas.</param>
    /// <param name="discovery">Finds the other replicas; null if the options name them.</param>
    /// <param name="own">The identity of this replica.</param>
    /// <param name="tree">The tree that the cluster begins with; null for an empty one.</param>
    /// <param name="found">Called with the cluster and its members when this replica is one of them.</param>
    /// <param name="fail">Called if this replica cannot join a cluster.</param>
    public Founding(
        RaftReplicaOptions options,
        IPeers peers,
        PeerDiscovery? discovery,
        ReplicaIdentity own,
        ZnodeTree? tree,
        Action<Guid, Membership> found,
        Action<Exception> fail)
    {
        (_peers, _discovery, _own, _tree, _found, _fail) = (peers, discovery, own, tree, found, fail);
        _seeds = NamedPeers.Founders(options);
        _logger = SteadyLogger.Apart<RaftReplica>(options.LoggerFactory);
        _scheduler = WorkScheduler.For(options.TimeProvider);
        _greeting = new PeerMessage.Greeting(ChecksumOf(_seeds, tree), default, options.FeatureLevel);
        _heard = new Greetings(own, _seeds);

        // Restored data is meant for a new cluster. Joining the old one would silently drop it. A directory that has
        // joined before is a member already, or it was removed before its first entry came.
        if (options.AutoJoin && tree is null && !own.HasJoined)
        {
            RaftPeer self = options.Peers.First(peer => peer.Id == own.ReplicaId);
            MemberRoles role = self.IsObserver ? MemberRoles.Learner : MemberRoles.Joining;
            _requests = new JoinRequests(
                new Member(self.Id, own.Incarnation, role, self.Address), peers, GreetingsBeforeWarning, _logger);
        }

        _timer = options.TimeProvider.CreateOwnTimer(
            static self => ((Founding)self!).Greet(), this, TimeSpan.Zero, Interval); // Not null: it is the state.
    }

    /// <summary>Whether there is a cluster, which has not added this replica yet.</summary>
    public bool IsApplicant
    {
        get
        {
            lock (_gate)
                return _heard.Cluster is not null && !_isOver;
        }
    }

    private IReadOnlyList<RaftPeer> Discovered => _discovery?.Found ?? [];

    /// <summary>
    /// The checksum of the members in the options and of the tree that the cluster begins with. All founders must have
    /// the same.
    /// </summary>
    private static uint ChecksumOf(IEnumerable<RaftPeer> seeds, ZnodeTree? tree) =>
        Math.Max(PeerMessage.Greeting.NoFounding + 1, Checksum.Of(System.Text.Encoding.UTF8.GetBytes(
            string.Join(',', seeds.OrderBy(seed => seed.Id).Select(seed =>
                $"{seed.Id}={seed.Address}{(seed.IsObserver ? " observes" : "")}"))
            + (tree is null ? "" : $" {tree.Digest:x}"))));

    public void OnMessage(ReplicaIdentity from, PeerMessage message)
    {
        if (message is not PeerMessage.Greeting greeting)
            return; // The others have a cluster already, and will repeat their messages.
        if (_joined is { } joined)
            Answer(from, greeting, joined);
        else if (greeting.Members.IsEmpty)
            Meet(from, greeting);
        else
            Learn(from, greeting);
    }

    public void OnUnreachable(byte peer)
    {
        // The next greeting tries again.
    }

    public void Dispose() => _timer.Dispose();

    private void Greet()
    {
        if (_isOver)
            Dispose(); // The founding ended before the owner could dispose of it.
        else if (_discovery is null)
            Greet([]);
        else
            _discovery.WithFound(Greet); // A new answer must not redirect a greeting that agrees with the old one.
    }

    private void Greet(IReadOnlyList<RaftPeer> found)
    {
        Membership? cluster;
        PeerMessage.Greeting greeting;
        lock (_gate)
        {
            _heard.OnRound(found);
            if (!_isOver && !_heard.HearsCluster)
                ForgetMembers();
            cluster = _heard.Cluster;
            greeting = _heard.Agrees(found) ? _greeting : _greeting with { Seeds = PeerMessage.Greeting.NoFounding };
        }

        // A member of the cluster may not be in the options, and it can add only replicas that have greeted it.
        IEnumerable<byte> members = cluster?.Members.ToArray().Select(member => member.Id) ?? [];
        bool isInVain = (_greetings + 1) % SilentLinks.MostVainQuestions == 0;
        foreach (byte id in _seeds.Concat(found).Select(peer => peer.Id).Union(members).Except([_own.ReplicaId]))
        {
            if (isInVain)
                _peers.Renew(id);
            _peers.Send(id, greeting);
        }

        if (cluster is not null)
            _requests?.Send(cluster);
        if (_seeds.Count == 1 && _greetings == 0) // Joining writes to the disk, and timers share this thread.
            _scheduler.PostApart(new ActionWorkItem(() => Meet(_own, greeting)));
        if (++_greetings == GreetingsBeforeWarning)
            Warn(found);
    }

    /// <summary>
    /// Lets the connections forget the members. They refuse a new directory at the address of a member, and this
    /// replica must hear those to find that the cluster is gone.
    /// </summary>
    private void ForgetMembers()
    {
        if (_connected is not null)
            _peers.ForgetMembers();
        _connected = null;
    }

    private void Warn(IReadOnlyList<RaftPeer> found)
    {
        lock (_gate)
        {
            if (_isOver || _heard.Cluster is not null || _heard.Missing is not { Length: > 0 } missing)
                return;
            Log.Waits(_logger, _own.ReplicaId, string.Join(", ", missing));
            byte[] unnamed = [.. missing.Except(found.Select(peer => peer.Id))];
            if (_discovery is not null && unnamed.Length > 0)
                Log.Unnamed(_logger, _own.ReplicaId, string.Join(", ", unnamed));
        }
    }

    /// <summary>
    /// Handles the greeting of another replica without a cluster. When all founders agree, the cluster begins.
    /// </summary>
    private void Meet(ReplicaIdentity other, PeerMessage.Greeting greeting)
    {
        Membership? founders = null;
        lock (_gate)
        {
            if (_isOver)
                return;
            _heard.OnNewcomer(other, agrees: greeting.Seeds == _greeting.Seeds);
            bool areFounders = _heard.IsFounder(other.ReplicaId) && _heard.IsFounder(_own.ReplicaId);
            if (greeting.Seeds == PeerMessage.Greeting.NoFounding || !areFounders || _heard.Cluster is not null)
                return; // One of the two may be added later.
            _isOver = greeting.Seeds != _greeting.Seeds;
            if (!_isOver && (_heard.Missing.Length > 0 || !_heard.Agrees(Discovered)))
                return;
            if (!_isOver)
                founders = Founders.Of(_heard.ToMembers(), _tree);
        }

        if (founders is not null)
            Join(Founders.ClusterOf(founders), founders);
        else
            _fail(new StorageException(StorageFault.Foreign,
                $"Replica {other.ReplicaId} was started with other Peers than replica {_own.ReplicaId}, or with "
                + $"another backup. All must have the same. Replica {_own.ReplicaId} has {DescribeSeeds()}."));
    }

    /// <summary>
    /// Answers as a running member does. The last founder may have got no greeting of this one. It would otherwise
    /// begin to store its tree only when another founder has finished.
    /// </summary>
    private void Answer(ReplicaIdentity other, PeerMessage.Greeting greeting, Membership members)
    {
        if (greeting.Members.IsEmpty && members.Has(other.ReplicaId, other.Incarnation))
            _peers.Send(other.ReplicaId, PeerMessage.Greeting.Of(members, _greeting.Level));
    }

    private string DescribeSeeds() => _discovery is null
        ? string.Join(", ", _seeds.Select(seed => $"{seed.Id}={seed.Address}"))
        : $"FindPeers, and a FounderCount of {_seeds.Count}";

    /// <summary>Handles the greeting of a member of an existing cluster.</summary>
    private void Learn(ReplicaIdentity member, PeerMessage.Greeting greeting)
    {
        if (!MembershipCodec.TryDecode(greeting.Members.Span, out Membership? members))
        {
            _fail(new StorageException(
                StorageFault.TooNew,
                $"The cluster of replica {member.ReplicaId} is of a later version than replica {_own.ReplicaId}."));
        }
        else if (FeatureLevels.Refuse(_own.ReplicaId, _greeting.Level, members) is { } tooOld)
        {
            _fail(tooOld);
        }
        else if (members.Has(_own.ReplicaId, _own.Incarnation))
        {
            if (member.HasJoined)
                Join(member.ClusterId, members);
        }
        else
        {
            Await(members, member);
        }
    }

    /// <summary>Waits until an existing cluster has added this replica.</summary>
    private void Await(Membership members, ReplicaIdentity member)
    {
        bool isNews;
        lock (_gate)
        {
            isNews = _heard.Cluster is null;
            _heard.OnCluster(member.ClusterId, members);
            if (!_isOver && _heard.Cluster is { } cluster && cluster != _connected)
                _peers.Connect(_connected = cluster);
        }

        if (!isNews || _requests is not null)
            return;
        if (_tree is not null)
            Log.HasOtherData(_logger, _own.ReplicaId, member.ReplicaId);
        else if (members.TryFind(_own.ReplicaId, out _))
            Log.IsAnother(_logger, _own.ReplicaId, member.ReplicaId);
        else
            Log.IsNoMember(_logger, _own.ReplicaId, member.ReplicaId);
    }

    private void Join(Guid cluster, Membership members)
    {
        lock (_gate)
        {
            if (_isOver)
                return;
            _isOver = true;
            if (cluster != _heard.ClusterId)
                ForgetMembers();
        }

        if (_tree is null)
        {
            _found(cluster, members);
            return;
        }

        // A tree takes long to store. While a message is being handled, no other one is, and no replica can connect.
        _joined = members;
        _scheduler.PostApart(new ActionWorkItem(() => _found(cluster, members)));
    }
}
