using Coordination.Raft.Members;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// What a replica without a cluster has heard from the others. It decides whether the founders may begin a cluster:
/// each must agree, and none agrees while it knows of a cluster. Time passes in rounds of greetings. The owner holds a
/// lock for all calls.
/// </summary>
/// <param name="own">The identity of this replica.</param>
/// <param name="founders">The replicas that a new cluster begins with.</param>
internal sealed class Greetings(ReplicaIdentity own, IReadOnlyList<RaftPeer> founders)
{
    /// <summary>A running replica is heard within this many rounds.</summary>
    private const int PatienceRounds = 20;

    private readonly Dictionary<byte, Newcomer> _newcomers = [];
    private readonly Dictionary<byte, long> _namedAt = [];
    private long _round;
    private long _answeredAt;

    /// <summary>The newest members of a cluster that this replica does not belong to; null if it knows none.</summary>
    public Membership? Cluster { get; private set; }

    /// <summary>The id of <see cref="Cluster"/>.</summary>
    public Guid ClusterId { get; private set; }

    /// <summary>The other founders that have not agreed recently.</summary>
    public byte[] Missing =>
    [
        .. founders.Select(founder => founder.Id).Where(id => id != own.ReplicaId && Find(id) is not { Agrees: true }),
    ];

    /// <summary>Whether a member of <see cref="Cluster"/> has answered recently.</summary>
    public bool HearsCluster => Cluster is not null && IsRecent(_answeredAt);

    public bool IsFounder(byte id) => founders.Any(founder => founder.Id == id);

    /// <summary>
    /// Whether this replica agrees to a new cluster. A replica that discovery names and that is no founder may be a
    /// member of a running one, so it first gets the time to say so.
    /// </summary>
    public bool Agrees(IReadOnlyList<RaftPeer> found) => Cluster is null && !found.Any(peer =>
        !IsFounder(peer.Id) && Find(peer.Id) is null && IsRecent(_namedAt.GetValueOrDefault(peer.Id, _round)));

    /// <summary>Notes that this replica greets the others once more.</summary>
    public void OnRound(IReadOnlyList<RaftPeer> found)
    {
        _round++;
        foreach (RaftPeer peer in found)
            _namedAt.TryAdd(peer.Id, _round);
    }

    /// <summary>Notes the answer of a cluster that lacks this replica. It replaces only a silent cluster.</summary>
    public void OnCluster(Guid id, Membership members)
    {
        if (id != ClusterId && HearsCluster)
            return;
        if (id != ClusterId || Cluster is null || Cluster.Version < members.Version)
            (Cluster, ClusterId) = (members, id);
        _answeredAt = _round;
    }

    /// <summary>
    /// Notes the greeting of a replica without a cluster. A silent cluster is gone when a new directory has taken the
    /// place of each member.
    /// </summary>
    /// <param name="other">The sender.</param>
    /// <param name="agrees">Whether it agrees to found the same cluster as this replica would.</param>
    public void OnNewcomer(ReplicaIdentity other, bool agrees)
    {
        _newcomers[other.ReplicaId] = new Newcomer(other.Incarnation, agrees, _round);
        if (!HearsCluster && Cluster is not null && Array.TrueForAll(Cluster.Members.ToArray(), IsReplaced))
            Cluster = null;
    }

    /// <summary>Returns the founders as members. None may be <see cref="Missing"/>.</summary>
    public Member[] ToMembers() =>
    [
        .. founders.Select(founder => new Member(
            founder.Id,
            founder.Id == own.ReplicaId ? own.Incarnation : _newcomers[founder.Id].Incarnation,
            founder.IsObserver ? MemberRoles.Learner : MemberRoles.Voter,
            founder.Address)),
    ];

    private bool IsRecent(long round) => _round - round < PatienceRounds;

    // The directory of a replica that has stopped may be deleted by now.
    private Newcomer? Find(byte id) =>
        _newcomers.TryGetValue(id, out Newcomer? newcomer) && IsRecent(newcomer.Round) ? newcomer : null;

    private bool IsReplaced(Member member) =>
        member.Id == own.ReplicaId || (Find(member.Id) is { } newcomer && newcomer.Incarnation != member.Incarnation);

    private sealed record Newcomer(Guid Incarnation, bool Agrees, long Round);
}
