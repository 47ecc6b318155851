using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft;

/// <summary>One member alone: a durable server without a cluster.</summary>
public sealed class SingleMemberTests
{
    private static readonly Membership Alone = new([RaftWorld.MemberOf(1, MemberRoles.Voter)]);

    [Fact]
    public void It_leads_as_soon_as_its_vote_is_durable_and_no_time_passes()
    {
        var core = new RaftCore(new RaftConfig { Id = 1 }, RaftDisk.New(Alone, isFounder: true).Read(), seed: 1);

        RaftOutput.Append vote = Take(core).OfType<RaftOutput.Append>().Single();
        Assert.Equal(new HardState(2, 1, 1), vote.HardState);
        Assert.Equal(RaftRole.Candidate, core.Role);

        core.Step(new RaftInput.Persisted(vote.Sequence));
        Assert.Equal(RaftRole.Leader, core.Role);
    }

    [Fact]
    public void What_is_proposed_is_accepted_written_and_then_applied()
    {
        RaftCore core = Lead();

        core.Step(Propose(7, 8));
        List<RaftOutput> asked = Take(core);

        RaftOutput.Accepted accepted = asked.OfType<RaftOutput.Accepted>().Single();
        Assert.Equal((3, 2), (accepted.FirstIndex, accepted.Term));
        Assert.Equal([7, 8], accepted.Proposals.ToArray().Select(proposal => proposal.Token));
        RaftOutput.Append append = asked.OfType<RaftOutput.Append>().Single();
        Assert.Equal(2, append.Entries.Length);
        Assert.Empty(asked.OfType<RaftOutput.Apply>());

        core.Step(new RaftInput.Persisted(append.Sequence));
        RaftOutput.Apply apply = Take(core).OfType<RaftOutput.Apply>().Single();
        Assert.Equal([3, 4], apply.Entries.ToArray().Select(entry => entry.Index));
    }

    [Fact]
    public void Inputs_that_wait_share_one_write()
    {
        RaftCore core = Lead();

        core.Step(Propose(1));
        core.Step(Propose(2));
        core.Step(Propose(3));

        Assert.Equal(3, Take(core).OfType<RaftOutput.Append>().Single().Entries.Length);
    }

    [Fact]
    public void A_read_is_answered_at_once_with_all_that_is_committed()
    {
        RaftCore core = Lead();

        core.Step(new RaftInput.ReadIndex(9));

        Assert.Equal(new RaftOutput.ReadReady(9, 2), Take(core).Single());
    }

    [Fact]
    public void A_restart_applies_all_that_was_acknowledged()
    {
        var world = new RaftWorld(1);
        world.Settle();
        world[1].Step(Propose(1, 2, 3));
        world.Settle();
        LogPosition applied = world[1].Applied;

        world[1].Crash();
        world[1].Start();
        world.Settle();

        Assert.Equal(new LogPosition(applied.Index + 1, applied.Term + 1), world[1].Applied);
    }

    [Fact]
    public void A_snapshot_ahead_of_the_log_takes_its_place()
    {
        RestoredState disk = RaftDisk.New(Alone, isFounder: true).Read();
        var restored = disk with { Snapshot = new(10, 3), MembersAtSnapshot = Alone };

        var core = new RaftCore(new RaftConfig { Id = 1 }, restored, seed: 1);
        RaftOutput.Append append = Take(core).OfType<RaftOutput.Append>().Single();

        Assert.Equal(new LogPosition(10, 3), append.Snapshot);
        Assert.Equal(new HardState(4, 1, 10), append.HardState);
        core.Step(new RaftInput.Persisted(append.Sequence));
        Assert.Equal(11, Take(core).OfType<RaftOutput.Append>().Single().Entries.Span[0].Index);
    }

    [Fact]
    public void More_than_may_wait_for_the_disk_is_refused_as_busy()
    {
        RaftCore core = Lead(new RaftConfig { Id = 1, MostUncommittedEntries = 2 });

        core.Step(Propose(1, 2, 3));

        List<RaftOutput> outputs = Take(core);
        Assert.Equal(2, outputs.OfType<RaftOutput.Accepted>().Single().Proposals.Length);
        RaftOutput.Refused refused = outputs.OfType<RaftOutput.Refused>().Single();
        Assert.Equal((RefusalReason.Busy, 3), (refused.Reason, refused.Proposals.Span[0].Token));
    }

    [Fact]
    public void One_that_is_alone_forgets_what_is_applied()
    {
        RaftCore core = Lead(new RaftConfig { Id = 1, IsAlone = true });

        for (int i = 0; i < 30; i++)
        {
            core.Step(Propose(new long[100]));
            core.Step(new RaftInput.Persisted(Take(core).OfType<RaftOutput.Append>().Single().Sequence));
            Assert.Equal(100, Take(core).OfType<RaftOutput.Apply>().Single().Entries.Length);
        }

        Assert.Equal((3_002, 3_002), (core.Last.Index, core.Commit));
        Assert.InRange(core.State.Log.Start.Index, 2_000, 3_002);
    }

    [Theory, InlineData(1, false), InlineData(2, true)]
    public void One_that_is_alone_forgets_few_entries_if_they_have_a_mebibyte(int halves, bool isForgotten)
    {
        RaftCore core = Lead(new RaftConfig { Id = 1, IsAlone = true });

        for (int i = 0; i < halves; i++)
        {
            core.Step(new RaftInput.Propose(new[] { new Proposal(i, EntryKind.Command, new byte[512 << 10]) }));
            core.Step(new RaftInput.Persisted(Take(core).OfType<RaftOutput.Append>().Single().Sequence));
            Assert.Single(Take(core).OfType<RaftOutput.Apply>());
        }

        Assert.Equal(isForgotten, core.LogStart == core.Commit);
    }

    private static RaftCore Lead(RaftConfig? config = null)
    {
        RaftDisk disk = RaftDisk.New(Alone, isFounder: true);
        var core = new RaftCore(config ?? new RaftConfig { Id = 1 }, disk.Read(), seed: 1);
        while (Take(core).OfType<RaftOutput.Append>().SingleOrDefault() is { } append)
            core.Step(new RaftInput.Persisted(append.Sequence));
        return core;
    }

    private static RaftInput.Propose Propose(params long[] tokens) =>
        new(Array.ConvertAll(tokens, token => new Proposal(token, EntryKind.Command, new byte[] { (byte)token })));

    private static List<RaftOutput> Take(RaftCore core)
    {
        var outputs = new List<RaftOutput>();
        while (core.TryTake(out RaftOutput? output))
            outputs.Add(output);
        return outputs;
    }
}
