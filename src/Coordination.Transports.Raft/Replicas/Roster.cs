using System.Collections.Concurrent;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The members of the cluster, for all threads of a replica. The core's thread updates them. The roster also knows
/// which replicas have recently asked to join.
/// </summary>
/// <param name="self">The identity of this replica.</param>
/// <param name="core">The core, which knows the members.</param>
/// <param name="time">The clock.</param>
internal sealed class Roster(ReplicaIdentity self, RaftCore core, TimeProvider time)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<byte, (Guid Incarnation, long At)> _applicants = [];
    private volatile Membership _current = core.Members;
    private volatile Membership _settled = core.SettledMembers;
    private long _withSelf = core.Members.Has(self.ReplicaId, self.Incarnation) ? core.Members.Version : 0;

    public ReplicaIdentity Self => self;

    /// <summary>The present timestamp, for <see cref="ApplicantOf"/>.</summary>
    public long Now => time.GetTimestamp();

    /// <summary>The newest committed members.</summary>
    public Membership Settled => _settled;

    /// <summary>
    /// Whether a replica is a member at present, by its number and its incarnation. Only the votes, acknowledgements
    /// and heartbeats of members may be counted.
    /// </summary>
    public bool Has(ReplicaIdentity replica) => _current.Has(replica.ReplicaId, replica.Incarnation);

    /// <summary>
    /// Whether these committed members show that this replica was removed. They must lack it, and must not be older
    /// than any members that have it. A new replica also sees older members without itself while it catches up.
    /// </summary>
    public bool IsRemovedBy(Membership members)
    {
        long withSelf = Volatile.Read(ref _withSelf);
        return withSelf > 0 && members.Version >= withSelf && !members.Has(self.ReplicaId, self.Incarnation);
    }

    /// <summary>
    /// Reads the older members on the disk, because the core knows only the newest. A removed replica may have the
    /// entry of its removal. It finds there that it was a member before.
    /// </summary>
    public void Recall(ReadOnlySpan<Membership> older, ReadOnlySpan<Entry> entries)
    {
        foreach (Membership members in older)
            Recall(members);
        foreach (Entry entry in entries)
        {
            if (entry.Kind == EntryKind.Members
                && MembershipCodec.TryDecode(entry.Payload.Span, out Membership? members))
                Recall(members);
        }
    }

    /// <summary>Adopts the present members of the core. Call it on the core's thread.</summary>
    public void Follow()
    {
        if (core.Members == _current && core.SettledMembers == _settled)
            return;
        _current = core.Members;
        if (core.SettledMembers.Version > _settled.Version)
            Settle(core.SettledMembers);
        Recall(_current);
    }

    /// <summary>Notes that a replica without a cluster asks to join.</summary>
    public void OnApplicant(ReplicaIdentity replica) =>
        _applicants[replica.ReplicaId] = (replica.Incarnation, time.GetTimestamp());

    /// <summary>Returns the incarnation that has recently asked to join with this number; default for none.</summary>
    /// <param name="id">The number.</param>
    /// <param name="since">It must have asked after this timestamp.</param>
    public Guid ApplicantOf(byte id, long since = long.MinValue) =>
        _applicants.TryGetValue(id, out (Guid Incarnation, long At) applicant)
        && applicant.At > since && time.GetElapsedTime(applicant.At) < Patience
            ? applicant.Incarnation
            : default;

    // A removed member may have asked to join only a moment ago. It must not be added again in place of its successor.
    private void Settle(Membership members)
    {
        foreach (Member before in _settled.Members)
        {
            if (!members.Has(before.Id, before.Incarnation)
                && _applicants.TryGetValue(before.Id, out (Guid Incarnation, long At) applicant)
                && applicant.Incarnation == before.Incarnation)
                _applicants.TryRemove(KeyValuePair.Create(before.Id, applicant));
        }

        _settled = members;
    }

    private void Recall(Membership members)
    {
        if (members.Version > _withSelf && members.Has(self.ReplicaId, self.Incarnation))
            Volatile.Write(ref _withSelf, members.Version);
    }
}
