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
        int voters = members.Voters.ToArray().Except(wanted.Select(member => member.Id)).Count() + wanted.Count(Votes);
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
        Member[] observers = [.. wanted.Where(one => one.Roles == MemberRoles.Learner && !members.IsVoter(one.Id))];
        Member[] rest = [.. wanted.Except(observers).Where(one => !Votes(one)).OrderBy(one => one.Id == self)];
        List<Member[]> steps = [.. observers.Chunk(1)];
        HashSet<byte> voters = [.. members.Voters];
        foreach (Member joining in wanted.Where(Votes))
        {
            if (voters.Add(joining.Id) && voters.Count > MemberChange.MostVoters)
            {
                byte retiring = rest.First(member => voters.Contains(member.Id)).Id;
                members.TryFind(retiring, out Member present);
                voters.Remove(retiring);
                steps.Add([new Member(retiring, default, MemberRoles.Learner, present.Address)]);
            }

            steps.Add([joining]);
        }

        steps.AddRange(rest.GroupBy(member => member.Id == self, (_, step) => step.ToArray()));
        return steps;
    }

    private static bool Votes(Member member) => member.Roles == MemberRoles.Joining;
}
