using Coordination.Raft;
using Coordination.Raft.Messages;
using Coordination.Tests.Raft.Paper;

namespace Coordination.Tests.Raft;

/// <summary>Member 2 has begun to send a snapshot in term 2, which is over.</summary>
public sealed class FormerLeaderSnapshotTests
{
    private static readonly LogPosition Position = new(3, 2);

    [Fact]
    public void A_follower_installs_it_and_tells_its_present_leader_when_that_is_durable()
    {
        var core = new CoreUnderTest(3);
        core.Receive(3, new Heartbeat(3, new(9, 3), 0));

        core.StepWithoutDisk(new RaftInput.Receive(2, new SnapshotReceived(2, Position, core.Core.Members)));

        Assert.Equal((3, 3, Position), (core.Core.Term, (int)core.Core.Leader, core.Core.Committed));
        Assert.Empty(core.TakeSent<AppendAnswer>());
        core.Persist();
        Assert.Equal([((byte)3, new AppendAnswer(3, 3))], core.TakeSent<AppendAnswer>());
    }

    [Fact]
    public void It_removes_no_entry_that_follows_it()
    {
        var core = new CoreUnderTest(3, 2, 2, 3);

        core.Receive(2, new SnapshotReceived(2, Position, core.Core.Members));

        Assert.Equal(new LogPosition(4, 3), core.Core.Last);
        Assert.Empty(core.Told.OfType<RaftOutput.InstallSnapshot>());
    }

    [Fact]
    public void A_candidate_that_installs_it_gives_up_and_keeps_its_vote()
    {
        var core = new CoreUnderTest(3, 2);
        core.Campaign();

        core.Receive(2, new SnapshotReceived(2, Position, core.Core.Members));
        Assert.Equal((RaftRole.Follower, Position), (core.Core.Role, core.Core.Last));
        core.Step(RaftInput.Campaign.Instance);
        core.Receive(3, new VoteAnswer(3, 3, IsPreVote: false, IsGranted: true));

        Assert.Equal(RaftRole.PreCandidate, core.Core.Role);
        Assert.Equal(1, core.Core.State.Vote);
    }

    /// <summary>The last 63 entries of 1 MiB stay behind every snapshot.</summary>
    [Theory, InlineData(63 + 255, true), InlineData(63 + 256, false)]
    public void Another_follower_keeps_the_entries_after_it_up_to_the_limit(int entries, bool areKept)
    {
        var core = new CoreUnderTest(3, 2, 2);
        byte[] payload = new byte[1 << 20];
        Entry[] later = [.. Enumerable.Range(4, entries).Select(i => new Entry(i, 3, EntryKind.Command, payload))];
        core.Receive(3, new AppendRequest(3, Position, later, later[^1].Index));

        core.Step(new RaftInput.SnapshotReady(later[^1].Index, Awaited: [Position.Index]));

        Assert.Equal(areKept ? Position.Index : later[^1].Index - 63, core.Core.LogStart);
    }

    [Fact]
    public void A_receiver_that_needs_too_many_entries_does_not_cost_another_one_its_own()
    {
        var core = new CoreUnderTest(3, 2, 2);
        byte[] payload = new byte[1 << 20];
        Entry[] later = [.. Enumerable.Range(4, 400).Select(i => new Entry(i, 3, EntryKind.Command, payload))];
        core.Receive(3, new AppendRequest(3, Position, later, later[^1].Index));

        core.Step(new RaftInput.SnapshotReady(later[^1].Index, Awaited: [Position.Index, 200, 300]));

        Assert.Equal(200, core.Core.LogStart);
    }
}
