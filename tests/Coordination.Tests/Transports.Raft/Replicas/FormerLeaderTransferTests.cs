using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The leader changes while a member receives a snapshot, which takes three seconds.</summary>
public sealed class FormerLeaderTransferTests
{
    private const int Part = 1 << 20;
    private const byte Newcomer = 4;

    /// <summary>With 60 writes, both other members take a newer snapshot in each term.</summary>
    [Theory, InlineData(0), InlineData(60)]
    public Task One_transfer_is_enough_although_no_term_lasts_that_long(int writesPerTerm) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);

        for (int term = 0; term < 8 && !world.HasGotSnapshot(away); term++)
        {
            await world.WriteAsync(writesPerTerm);
            if (!world.HasGotSnapshot(away)) // Otherwise it may become the leader itself.
                await ChangeLeaderAsync(world);
        }

        Assert.True(world.HasGotSnapshot(away));
        await world.PassAsync(1_000);
        await CheckCaughtUpAsync(world, away, transfers: 1);
    });

    [Theory, InlineData(0), InlineData(270), InlineData(540)]
    public Task The_former_leader_continues_after_its_connection_broke(int laterMs) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);
        byte former = await ChangeLeaderAsync(world);
        await world.PassAsync(laterMs);

        world.Network.Break(former, away);
        world.Network.Break(away, former);
        await world.PassAsync(4_000);

        await CheckCaughtUpAsync(world, away, transfers: 1);
    });

    /// <summary>The leader changes at each of the four ticks between two notices.</summary>
    [Theory, InlineData(0), InlineData(50), InlineData(100), InlineData(150)]
    public Task A_leader_that_the_receiver_does_not_know_as_a_voter_gets_a_notice_in_time(int laterMs) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation, replacesThird: true);
        await world.PassAsync(laterMs);
        bool isTold = false;
        world.Network.Sent = (_, to, message) => isTold |= to == Newcomer && message is PeerMessage.SnapshotNotice;

        await ChangeLeaderAsync(world);

        Assert.Equal(Newcomer, world.Leader);
        Assert.DoesNotContain(Newcomer, world.VotersOf(away));
        Assert.True(isTold);
        await world.PassAsync(4_000);
        await CheckCaughtUpAsync(world, away, transfers: 1);
    });

    /// <summary>A member without clients still says that it serves, if it has fallen behind within one term.</summary>
    [Fact]
    public Task The_entries_are_kept_for_a_receiver_that_says_that_it_serves() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);
        world.Network.Changes = static (_, sent) => sent is PeerMessage.Ping ping ? ping with { Serves = true } : sent;

        await ChangeLeaderAsync(world);
        await world.WriteAsync(120);
        await world.PassAsync(4_000);

        await CheckCaughtUpAsync(world, away, transfers: 1);
    });

    [Fact]
    public Task A_late_first_part_of_an_earlier_term_does_not_end_the_transfer() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);
        PeerMessage.SnapshotPart? late = null;
        int arrivals = 0;
        world.Network.Changes = (to, message) =>
        {
            if (message is PeerMessage.SnapshotPart part)
                late = part with { Term = part.Term - 1, Offset = 0, Position = part.Position with { Index = 9 } };
            return to == away && late is not null && message is PeerMessage.Pong && arrivals++ == 0 ? late : message;
        };

        await world.PassAsync(7_000);

        Assert.NotEqual(0, arrivals);
        await CheckCaughtUpAsync(world, away, transfers: 1);
    });

    /// <summary>The new leader has no majority without the member, so it must not wait long.</summary>
    [Theory, InlineData(true, 1_000), InlineData(false, 3_000)]
    public Task The_leader_sends_its_own_if_the_former_one_is_gone(bool isNoticed, int withinMs) =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);
        byte former = world.Leader;

        if (isNoticed)
            await world.StopAsync(former);
        else
            world.CutOff(former);
        await world.PassAsync(withinMs);

        Assert.Equal(2, CountTransfers(world, away));
        await world.PassAsync(5_000);
        await CheckCaughtUpAsync(world, away, transfers: 2);
    });

    [Fact]
    public Task A_leader_that_lacks_the_later_entries_sends_its_own_at_once() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation, reachesOnlyLeader: true);
        await world.WriteAsync(120);
        world.Network.Heal();
        await world.PassAsync(300);

        await ChangeLeaderAsync(world);

        Assert.False(world.HasGotSnapshot(away));
        Assert.Contains(world.LogOf(world.Leader).Lines, line => line.Id == EventIds.SendsSnapshot);
        await world.PassAsync(5_000);
        await CheckCaughtUpAsync(world, away, transfers: 2);
    });

    [Fact]
    public Task A_leader_that_cannot_commit_does_not_wait_for_a_slow_former_one() =>
        Simulation.RunAsync(1, async simulation =>
    {
        (MemberWorld world, byte away) = await BeginAsync(simulation);
        byte former = await ChangeLeaderAsync(world);
        byte leader = world.Leader;
        await using CoordinationClient client = await world.ConnectAsync("writer", leader);
        world.Network.Sent = (from, _, _) => world.Network.BytesPerSecond = from == former ? 0.6 * Part : 0;
        world.Network.Cut(leader, former);
        world.Network.Cut(former, leader);

        Task written = client.CreateAsync("/late").AsTask();
        await world.PassAsync(3_000);

        Assert.True(written.IsCompletedSuccessfully);
        await client.DisposeAsync();
        await world.PassAsync(200);
        await CheckCaughtUpAsync(world, away, transfers: 2);
    });

    [Fact]
    public Task A_sender_that_runs_late_takes_no_snapshot_that_was_committed_since() =>
        Simulation.RunAsync(1, async simulation =>
    {
        const byte Stranger = 7;
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        await world.WriteAsync(150);
        await world.StopAllAsync();
        IReadOnlyList<LogPosition> newestFirst = world.SnapshotsOf(1);
        var sent = new List<LogPosition>();
        world.Network.Sent = (_, _, message) => sent.Add(Assert.IsType<PeerMessage.SnapshotPart>(message).Position);
        var sender = new SnapshotSender(
            new SnapshotFiles(world.DiskOf(1)), new ReplicaParts { Peers = world.Network.Connect(Stranger) },
            simulation.TimeProvider, world.LogOf(1), WorkScheduler.For(simulation.TimeProvider),
            failure => Assert.Fail(failure.Message));

        sender.Post(new SnapshotSenderMessage.Begin(2, Term: 2, LogStart: 1, Commit: newestFirst[0].Index - 1));
        await world.PassAsync(100);

        Assert.Equal([newestFirst[1]], sent);
    });

    private static int CountTransfers(MemberWorld world, byte away) =>
        world.LogOf(away).Lines.Count(line => line.Id == EventIds.ReceivesSnapshot);

    private static async Task CheckCaughtUpAsync(MemberWorld world, byte away, int transfers)
    {
        Assert.Equal(transfers, CountTransfers(world, away));
        Assert.Equal("follower", world.Replicas[away].Ensemble.Mode);
        Assert.Equal(world.Replicas[world.Leader].Ensemble.Digest, world.Replicas[away].Ensemble.Digest);
        await world.StopAllAsync();
    }

    /// <summary>Returns the former leader.</summary>
    private static async Task<byte> ChangeLeaderAsync(MemberWorld world)
    {
        byte former = world.Leader;
        await world.Replicas[former].HandOverAsync();
        await world.PassAsync(600);
        Assert.NotEqual(former, world.Leader);
        return former;
    }

    /// <summary>Returns when two parts have arrived.</summary>
    private static async Task<(MemberWorld World, byte Away)> BeginAsync(
        Simulation simulation, bool reachesOnlyLeader = false, bool replacesThird = false)
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte away = (byte)((world.Leader % 3) + 1);
        byte third = (byte)((away % 3) + 1);
        await world.StopAsync(away);
        if (replacesThird)
        {
            world.Start(Newcomer, 1, 2, 3, Newcomer);
            await world.AddAsync(Newcomer, over: world.Leader);
            await world.RemoveAsync(third, over: world.Leader);
            await world.StopAsync(third);
            third = Newcomer;
        }

        await using CoordinationClient client = await world.ConnectAsync("filler", world.Leader);
        for (int i = 0; i < 110 || world.SnapshotsOf(world.Leader)[0].Index < world.SnapshotsOf(third)[0].Index; i++)
            await client.CreateAsync($"/z{i}", new byte[i < 12 ? 1_000_000 : 0]);

        bool hasBegun = false;
        world.Network.BytesPerSecond = 4 * Part;
        world.Network.Sent = (_, _, message) => hasBegun |= message is PeerMessage.SnapshotWanted { Offset: 2 * Part };
        if (reachesOnlyLeader)
            world.Network.Cut(away, third);
        world.Start(away, 1, 2, 3);
        for (int i = 0; i < 500 && !hasBegun; i++)
            await world.PassAsync(10);
        Assert.True(hasBegun);
        return (world, away);
    }
}
