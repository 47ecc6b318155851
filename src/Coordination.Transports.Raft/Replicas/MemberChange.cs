using Coordination.Raft.Members;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>A requested change of one member, and the caller that waits for it.</summary>
/// <param name="wanted">See <see cref="Membership.With"/>. It has no incarnation until that is known.</param>
/// <param name="roster">Knows the replicas that ask to join.</param>
/// <param name="scheduler">The scheduler that completes the caller's wait.</param>
internal sealed class MemberChange(Member wanted, Roster roster, IWorkScheduler scheduler)
{
    public const int MostVoters = 7;

    // A replica that has asked to join only before the call may have lost its directory since.
    private readonly long _calledAt = roster.Now;
    private Guid _seen; // The first incarnation that had the number during the call, and was not leaving.
    private bool _hadAddress;
    private bool _wasDone; // Another call may undo the change before the next tick.

    public Member Wanted { get; private set; } = wanted;

    public Completion<bool> Done { get; } = new(scheduler);

    /// <summary>
    /// The index from which on this replica can decide whether the change is done. Before that, it may not know that
    /// the member has joined or left earlier.
    /// </summary>
    public long KnownFrom { get; set; } = long.MaxValue;

    /// <summary>Whether the leader was asked for <see cref="KnownFrom"/>.</summary>
    public bool IsAsked { get; set; }

    private bool IsLeaving => Wanted.Roles == MemberRoles.Leaving;

    /// <summary>Whether a member counts against <see cref="MostVoters"/>. It does while it still joins.</summary>
    public static bool CountsAsVoter(Member member) => (member.Roles & (MemberRoles.Voter | MemberRoles.Joining)) != 0;

    /// <summary>Returns the limit that these members exceed, as a sentence; null for none.</summary>
    public static string? FindExcess(Member[] members)
    {
        int voters = members.Count(CountsAsVoter);
        return voters > MostVoters || members.Length > Membership.MostMembers
            ? $"A cluster has at most {MostVoters} members that vote, and {Membership.MostMembers} in all."
            : null;
    }

    /// <summary>Says why a member cannot be changed while another directory asks for its number.</summary>
    public static string DescribeTaken(byte id) =>
        $"Replica {id} is a member, and another directory asks for its number. If the member's directory is lost, "
        + "remove the member first.";

    /// <summary>
    /// Completes the change if it is done or impossible. Returns false if the leader must be asked for it.
    /// </summary>
    /// <param name="settled">The committed members.</param>
    /// <param name="commit">The last entry that this replica knows to be committed.</param>
    public bool TryEnd(Membership settled, long commit)
    {
        if (Done.IsDecided)
            return true;
        if (commit < KnownFrom)
            return false;
        if (!IsLeaving && !_wasDone && _seen != default && !settled.Has(Wanted.Id, _seen))
            return Fail($"Replica {Wanted.Id} was removed while this call waited for it. Repeat the call to add it.");
        bool isThere = settled.TryFind(Wanted.Id, out Member present);
        Guid applicant = roster.ApplicantOf(Wanted.Id);
        bool needsApplicant = Wanted.Incarnation == default
            || (present.Roles == MemberRoles.Joining && applicant != default); // It may have lost its directory since.
        Guid asks = needsApplicant ? applicant : Wanted.Incarnation;
        if (!IsLeaving && isThere && asks != default && asks != present.Incarnation)
            return Fail(DescribeTaken(Wanted.Id));

        if (!isThere && !IsLeaving)
            Wanted = Wanted with { Incarnation = roster.ApplicantOf(Wanted.Id, since: _calledAt) };
        else if (Wanted.Incarnation == default)
            Wanted = Wanted with { Incarnation = present.Incarnation };
        See(settled);
        if (_wasDone)
            return Done.TrySetResult(true);
        if (settled.IsJoint || settled.With(Wanted) is not { } next)
            return false;
        if (FindExcess(next) is { } excess)
            return Fail(excess);
        return !Membership.AreValid(next) && Fail("No voting member would be left.");
    }

    /// <summary>
    /// Notes committed members. Once the member has had the wanted address, this change accepts any later one. A
    /// running member announces the address in its own options, and the two would undo each other's change for ever.
    /// </summary>
    public void See(Membership settled)
    {
        bool isThere = settled.TryFind(Wanted.Id, out Member present);
        if (_seen == default && isThere && !present.Roles.HasFlag(MemberRoles.Leaving))
            _seen = present.Incarnation;
        _hadAddress |= isThere && present.Address == Wanted.Address;
        if (_hadAddress && isThere)
            Wanted = Wanted with { Address = present.Address };
        bool isIdentified = Wanted.Incarnation != default || !isThere;
        _wasDone |= isIdentified && !settled.IsJoint && IsDone(isThere, present);
    }

    private bool IsDone(bool isThere, Member present)
    {
        bool isSame = isThere && present.Incarnation == Wanted.Incarnation;
        if (IsLeaving)
            return !isSame;
        MemberRoles roles = Wanted.Roles == MemberRoles.Joining ? MemberRoles.Voter : Wanted.Roles;
        return isSame && present == Wanted with { Roles = roles };
    }

    private bool Fail(string reason) => Done.TrySetException(new InvalidOperationException(reason));
}
