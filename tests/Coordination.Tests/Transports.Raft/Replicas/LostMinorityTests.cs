using Coordination.Ensemble.Connections;
using Coordination.Raft.Messages;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Transports;
using Coordination.Transports.Raft.Peers;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// The leader and further members go within 20 ms, as when their machines are drained. A bare majority stays, and a
/// client of one of its members writes all the time.
/// </summary>
public sealed class LostMinorityTests
{
    private static readonly TimeSpan Connecting = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Spread = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan LongestSync = TimeSpan.FromMilliseconds(3);
    private static readonly TimeSpan PlannedPause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan FurtherPause = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan ElectionTimeOut = TimeSpan.FromMilliseconds(500);

    [Theory, InlineData(5), InlineData(7)]
    public Task Writes_go_on_at_once_if_all_are_ended(int voters) =>
        SweepAsync(voters, static (world, id, _) => world.EndAsync(id), PlannedPause);

    [Theory, InlineData(5, true, true), InlineData(5, true, false), InlineData(5, false, true)]
    [InlineData(7, true, true)]
    public Task Writes_wait_for_no_time_out_if_some_are_killed(int voters, bool killsLeader, bool killsOthers) =>
        SweepAsync(
            voters,
            (world, id, isLeader) => (isLeader ? killsLeader : killsOthers) ? world.StopAsync(id) : world.EndAsync(id),
            ElectionTimeOut);

    [Fact]
    public Task A_member_whose_end_waits_for_a_slow_client_is_no_successor() =>
        Simulation.SweepAsync(TestScale.Cases(2, quick: 3), async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartVotersAsync(5);
        byte leader = world.Leader;
        byte next = (byte)((leader % 5) + 1);
        world.TransportOf(next).Open(new FullSink());
        Task ending = world.EndAsync(next);
        await world.PassAsync(100);

        await world.EndAsync(leader);

        byte staying = world.Replicas.Keys.First(id => id != next);
        await WriteAsync(simulation, world, staying, world.PassAsync(2_000), PlannedPause);
        Assert.False(ending.IsCompleted);
        await ending;
        await world.StopAllAsync();
    });

    private static async Task SweepAsync(int voters, Func<MemberWorld, byte, bool, Task> go, TimeSpan longestPause) =>
        await Simulation.SweepAsync(TestScale.Cases(50, quick: 20), async simulation =>
    {
        SeededRandom random = simulation.Random.Fork("test");
        var world = new MemberWorld(simulation)
        {
            WritesOn = new DiskQueue(simulation.TimeProvider, () => random.NextTime(default, LongestSync)),
        };
        await world.StartVotersAsync(voters);
        await world.PassAsync(random.Next(100, 600));
        byte leader = world.Leader;
        byte[] others = [.. world.Replicas.Keys.Where(id => id != leader)];
        random.Shuffle(others);

        Task going = Task.WhenAll(others.Take((voters / 2) - 1).Prepend(leader).Select(GoAsync));

        await WriteAsync(simulation, world, others[^1], going, longestPause);
        await world.StopAllAsync();

        async Task GoAsync(byte id)
        {
            await simulation.TimeProvider.DelayAsync(random.NextTime(Connecting, Connecting + Spread));
            await go(world, id, id == leader);
        }
    });

    /// <summary>
    /// Writes through a member until three writes have followed the end of a task. A successor may be the next to go,
    /// so a write may take <see cref="FurtherPause"/> longer for each further hand-over.
    /// </summary>
    private static async Task WriteAsync(
        Simulation simulation, MemberWorld world, byte member, Task until, TimeSpan longestPause)
    {
        await using CoordinationClient client = await world.ConnectAsync("writer", member);
        for (int writesAfter = 0; writesAfter < 3; writesAfter += until.IsCompleted ? 1 : 0)
        {
            (TimeSpan before, int handOvers) = (simulation.Elapsed, 0);
            world.Network.Sent = (_, _, sent) => handOvers += sent is PeerMessage.Core { Message: TakeOver } ? 1 : 0;
            await client.SetAsync(ZPath.Root, default);
            TimeSpan further = Math.Max(0, handOvers - 1) * FurtherPause;
            Assert.InRange(simulation.Elapsed - before, TimeSpan.Zero, longestPause + further);
            await world.PassAsync(simulation.Random.Next(10));
        }

        await until;
    }

    /// <summary>The server's side of a client that reads nothing.</summary>
    private sealed class FullSink : IPacedSink
    {
        public int MostWaitingBytes => 1 << 20;

        public int MostAnswerBytes => MostWaitingBytes;

        public bool IsFull => true;

        public bool WillResume() => true;

        public int OnAnswers(ReadOnlySpan<OutboundItem> items) => throw NoRoom();

        public void OnConnected(in ConnectResponse answer) => throw NoRoom();

        public void OnAnswer(int xid, in Answer<Response> answer) => throw NoRoom();

        public void OnEvent(WatchEvent change) => throw NoRoom();

        public void OnClosed(CloseReason why) => throw NoRoom();

        public void OnCutOff(int bytes) => throw NoRoom();

        private static InvalidOperationException NoRoom() => new("The sink has no room.");
    }
}
