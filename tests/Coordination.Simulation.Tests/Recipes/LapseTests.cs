using Coordination.Recipes;
using Coordination.Recipes.Locks;
using Coordination.Recipes.Membership;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Recipes;

/// <summary>
/// A process is cut off until its leases have ended by its own clock, and comes back before the ensemble has expired
/// its session.
/// </summary>
public sealed class LapseTests
{
    private const double LongerThanProven = 0.94;
    private const int Seeds = 50;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Others_never_see_a_member_go_and_never_find_a_lock_that_it_has_lost(bool remembersAnswers) =>
        Testing.Simulation.SweepAsync(Seeds, async simulation =>
        {
            simulation.InMemory(remembersAnswers: remembersAnswers);
            GroupView seen = GroupView.Empty;
            bool isLeaving = false;
            SimulatedProcess other = simulation.Spawn("other", async process =>
            {
                await foreach (GroupView view in process.Client.Group("/members").WatchAsync())
                {
                    Assert.True(isLeaving || view.Members.Count >= seen.Members.Count, "The member was gone.");
                    seen = view;
                }
            });
            SimulatedProcess member = simulation.Spawn("member", async process =>
            {
                await using GroupMembership membership = await process.Client.Group("/members").JoinAsync("me");
                LockLease held = await process.Client.Lock("/lock").AcquireAsync();
                ICoordinationSession before = process.Client.Session;
                ILease lease = membership.Lease!; // Not null: it has just joined.
                simulation.Partition(process);
                await process.TimeProvider.DelayAsync(LongerThanProven * before.Timeout);
                Assert.True(before.Lost.IsCancellationRequested && !held.IsHeld);
                simulation.Heal(process);

                LockLease again = await process.Client.Lock("/lock").AcquireAsync();
                await process.TimeProvider.DelayAsync(before.Timeout);

                Assert.Equal(before.Id, process.Client.Session.Id);
                Assert.NotSame(before, process.Client.Session);
                Assert.Equal(lease.FencingToken, membership.Lease?.FencingToken);
                Assert.True(again.FencingToken > held.FencingToken);
                Assert.Single((await process.Client.GetChildrenAsync("/lock")).Names);
                isLeaving = true;
            });

            await member.Ended;

            Assert.True(isLeaving);
            Assert.False(other.HasEnded);
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_session_that_comes_back_under_its_id_does_not_hold_what_it_had_lost(bool remembersAnswers) =>
        Testing.Simulation.SweepAsync(Seeds, async simulation =>
        {
            simulation.InMemory(remembersAnswers: remembersAnswers);
            SimulatedProcess first = simulation.Spawn("first", async process =>
            {
                ICoordinationSession session = process.Client.Session;
                Stat mine = await CreateDutyAsync(process);
                using Holding held = process.Simulation.History.Hold(
                    process.Name, "duty", mine.Czxid.Value, () => session.IsValid);
                simulation.Partition(process);
                await process.TimeProvider.DelayAsync(LongerThanProven * session.Timeout);
                simulation.Heal(process);
                await process.TimeProvider.DelayAsync(2 * session.Timeout);

                Assert.Equal((session.Id, true), (process.Client.Session.Id, process.Client.Session.IsValid));
                Assert.False(session.IsValid);
            });
            SimulatedProcess second = simulation.Spawn("second", async process =>
            {
                await WaitForDutyAsync(process, isTaken: true);
                await WaitForDutyAsync(process, isTaken: false);
                Stat mine = await CreateDutyAsync(process);
                using (process.Simulation.History.Hold(process.Name, "duty", mine.Czxid.Value, static () => true))
                    await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
            });

            await Task.WhenAll(first.Ended, second.Ended);

            Assert.Equal(2, simulation.History.Holdings.Count);
            simulation.Check.MutualExclusion();
        });

    /// <summary>The session keeps the znode for the second, which ends before it has seen the znode.</summary>
    [Fact]
    public Task A_member_that_could_not_leave_is_removed_by_a_successor_that_gives_up() =>
        Testing.Simulation.SweepAsync(Seeds, async simulation =>
        {
            simulation.InMemory();
            await simulation.Spawn("member", async process =>
            {
                Group group = process.Client.Group("/members");
                GroupMembership first = await group.JoinAsync("me");
                ICoordinationSession before = process.Client.Session;
                using var cancel = new CancellationTokenSource();
                simulation.Partition(process);
                Task second = group.JoinAsync("me", default, cancel.Token).AsTask();
                await first.DisposeAsync();
                simulation.Heal(process);

                while (process.Client.State != ConnectionState.Connected)
                    await process.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(0.05));
                cancel.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => second);
                await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

                Assert.Equal(before.Id, process.Client.Session.Id);
                Assert.Empty(await process.Client.GetEphemeralsAsync("/members"));
            }).Ended;
        });

    private static async Task WaitForDutyAsync(SimulatedProcess process, bool isTaken)
    {
        while (await process.Client.ExistsAsync("/duty") is not null != isTaken)
            await process.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(100));
    }

    private static async Task<Stat> CreateDutyAsync(SimulatedProcess process) =>
        (await process.Client.CreateWithStatAsync("/duty", mode: CreateMode.Ephemeral)).Stat;
}
