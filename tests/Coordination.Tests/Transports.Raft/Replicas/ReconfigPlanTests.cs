using Coordination.Raft.Members;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class ReconfigPlanTests
{
    private const int Ids = 9;

    [Theory, InlineData(1), InlineData(3), InlineData(6), InlineData(7)]
    public void Every_valid_set_of_voters_is_reached_within_the_limits(int count)
    {
        var members = new Membership([.. Enumerable.Range(1, count).Select(id => MemberOf(id, MemberRoles.Voter))]);
        for (int set = 0; set < 1 << Ids; set++)
        {
            int[] target = [.. Enumerable.Range(1, Ids).Where(id => (set & (1 << (id - 1))) != 0)];
            List<Member> wanted = [.. Enumerable.Range(1, Ids).Select(
                id => MemberOf(id, target.Contains(id) ? MemberRoles.Joining : MemberRoles.Leaving))];

            bool isValid = ReconfigPlan.FindFault(members, wanted) is null;

            Assert.Equal(target.Length is >= 1 and <= 7, isValid);
            if (isValid)
                Assert.Equal(target, VotersAfter(count, ReconfigPlan.StepsOf(members, wanted, self: 1)));
        }
    }

    private static int[] VotersAfter(int count, List<Member[]> steps)
    {
        SortedSet<int> voters = [.. Enumerable.Range(1, count)];
        foreach (Member member in steps.SelectMany(step => step))
        {
            _ = member.Roles == MemberRoles.Joining ? voters.Add(member.Id) : voters.Remove(member.Id);
            Assert.InRange(voters.Count, 1, 7);
            if (member is { Id: 1, Roles: MemberRoles.Leaving })
                Assert.Equal([member], steps[^1]);
        }

        return [.. voters];
    }

    private static Member MemberOf(int id, MemberRoles roles) =>
        new((byte)id, new Guid(id, 0, 0, new byte[8]), roles, $"host{id}:1");
}
