using Coordination.Raft.Members;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Orders the changes of a <c>reconfig</c>. ZooKeeper makes them at once, so clients name them in any order.
/// </summary>
internal static class ReconfigPlan
{
    /// <summary>Returns why the changes cannot all be made, as the end of a sentence; null if they can.</summary>
    public static string? FindFault(Membership members, List<Member> wanted)
    {
        int most = members.Members.Length
            + wanted.Count(one => one.Roles != MemberRoles.Leaving && !members.TryFind(one.Id, out _));
        if (most > Membership.MostMembers)
            return $"there would be {most} members before any leaves, and there can be {Membership.MostMembers}";
        Member[] untouched = [.. members.Members.ToArray().ExceptBy(wanted.Select(one => one.Id), one => one.Id)];
        bool hasVoter = wanted.Exists(Votes) || untouched.Any(member => members.IsVoter(member.Id));
        int voters = hasVoter ? untouched.Count(MemberChange.CountsAsVoter) + wanted.Count(Votes) : 0;
        return voters is 0 or > MemberChange.MostVoters
            ? $"{voters} members would vote, and there must be from 1 to {MemberChange.MostVoters}"
            : null;
    }

    /// <summary>
    /// Returns the steps for changes without a fault. New members come first, as far as there is room. The changes of
    /// one step are requested together, so that the leader can remove dead members before those that it needs.
    /// </summary>
    /// <param name="members">The present members.</param>
    /// <param name="wanted">The changes, one at most for each member.</param>
    /// <param name="self">The member that carries out the steps. It can do nothing after its own removal.</param>
    public static List<Member[]> StepsOf(Membership members, List<Member> wanted, byte self)
    {
        // The members that stay are only checked. One by one, a long list would use up the time of the request.
        Member[] same = [.. wanted.Where(one => IsPresent(members, one))];
        Member[] changed = [.. wanted.Except(same)];
        Member[] observers = [.. changed.Where(one => one.Roles == MemberRoles.Learner && !members.IsVoter(one.Id))];
        Member[] retiring = [.. changed.Except(observers).Where(one => !Votes(one))
            .OrderBy(one => (one.Id == self, members.IsVoter(one.Id)))];
        return
        [
            .. same.Chunk(Membership.MostMembers),
            .. observers.Chunk(1),
            .. AddVoters(members, changed.Where(Votes), observers, retiring).Chunk(1),
            .. retiring.GroupBy(member => member.Id == self, (_, step) => step.ToArray()),
        ];
    }

    /// <summary>Returns the new voters. If there is no room for one, a retiring member first loses its vote.</summary>
    private static IEnumerable<Member> AddVoters(
        Membership members, IEnumerable<Member> joining, Member[] observers, Member[] retiring)
    {
        HashSet<byte> voters = [.. members.Members.ToArray().Where(MemberChange.CountsAsVoter).Select(one => one.Id)];
        voters.ExceptWith(observers.Select(one => one.Id));
        foreach (Member next in joining)
        {
            if (voters.Add(next.Id) && voters.Count > MemberChange.MostVoters)
            {
                members.TryFind(retiring.First(member => voters.Contains(member.Id)).Id, out Member present);
                voters.Remove(present.Id);
                yield return new Member(present.Id, default, MemberRoles.Learner, present.Address);
            }

            yield return next;
        }
    }

    private static bool IsPresent(Membership members, Member wanted) =>
        members.TryFind(wanted.Id, out Member present) && present.Address == wanted.Address
        && present.Roles == (Votes(wanted) ? MemberRoles.Voter : wanted.Roles);

    private static bool Votes(Member member) => member.Roles == MemberRoles.Joining;
}
