using Coordination.Raft;
using Coordination.Raft.Messages;
using Coordination.Tests.Raft.Paper;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft;

/// <summary>What a leader does beyond the paper.</summary>
public sealed class LeaderTests
{
    /// <summary>The ticks since the leader has last checked its quorum.</summary>
    public static TheoryData<int> Phases => [.. Enumerable.Range(0, 10)];

    [Theory, MemberData(nameof(Phases))]
    public void One_whose_disk_hangs_while_the_others_go_on_hands_over(int phase)
    {
        RaftWorld world = Lead(voters: 3);
        world.Tick(phase);
        world[1].IsDiskHeld = true;
        world[1].Step(new RaftInput.Propose(new Proposal[] { new(1, EntryKind.Command, default) }));

        world.Tick(15);
        Assert.Equal(RaftRole.Leader, world[1].Core!.Role);
        world.Tick(10);

        Assert.NotEqual(1, world.Leader!.Id);
        Assert.True(world.Leader.Core!.Commit > 3);
    }

    [Fact]
    public void One_that_is_alone_waits_for_its_disk()
    {
        RaftWorld world = Lead(voters: 1);
        world[1].IsDiskHeld = true;
        world[1].Step(new RaftInput.Propose(new Proposal[] { new(1, EntryKind.Command, default) }));

        world.Tick(100);

        Assert.Equal(RaftRole.Leader, world[1].Core!.Role);
    }

    /// <summary>Under many writes the next snapshot is there before a large one has reached a follower.</summary>
    [Fact]
    public void A_follower_gets_what_came_behind_its_snapshot_though_there_is_a_newer_one()
    {
        CoreUnderTest core = CoreUnderTest.Leader(3, [.. Enumerable.Repeat(1L, 30_000)]);
        core.Receive(2, new AppendAnswer(2, 30_002));
        core.Step(new RaftInput.SnapshotReady(12_000));
        core.Receive(3, new AppendRejection(2, 30_001, new(1, 1)));
        Assert.Equal(new RaftOutput.SendSnapshot(3, 2, 2_000), core.Told.OfType<RaftOutput.SendSnapshot>().Single());

        core.Step(new RaftInput.SnapshotReady(30_000));
        core.Step(new RaftInput.SnapshotSent(3));
        core.Sent.Clear();
        core.Receive(3, new AppendAnswer(2, 12_000));
        Assert.Equal(new LogPosition(12_000, 1), core.TakeSent<AppendRequest>()[0].Message.Previous);

        core.Receive(3, new AppendAnswer(2, 30_002));
        core.Step(new RaftInput.SnapshotReady(30_001));
        Assert.Equal(20_001, core.Core.State.Log.Start.Index);
    }

    /// <summary>The leader counts its quorum every ten ticks. Only the second count shows a silent follower.</summary>
    [Theory, InlineData(10, 2_000), InlineData(20, 20_000)]
    public void The_log_is_kept_for_a_follower_until_it_has_been_silent_for_long(int ticks, long start)
    {
        CoreUnderTest core = CoreUnderTest.Leader(3, [.. Enumerable.Repeat(1L, 30_000)]);
        core.Receive(2, new AppendAnswer(2, 30_002));
        core.Step(new RaftInput.SnapshotReady(12_000));
        core.Receive(3, new AppendRejection(2, 30_001, new(1, 1)));
        core.Step(new RaftInput.SnapshotSent(3));
        for (int tick = 0; tick < ticks; tick++)
        {
            core.Receive(2, new HeartbeatAnswer(2, 0));
            core.Tick(1);
        }

        core.Step(new RaftInput.SnapshotReady(30_000));

        Assert.Equal(start, core.Core.State.Log.Start.Index);
    }

    /// <summary>The log between two snapshots grows with the tree. Here 300 MiB of it are at stake.</summary>
    [Theory]
    [InlineData(149, false)]
    [InlineData(151, true)]
    public void The_log_is_kept_for_a_follower_up_to_twice_the_size_of_the_snapshot(long snapshotMiB, bool isKept)
    {
        CoreUnderTest core = CoreUnderTest.Leader(3, [.. Enumerable.Repeat(1L, 30_000)]);
        core.Receive(2, new AppendAnswer(2, 30_002));
        core.Step(new RaftInput.SnapshotReady(30_000));
        core.Receive(3, new AppendRejection(2, 30_001, new(1, 1)));
        byte[] payload = new byte[1 << 20];
        for (int i = 0; i < 363; i++) // The last 63 stay behind every snapshot.
        {
            core.Propose(payload);
            core.Receive(2, new AppendAnswer(2, core.Core.Last.Index));
        }

        core.Step(new RaftInput.SnapshotReady(core.Core.Last.Index, snapshotMiB << 20));

        Assert.Equal(isKept, core.Core.State.Log.Start.Index <= 30_000);
    }

