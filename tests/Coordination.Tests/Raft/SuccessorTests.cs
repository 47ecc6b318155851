using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Tests.Raft.Paper;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft;

/// <summary>A leader chooses a successor, and asks it to take over.</summary>
public sealed class SuccessorTests
{
    [Fact]
    public void A_successor_is_asked_as_soon_as_it_has_the_whole_log()
    {
        CoreUnderTest core = CoreUnderTest.Leader();
        core.Receive(3, new AppendAnswer(2, 2));
        core.Propose(7);

        core.Step(new RaftInput.TransferLeadership(0));
        Assert.Empty(core.TakeSent<TakeOver>());
        core.Receive(3, new AppendAnswer(2, 3));

        Assert.Equal((3, new TakeOver(2)), core.TakeSent<TakeOver>().Single());
    }

    /// <summary>Member 3 lacks the log, and answers first. A vain attempt would hold writes for ten ticks.</summary>
    [Theory, MemberData(nameof(LeaderTests.Phases), MemberType = typeof(LeaderTests))]
    public void The_successor_is_the_member_with_the_log_at_any_tick(int phase)
    {
        CoreUnderTest core = CoreUnderTest.Leader();
        for (int tick = 0; tick < 20 + phase; tick++)
        {
            core.Receive(2, new AppendAnswer(2, 2));
            core.Tick(1);
            core.Receive(3, new HeartbeatAnswer(2, 0));
        }

        core.Step(new RaftInput.TransferLeadership(0));

        Assert.Equal((2, new TakeOver(2)), Assert.Single(core.TakeSent<TakeOver>()));
    }

    [Theory, InlineData(2), InlineData(3)]
    public void Of_two_members_with_the_log_the_successor_is_the_one_that_still_answers(byte living)
    {
        CoreUnderTest core = CoreUnderTest.Leader();
        core.Receive(2, new AppendAnswer(2, 2));
        core.Receive(3, new AppendAnswer(2, 2));
        core.Tick(10);
        core.Receive(living, new HeartbeatAnswer(2, 0));

        core.Step(new RaftInput.TransferLeadership(0));

        Assert.Equal(living, core.Core.Successor);
    }

    [Fact]
    public void A_new_leader_chooses_no_member_before_one_has_answered()
    {
        CoreUnderTest core = CoreUnderTest.Leader(voters: 5);

        core.Step(new RaftInput.TransferLeadership(0));

        Assert.Equal(0, core.Core.Successor);
    }

    [Fact]
    public void Hand_overs_in_a_row_reach_every_voter()
    {
        var world = new RaftWorld(voters: 5);
        world[1].Step(RaftInput.Campaign.Instance);
        world.Settle();
        List<byte> leaders = [];

        while (leaders.Count < 5)
        {
            world.Leader!.Step(new RaftInput.TransferLeadership(0));
            world.Settle();
            leaders.Add(world.Leader.Id);
        }

        Assert.Equal([2, 3, 4, 5, 1], leaders);
    }

    [Theory, MemberData(nameof(LeaderTests.Phases), MemberType = typeof(LeaderTests))]
    public void A_successor_that_has_not_taken_over_is_not_chosen_again(int phase)
    {
        CoreUnderTest core = CoreUnderTest.Leader();
        Answer(core, ticks: phase, 2, 3);
        core.Step(new RaftInput.TransferLeadership(0));
        Assert.Equal(2, core.Core.Successor);
        Answer(core, ticks: 9, 3);
        core.Tick(1);

        core.Step(new RaftInput.TransferLeadership(0));

        Assert.Equal(3, core.Core.Successor);
    }

    [Fact]
    public void A_voter_that_is_being_removed_is_not_chosen()
    {
        CoreUnderTest core = BeginToRemove(2);

        core.Step(new RaftInput.TransferLeadership(0));

        Assert.Equal(3, core.Core.Successor);
    }

    [Fact]
    public void The_log_stays_that_of_the_successor_although_a_joint_configuration_is_committed()
    {
        CoreUnderTest core = BeginToRemove(2);
        core.Step(new RaftInput.TransferLeadership(0));

        core.Receive(3, new AppendAnswer(2, 3));

        Assert.Equal((3, 3), (core.Core.Commit, core.Core.LastIndex));
        Assert.Equal(3, Assert.Single(core.TakeSent<TakeOver>()).To);
    }

    [Fact]
    public void A_leader_that_is_removed_during_its_hand_over_asks_no_second_successor()
    {
        CoreUnderTest core = BeginToRemove(1);
        core.Receive(2, new AppendAnswer(2, 3));
        core.Receive(3, new AppendAnswer(2, 3));
        core.Receive(3, new AppendAnswer(2, 4));
        core.Step(new RaftInput.TransferLeadership(0));

        core.Receive(2, new AppendAnswer(2, 4));

        Assert.Equal(RaftRole.Follower, core.Core.Role);
        Assert.Equal(3, Assert.Single(core.TakeSent<TakeOver>()).To);
    }

    private static CoreUnderTest BeginToRemove(byte id)
    {
        CoreUnderTest core = CoreUnderTest.Leader();
        Answer(core, ticks: 0, 2, 3);
        core.Step(new RaftInput.ChangeMembers(1, core.Core.Members.With(RaftWorld.MemberOf(id, MemberRoles.Leaving))));
        return core;
    }

    /// <summary>Lets members confirm the leader's first entry now, and after each of some ticks.</summary>
    private static void Answer(CoreUnderTest core, int ticks, params byte[] members)
    {
        for (int tick = 0; tick <= ticks; tick++)
        {
            core.Tick(Math.Min(tick, 1));
            Array.ForEach(members, member => core.Receive(member, new AppendAnswer(2, 2)));
        }
    }
}
