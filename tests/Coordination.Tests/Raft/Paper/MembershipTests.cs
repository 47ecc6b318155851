using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft.Paper;

/// <summary>What §6 of the Raft paper (extended version) says about changes of members.</summary>
public sealed class MembershipTests
{
    [Fact]
    public void A_change_of_voters_goes_through_a_joint_configuration_that_the_leader_leaves_by_itself()
    {
        RaftWorld world = Lead(voters: 3, replicas: 4);
        Change(world, "1", "2", "3", "(4)");
        world.Settle();
        world.Told = [];

        Change(world, "1", "2", "4");
        world.Settle();

        Assert.Equal(
            [true, false],
            world.Told.Where(told => told.Replica == 1).Select(told => told.Output)
                .OfType<RaftOutput.MembersChanged>().Select(changed => changed.Members.IsJoint));
        Assert.Equal([1, 2, 4], world[4].Core!.Members.Voters.ToArray());
    }

    [Fact]
    public void A_configuration_is_used_as_soon_as_it_is_in_the_log()
    {
        RaftWorld world = Lead(voters: 3, replicas: 3);

        Change(world, "1", "2");

        Assert.True(world[1].Core!.Members.IsJoint);
        Assert.Equal(2, world[1].Core!.Commit);
    }

    /// <summary>Voters 1, 2, 3 become 1, 4, 5: neither half may decide alone.</summary>
    [Theory]
    [InlineData(new[] { 2, 3 }, false)]
    [InlineData(new[] { 4, 5 }, false)]
    [InlineData(new[] { 2, 4 }, true)]
    public void Agreement_needs_separate_majorities_of_the_old_and_the_new(int[] reached, bool isCommitted)
    {
        RaftWorld world = Lead(voters: 3, replicas: 5);
        Change(world, "1", "2", "3", "(4)", "(5)");
        world.Settle();
        long before = world[1].Core!.Commit;

        Change(world, "1", "4", "5");
        world.Settle(letter => letter.To != 1 && !reached.Contains(letter.To));

        Assert.Equal(isCommitted, world[1].Core!.Commit > before);
    }

    [Fact]
    public void New_servers_have_the_log_before_they_vote()
    {
        RaftWorld world = Lead(voters: 3, replicas: 4);
        world.Told = [];

        Change(world, "1", "2", "3", "4");

        RaftOutput.Refused refused = world.Told.Select(told => told.Output).OfType<RaftOutput.Refused>().Single();
        Assert.Equal(RefusalReason.VoterLagsBehind, refused.Reason);
    }

    [Fact]
    public void A_leader_that_is_no_member_any_more_steps_down_when_that_is_committed()
    {
        RaftWorld world = Lead(voters: 3, replicas: 3);

        Change(world, "2", "3");
        world.Settle();

        Assert.NotEqual(RaftRole.Leader, world[1].Core!.Role);
        Assert.NotNull(world.Leader);
        Assert.Equal([2, 3], world.Leader.Core!.Members.Voters.ToArray());
    }

    [Fact]
    public void One_change_follows_another_only_when_it_is_done()
    {
        RaftWorld world = Lead(voters: 3, replicas: 3);
        world.Told = [];

        Change(world, "1", "2");
        Change(world, "1", "3");

        RaftOutput.Refused refused = world.Told.Select(told => told.Output).OfType<RaftOutput.Refused>().Single();
        Assert.Equal(RefusalReason.ChangeUnderWay, refused.Reason);
    }

    /// <summary>Another member may have an uncommitted change of an earlier leader (thesis, errata to §4.1).</summary>
    [Fact]
    public void A_new_leader_begins_no_change_before_it_has_committed_an_entry_of_its_term()
    {
        RaftWorld world = Lead(voters: 3, replicas: 3);
        world[1].Step(new RaftInput.TransferLeadership(2));
        world.Settle(letter => letter is { From: 2, Message: AppendRequest });
        Assert.Equal(RaftRole.Leader, world[2].Core!.Role);
        var change = new RaftInput.ChangeMembers(1, Array.ConvertAll(["1", "2"], RaftWorld.MemberOf));
        world.Told = [];

        world[2].Step(change);
        world.Tick(3);
        world[2].Step(change);

        RaftOutput.Refused refused = world.Told.Select(told => told.Output).OfType<RaftOutput.Refused>().Single();
        Assert.Equal(RefusalReason.ChangeUnderWay, refused.Reason);
        Assert.True(world[2].Core!.Members.IsJoint);
    }

