using Coordination.Raft;
using Coordination.Raft.Log;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft;

/// <summary>
/// Every disk needs 30 ticks for a flush, as on a volume that is throttled. An election time-out is 10 to 20 ticks.
/// </summary>
public sealed class SlowDiskTests
{
    private const int FlushTicks = 30;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void The_others_elect_a_leader_when_theirs_has_died(int seed)
    {
        RaftWorld world = Lead(seed);
        world[1].Crash();

        Run(world, ticks: 300);

        Assert.NotNull(world.Leader);
        Assert.True(world.Leader.Core!.Commit > 2, "The new leader has committed nothing.");
    }

    [Fact]
    public void The_only_voter_leads()
    {
        var world = new RaftWorld(voters: 1);
        world[1].IsDiskHeld = true;

        Run(world, ticks: 100);

        Assert.Equal(RaftRole.Leader, world[1].Core!.Role);
    }

    [Fact]
    public void A_leader_whose_disk_is_as_slow_as_the_others_goes_on()
    {
        RaftWorld world = Lead(seed: 1);

        Run(world, ticks: 300, () => world[1].Step(
            new RaftInput.Propose(new Proposal[] { new(1, EntryKind.Command, default) })));

        Assert.Equal(RaftRole.Leader, world[1].Core!.Role);
        Assert.True(world[1].Core!.Commit > 100, "Most of what was proposed is not committed.");
    }

    /// <summary>Disks on one storage system begin to hang at almost the same time. No vote could be stored.</summary>
    [Theory, InlineData(0), InlineData(15)]
    public void A_leader_whose_disk_was_only_the_first_to_hang_stays_until_the_others_work_again(int ticksAhead)
    {
        RaftWorld world = Lead(seed: 1);
        world[2].IsDiskHeld = world[3].IsDiskHeld = false;
        world[1].Step(new RaftInput.Propose(new Proposal[] { new(1, EntryKind.Command, default) }));
        world.Settle();
        world.Tick(ticksAhead);

        world[2].IsDiskHeld = world[3].IsDiskHeld = true;
        world.Tick(100);

        Assert.Equal(RaftRole.Leader, world[1].Core!.Role);
        world[2].IsDiskHeld = world[3].IsDiskHeld = false;
        world.Tick(15); // Its own disk may be about to return too.
        Assert.Equal(RaftRole.Leader, world[1].Core!.Role);
        world.Tick(10);
        Assert.NotEqual(1, world.Leader!.Id);
    }

    /// <summary>The leader hands over, and then cannot store the next term.</summary>
    [Theory, InlineData(1), InlineData(2)]
    public void Answers_do_not_pile_up_behind_a_disk_that_hangs(int id)
    {
        var world = new RaftWorld(voters: 3);
        world[1].Step(RaftInput.Campaign.Instance);
        world.Settle();
        world[id].IsDiskHeld = true;
        world[1].Step(new RaftInput.Propose(new Proposal[] { new(1, EntryKind.Command, default) }));

        world.Tick(2 * LogWrites.MostForMessages);

        Assert.Equal(LogWrites.MostForMessages, world[id].Writes.Count);
        world[id].IsDiskHeld = false;
        world[6 - id - world.Leader!.Id].Crash(); // The leader needs the recovered member now.
        world.Leader.Step(new RaftInput.Propose(new Proposal[] { new(2, EntryKind.Command, default) }));
        long before = world.Leader.Core!.Commit;
        world.Tick(3);
        Assert.Equal(before + 1, world[id].Core!.Commit);
    }

    private static RaftWorld Lead(int seed)
    {
        var world = new RaftWorld(voters: 3, seed: (ulong)seed);
        world[1].Step(RaftInput.Campaign.Instance);
        world.Settle();
        foreach (RaftReplica replica in world.Replicas)
            replica.IsDiskHeld = true;
        return world;
    }

    /// <summary>The disks begin one after the other, so no two of them end a flush at the same time.</summary>
    private static void Run(RaftWorld world, int ticks, Action? work = null)
    {
        SlowDisk[] disks =
            [.. world.Replicas.Select((replica, i) => new SlowDisk(replica, i * FlushTicks / world.Replicas.Count))];
        for (int tick = 0; tick < ticks; tick++)
        {
            work?.Invoke();
            world.Tick();
            foreach (SlowDisk disk in disks)
                disk.Tick();
        }
    }

    /// <summary>Makes all waiting writes durable by one flush, and then begins the next one.</summary>
    private sealed class SlowDisk(RaftReplica replica, int pause)
    {
        private int _ticksLeft = pause;
        private int _writes; // Those of the present flush.

        public void Tick()
        {
            if (_ticksLeft > 0 && --_ticksLeft > 0)
                return;
            do
            {
                replica.Persist(_writes);
                _writes = replica.Writes.Count;
            }
            while (_writes > 0 && replica.Writes.All(write => write.IsEmpty)); // Messages alone need no flush.
            _ticksLeft = _writes > 0 ? FlushTicks : 0;
        }
    }
}