    /// <summary>What waits for a slow follower is bounded in messages and in bytes.</summary>
    [Fact]
    public void A_follower_that_does_not_answer_is_not_flooded()
    {
        CoreUnderTest core = CoreUnderTest.Leader();
        core.Receive(3, new AppendAnswer(2, 2));
        core.Sent.Clear();

        for (int i = 0; i < 500; i++)
            core.Propose(new byte[100_000]);

        long bytes = core.TakeSent<AppendRequest>().Where(sent => sent.To == 3)
            .Sum(sent => sent.Message.Entries.ToArray().Sum(entry => (long)entry.Payload.Length));
        Assert.InRange(bytes, 4_000_000, 4_400_000);
    }

    /// <summary>Its disk is slow. It applies entries before they are durable, and its clients wait for that.</summary>
    [Theory, InlineData(100, 500), InlineData(100_000, 42)]
    public void A_follower_that_answers_only_heartbeats_gets_entries_up_to_the_limit_of_bytes(int bytes, int entries)
    {
        CoreUnderTest core = CoreUnderTest.Leader();
        core.Receive(3, new AppendAnswer(2, 2));
        core.Sent.Clear();

        for (int i = 1; i <= 500; i++)
        {
            core.Propose(new byte[bytes]);
            core.Receive(2, new AppendAnswer(2, core.Core.LastIndex));
            if (i % 100 == 0)
                core.Receive(3, new HeartbeatAnswer(2, Round: 0));
        }

        AppendRequest[] sent =
            [.. core.TakeSent<AppendRequest>().Where(one => one.To == 3).Select(one => one.Message)];
        Assert.Equal(entries, sent.Sum(request => request.Entries.Length));
        Assert.InRange(sent.Length, 1, 64 + 5);
    }

    /// <summary>Each has 40 bytes in memory, and the limit is 4 MiB.</summary>
    [Fact]
    public void Empty_entries_count_against_that_limit_too()
    {
        CoreUnderTest core = CoreUnderTest.Leader();
        core.Receive(3, new AppendAnswer(2, 2));
        core.Sent.Clear();
        Proposal[] empty = [.. Enumerable.Repeat(new Proposal(0, EntryKind.Command, default), 1_000)];

        for (int i = 0; i < 200; i++)
        {
            core.Step(new RaftInput.Propose(empty));
            core.Receive(2, new AppendAnswer(2, core.Core.LastIndex));
            core.Receive(3, new HeartbeatAnswer(2, Round: 0));
        }

        int sent = core.TakeSent<AppendRequest>().Where(one => one.To == 3).Sum(one => one.Message.Entries.Length);
        Assert.InRange(sent, 104_000, 106_000);
    }

    [Fact]
    public void The_log_of_a_cluster_without_a_quorum_does_not_grow_for_ever()
    {
        CoreUnderTest core = CoreUnderTest.Leader();

        for (int i = 0; i < 500; i++)
            core.Propose(new byte[100_000]);

        Assert.InRange(core.Core.Last.Index, 160, 180);
        Assert.Equal(RefusalReason.Busy, core.Told.OfType<RaftOutput.Refused>().Last().Reason);
    }

    /// <summary>
    /// A process that dies closes its connections. A tick is 50 ms, and an election time-out 10 ticks.
    /// </summary>
    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    public void One_whose_process_dies_is_replaced_within_few_ticks(int voters)
    {
        int[] ticks = [.. Enumerable.Range(1, 101).Select(seed => TicksToReplace(voters, (ulong)seed)).Order()];

        Assert.True(ticks[50] <= 1, $"The median is {ticks[50]}.");
        Assert.True(ticks[95] <= 3, $"One in twenty takes {ticks[95]} or more.");
        Assert.True(ticks[100] <= 25, $"The longest is {ticks[100]}.");
    }

    private static int TicksToReplace(int voters, ulong seed)
    {
        RaftWorld world = Lead(voters, seed);
        world[1].Crash();
        for (byte id = 2; id <= voters; id++)
        {
            world[id].Step(new RaftInput.PeerUnreachable(1));
            world.Settle(); // The others hear it a moment later.
        }

        int ticks = 0;
        for (; world.Leader is null; ticks++)
            world.Tick();
        return ticks;
    }

    private static RaftWorld Lead(int voters, ulong seed = 1)
    {
        var world = new RaftWorld(voters, seed: seed);
        world[1].Step(RaftInput.Campaign.Instance);
        world.Settle();
        return world;
    }
}