    [Fact]
    public void Removed_servers_do_not_disturb_the_others()
    {
        RaftWorld world = Lead(voters: 3, replicas: 3);
        Change(world, "1", "2");
        world.Settle(letter => letter.To == 3); // It never hears that it was removed.
        long term = world[1].Core!.Term;

        world.Tick(100);

        Assert.Equal((RaftRole.Leader, term), (world[1].Core!.Role, world[1].Core!.Term));
    }

    [Fact]
    public void A_learner_that_is_to_vote_does_so_as_soon_as_it_has_the_log()
    {
        RaftWorld world = Lead(voters: 3, replicas: 4);
        Member joining = RaftWorld.MemberOf(4, MemberRoles.Joining);

        world[1].Step(new RaftInput.ChangeMembers(1, world[1].Core!.Members.With(joining)));
        world.Settle(letter => letter.To == 4);
        Assert.Equal([1, 2, 3], world[1].Core!.Members.Voters.ToArray());
        world.Tick();

        Assert.Equal([1, 2, 3, 4], world[1].Core!.SettledMembers.Voters.ToArray());
    }

    /// <summary>Member 1 needs the learner's vote, and member 3 that of member 1. Each has an older log.</summary>
    [Theory, InlineData(0), InlineData(30)]
    public void A_promotion_that_was_never_committed_does_not_keep_a_majority_from_electing(int ticksPerWrite)
    {
        RaftWorld world = Lead(voters: 3, replicas: 4);
        Member joining = RaftWorld.MemberOf(4, MemberRoles.Joining);
        world[1].Step(new RaftInput.ChangeMembers(1, world[1].Core!.Members.With(joining)));
        world.Settle(letter => letter.To == 4);
        world.Tick(1, letter => letter.From == 1 && world[1].Core!.Members.IsJoint);
        Assert.True(world[1].Core!.Members.IsJoint);
        world[1].Crash();
        long term = world[4].Core!.Term;
        for (int i = 0; i < 100 && world[4].Core!.Last.Term == term; i++)
            world.Tick(1, letter => letter is { Message: AppendRequest, To: not 4 });

        world.Leader!.Crash();
        world[1].Start();
        long committed = world.History.LastIndex;
        for (int i = 0, waited = 0; i < 300 && world.History.LastIndex == committed; i++)
        {
            waited = world[1].Writes.Count > 0 ? waited + 1 : 0;
            world[1].IsDiskHeld = waited < ticksPerWrite;
            world.Tick();
        }

        Assert.True(world.History.LastIndex > committed);
        world[1].IsDiskHeld = false;
        world.Tick(3); // Too few for an election time-out, so the learner has handed over.
        Assert.True(world.Leader?.Core!.IsVoter);
        Assert.Equal([1, 2, 3, 4], world.Leader!.Core!.SettledMembers.Voters.ToArray());
    }

    [Fact]
    public void A_removed_leader_hands_over_and_leaves_a_promotion_to_its_successor()
    {
        CoreUnderTest core = CoreUnderTest.Leader();
        core.Receive(2, new AppendAnswer(2, 2));
        Member[] next = [RaftWorld.MemberOf("2"), RaftWorld.MemberOf("3"), RaftWorld.MemberOf(4, MemberRoles.Joining)];
        core.Step(new RaftInput.ChangeMembers(1, next));

        foreach (long entry in (long[])[3, 4]) // The joint configuration, and then the new one.
        {
            foreach (byte member in (byte[])[4, 2, 3])
                core.Receive(member, new AppendAnswer(2, entry));
        }

        Assert.Equal((RaftRole.Follower, 4), (core.Core.Role, core.Core.LastIndex));
    }

