using Coordination.Raft;
using Coordination.Raft.Messages;
using Coordination.Tests.Raft.Paper;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft;

/// <summary>When one of five voters stands before its election time-out, and when it does not.</summary>
public sealed class EarlyElectionTests
{
    private const int Soon = 4;
    private const int BeforeTimeOut = 9;

    private static readonly LogPosition First = new(1, 1);

    private readonly CoreUnderTest _core = new(voters: 5);

    [Theory, InlineData(2, true), InlineData(3, false)]
    public void A_voter_stands_soon_if_it_loses_its_candidate(byte lost, bool stands)
    {
        _core.Receive(2, new VoteRequest(2, First, IsPreVote: false, IsTransfer: false));

        _core.Step(new RaftInput.PeerUnreachable(lost));

        Assert.Equal(stands, StandsWithin(stands ? Soon : BeforeTimeOut));
    }

    [Fact]
    public void A_voter_that_has_lost_its_leader_gives_the_candidate_a_whole_time_out()
    {
        _core.Receive(5, new Heartbeat(1, First, 0));
        _core.Step(new RaftInput.PeerUnreachable(5));
        Assert.Equal(RaftRole.Follower, _core.Core.Role);

        _core.Receive(2, new VoteRequest(2, First, IsPreVote: false, IsTransfer: false));

        Assert.False(StandsWithin(BeforeTimeOut));
    }

    /// <summary>Each letter is the answer of one other voter: granted, or refused.</summary>
    [Theory, InlineData("g", false), InlineData("r", false)]
    [InlineData("gr", true), InlineData("rr", true), InlineData("rrr", true)]
    public void A_candidate_stands_again_soon_if_a_quorum_has_answered_in_vain(string answers, bool stands)
    {
        _core.Campaign();

        foreach ((int index, char answer) in answers.Index())
            _core.Receive((byte)(index + 2), new VoteAnswer(2, 2, IsPreVote: false, IsGranted: answer == 'g'));

        Assert.Equal(stands, StandsWithin(stands ? Soon : BeforeTimeOut));
    }

    [Fact]
    public void After_a_split_vote_a_candidate_gives_other_disks_as_much_time_as_its_own_took()
    {
        const int ticksOfSync = 5;
        _core.Step(RaftInput.Campaign.Instance);
        for (byte voter = 2; voter <= 3; voter++)
            _core.StepWithoutDisk(new RaftInput.Receive(voter, new VoteAnswer(1, 2, IsPreVote: true, IsGranted: true)));
        for (int tick = 0; tick < ticksOfSync; tick++)
            _core.StepWithoutDisk(RaftInput.Tick.Instance);
        _core.Persist();

        for (byte voter = 2; voter <= 3; voter++)
            _core.Receive(voter, new VoteAnswer(2, 2, IsPreVote: false, IsGranted: false));

        Assert.False(StandsWithin(ticksOfSync));
        Assert.True(StandsWithin(Soon));
    }

    [Fact]
    public void A_member_that_was_refused_for_its_term_asks_again_soon()
    {
        _core.Step(RaftInput.Campaign.Instance);

        _core.Receive(2, new VoteAnswer(2, 2, IsPreVote: true, IsGranted: false));

        Assert.True(StandsWithin(Soon));
    }

    [Theory, InlineData(0, true), InlineData(1, false)]
    public void A_member_that_was_overtaken_by_one_with_a_shorter_log_asks_again_soon(long lastOfRival, bool stands)
    {
        _core.Step(RaftInput.Campaign.Instance);

        _core.Receive(2, new VoteRequest(2, new(lastOfRival, lastOfRival), IsPreVote: false, IsTransfer: false));

        Assert.Equal(stands, StandsWithin(stands ? Soon : BeforeTimeOut));
    }

    [Theory, InlineData(2, 2, true), InlineData(2, 1, false), InlineData(3, 2, false)]
    public void A_follower_answers_only_its_own_leader_and_only_about_a_later_term(byte from, long term, bool answers)
    {
        _core.Receive(2, new Heartbeat(2, First, 0));

        _core.Receive(from, new VoteRequest(term, First, IsPreVote: true, IsTransfer: false));

        Assert.Equal(answers ? [true] : [], _core.TakeSent<VoteAnswer>().Select(sent => sent.Message.IsGranted));
    }

    /// <summary>The leader has given up, and has committed more, when the disk of its successor returns.</summary>
    [Theory, InlineData(3), InlineData(5)]
    public void A_successor_that_stands_too_late_costs_no_time_out(int voters)
    {
        var world = new RaftWorld(voters);
        world[1].Step(RaftInput.Campaign.Instance);
        world.Settle();
        world[2].IsDiskHeld = true;
        world[1].Step(new RaftInput.TransferLeadership(2));
        world[1].Step(new RaftInput.Propose(new Proposal[] { new(1, EntryKind.Command, default) }));
        world.Settle();
        world.Tick(12, static letter => letter.To == 2);

        world[2].IsDiskHeld = false;
        world.Settle();
        Assert.Null(world.Leader);
        world.Tick(Soon);

        Assert.NotNull(world.Leader);
    }

    /// <summary>
    /// The member has asked twice: before and after it read the last entry of its dead leader. A member with a higher
    /// number refuses for a tie, and stands itself.
    /// </summary>
    [Theory, InlineData(1, true), InlineData(3, false)]
    public void A_granted_pre_vote_replaces_the_refusal_of_a_lower_number(byte voter, bool counts)
    {
        RaftReplica second = new RaftWorld(3)[2];
        second.Step(RaftInput.Campaign.Instance);

        second.Step(new RaftInput.Receive(voter, new VoteAnswer(1, 2, IsPreVote: true, IsGranted: false)));
        second.Step(new RaftInput.Receive(voter, new VoteAnswer(1, 2, IsPreVote: true, IsGranted: true)));

        Assert.Equal(counts ? RaftRole.Candidate : RaftRole.PreCandidate, second.Core?.Role);
    }

    [Fact]
    public void A_deposed_leader_releases_its_followers_for_the_candidate()
    {
        var world = new RaftWorld(5);
        world[1].Step(RaftInput.Campaign.Instance);
        world.Settle();
        world[2].Step(new RaftInput.PeerUnreachable(1));
        world[2].Step(RaftInput.Campaign.Instance);
        for (byte voter = 3; voter <= 4; voter++)
            world[2].Step(new RaftInput.Receive(voter, new VoteAnswer(2, 3, IsPreVote: true, IsGranted: true)));
        world.Settle();
        Assert.Equal(RaftRole.Candidate, world[2].Core?.Role);

        world.Tick(2);

        Assert.Same(world[2], world.Leader);
    }

    private bool StandsWithin(int ticks)
    {
        _core.Sent.Clear();
        _core.Tick(ticks);
        return _core.TakeSent<VoteRequest>().Exists(static sent => sent.Message.IsPreVote);
    }
}
