using Coordination.Raft.Members;

namespace Coordination.Tests.Raft;

public sealed class MemberHistoryTests
{
    [Fact]
    public async Task Another_thread_can_read_the_newest_members_while_they_change()
    {
        Membership first = Alone(id: 1), second = Alone(id: 2);
        var history = new MemberHistory(index: 1, first);
        Task changes = Task.Run(() =>
        {
            for (int i = 0; i < 1_000_000; i++)
            {
                history.Add(index: 2, second);
                history.Truncate(from: 2);
                history.Reset(index: 1, first);
            }
        });

        while (!changes.IsCompleted)
            Assert.InRange(history.Current.Members[0].Id, 1, 2);

        await changes;
        Assert.Same(first, history.Current);
    }

    private static Membership Alone(byte id) => new([new Member(id, Guid.NewGuid(), MemberRoles.Voter, "")]);
}