    /// <summary>A thousand connections with a few writes each always have thousands of entries under way.</summary>
    [Fact]
    public void A_learner_that_is_to_vote_does_so_while_many_clients_write()
    {
        CoreUnderTest core = CoreUnderTest.Leader();
        core.Receive(2, new AppendAnswer(2, 2));
        Member joining = RaftWorld.MemberOf(4, MemberRoles.Joining);
        core.Step(new RaftInput.ChangeMembers(1, core.Core.Members.With(joining)));
        core.Step(new RaftInput.Propose(
            Enumerable.Repeat(new Proposal(2, EntryKind.Command, default), 5_000).ToArray()));

        core.Receive(4, new AppendAnswer(2, 3));
        core.Receive(2, new AppendAnswer(2, 3));

        Assert.Equal([1, 2, 3, 4], core.Core.Members.Voters.ToArray());
    }

    /// <summary>What the one before has promised would be counted for it, and the other way round.</summary>
    [Fact]
    public void A_number_passes_to_another_incarnation_only_when_nobody_has_it()
    {
        RaftWorld world = Lead(voters: 3, replicas: 3);
        Member[] members = world[1].Core!.Members.Members.ToArray();
        members[2] = members[2] with { Incarnation = new Guid(9, 0, 0, new byte[8]) };
        world.Told = [];

        world[1].Step(new RaftInput.ChangeMembers(1, members));

        RaftOutput.Refused refused = world.Told.Select(told => told.Output).OfType<RaftOutput.Refused>().Single();
        Assert.Equal(RefusalReason.BadMembers, refused.Reason);
        Assert.Null(world[1].Core!.Members.With(members[2]));
    }

    /// <summary>It goes through the log of the one before it while it catches up.</summary>
    [Fact]
    public void Nobody_leads_by_the_vote_that_its_number_once_had()
    {
        Member founder = RaftWorld.MemberOf(1, MemberRoles.Voter);
        var founding = new Entry(1, 1, EntryKind.Members, MembershipCodec.Encode(new Membership([founder])));
        var core = new RaftCore(
            new RaftConfig { Id = 1, Incarnation = new Guid(9, 0, 0, new byte[8]) },
            new RestoredState(new HardState(1, 0, 1), default, null, default, new[] { founding }),
            seed: 1);

        for (int i = 0; i < 100; i++)
            core.Step(RaftInput.Tick.Instance);

        Assert.Equal((RaftRole.Follower, 1), (core.Role, core.Term));
    }

    /// <summary>In a cluster where nobody writes, nothing else is committed that would tell it.</summary>
    [Fact]
    public void One_that_starts_again_knows_which_members_were_committed()
    {
        var founders = new Membership([RaftWorld.MemberOf(1, MemberRoles.Voter)]);
        Membership second = founders.To([.. founders.Members, RaftWorld.MemberOf(2, MemberRoles.Learner)]);
        Membership third = second.To([.. second.Members, RaftWorld.MemberOf(3, MemberRoles.Learner)]);
        Entry[] entries =
        [
            .. new[] { founders, second, third }.Select((members, i) =>
                new Entry(i + 1, 1, EntryKind.Members, MembershipCodec.Encode(members))),
        ];

        var core = new RaftCore(
            new RaftConfig { Id = 2 },
            new RestoredState(new HardState(1, 0, Commit: 2), default, null, default, entries),
            seed: 1);

        Assert.Equal((2, 3), (core.SettledMembers.Version, core.Members.Version));
    }

    [Fact]
    public void Members_are_written_with_their_version()
    {
        var founders = new Membership([RaftWorld.MemberOf("1")], new byte[] { 1, 2 });
        Membership changed = founders.To([RaftWorld.MemberOf("1"), RaftWorld.MemberOf("(2)")]);

        foreach (Membership members in new[] { founders, changed })
        {
            Assert.True(MembershipCodec.TryDecode(MembershipCodec.Encode(members), out Membership? read));
            Assert.Equal(members.Version, read.Version);
            Assert.Equal(members.Members.ToArray(), read.Members.ToArray());
            Assert.Equal(members.Context.ToArray(), read.Context.ToArray());
        }

        Assert.True(changed.Version > founders.Version);
    }

    private static RaftWorld Lead(int voters, int replicas)
    {
        var world = new RaftWorld(voters, replicas);
        world[1].Step(RaftInput.Campaign.Instance);
        world.Settle();
        Assert.Equal(RaftRole.Leader, world[1].Core!.Role);
        return world;
    }

    private static void Change(RaftWorld world, params string[] members) =>
        world[1].Step(new RaftInput.ChangeMembers(1, Array.ConvertAll(members, RaftWorld.MemberOf)));
}
