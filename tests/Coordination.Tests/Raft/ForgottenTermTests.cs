using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Tests.Raft.Paper;

namespace Coordination.Tests.Raft;

/// <summary>
/// The leader of term 5 has committed entry 2 of term 3. This member wrote a snapshot of it, and crashed before term 5
/// was on its disk. Member 2 still leads term 4, and has another entry 2 (Raft paper, figure 8).
/// </summary>
public sealed class ForgottenTermTests
{
    private static readonly LogPosition Snapshot = new(2, 3);

    [Theory, InlineData(2, 2), InlineData(2, 4), InlineData(4, 4)]
    public void A_member_takes_nothing_from_a_leader_that_lacks_a_committed_entry(long second, long third)
    {
        CoreUnderTest core = Restarted();
        Entry[] entries = [CoreUnderTest.EntryOf(2, second), CoreUnderTest.EntryOf(3, third)];

        core.Receive(2, new AppendRequest(4, new LogPosition(1, 1), entries, Commit: 1));

        Assert.Equal(Snapshot, core.Core.Last);
        Assert.Empty(core.TakeSent<AppendAnswer>());
    }

    [Fact]
    public void It_follows_the_later_leader_afterwards()
    {
        CoreUnderTest core = Restarted();
        Entry[] stale = [CoreUnderTest.EntryOf(2, 2), CoreUnderTest.EntryOf(3, 2)];
        Entry[] entries = [CoreUnderTest.EntryOf(2, 3), CoreUnderTest.EntryOf(3, 5)];
        core.Receive(2, new AppendRequest(4, new LogPosition(1, 1), stale, Commit: 1));

        core.Receive(3, new AppendRequest(5, new LogPosition(1, 1), entries, Commit: 3));

        Assert.Equal([((byte)3, new AppendAnswer(5, 3))], core.TakeSent<AppendAnswer>());
        Assert.Equal([3L], core.Applied);
    }

    private static CoreUnderTest Restarted()
    {
        Membership members = new CoreUnderTest(5).Core.Members;
        return new CoreUnderTest(new RestoredState(new HardState(3, 0, 1), Snapshot, members, Snapshot, default));
    }
}
