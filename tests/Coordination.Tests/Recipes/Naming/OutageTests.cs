using Coordination.Recipes.Naming;
using Coordination.Recipes.Naming.Choosing;
using Coordination.Testing;
using Coordination.Work;
using static Coordination.Tests.Client.ServedEnsemble;

namespace Coordination.Tests.Recipes.Naming;

/// <summary>What a resolver chooses after an outage that ended the sessions of the instances.</summary>
public sealed class OutageTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData(10)]
    [InlineData(60)] // The resolver's own session outlives the outage.
    public Task Instances_are_chosen_until_they_are_registered_again(int sessionSeconds) =>
        Simulation.RunAsync(1, Served(async simulation =>
        {
            SimulatedProcess[] instances =
                [.. Enumerable.Range(0, 5).Select(i => simulation.Spawn($"{i}", ServeAsync))];
            SimulatedProcess web = simulation.Spawn(
                "web", process => CallAsync(process, instances[0]),
                new CoordinationClientOptions { SessionTimeout = sessionSeconds * Second });
            await simulation.TimeProvider.DelayAsync(10 * Second);
            foreach (SimulatedProcess process in instances.Append(web))
                simulation.Partition(process);
            await simulation.TimeProvider.DelayAsync(20 * Second);
            instances[0].Crash();
            simulation.Heal(web);
            while (web.Client.State != ConnectionState.Connected)
                await simulation.TimeProvider.DelayAsync(Second / 100);
            foreach (SimulatedProcess process in instances)
                simulation.Heal(process);

            await simulation.RunUntilQuietAsync();
        }));

    private static async Task ServeAsync(SimulatedProcess process)
    {
        await using ServiceRegistration mine = await process.Client.Services()
            .RegisterAsync(new ServiceInstance { Name = "orders", Address = process.Name });
        await process.TimeProvider.DelayAsync(70 * Second);
    }

    private static async Task CallAsync(SimulatedProcess process, SimulatedProcess dead)
    {
        await process.TimeProvider.DelayAsync(5 * Second);
        await using ServiceResolver resolver = await process.Client.Services().ResolveAsync("orders");
        bool wasEmpty = false;
        string last = "";
        int repeats = 0;
        while (process.Simulation.Elapsed < 60 * Second)
        {
            Assert.True(resolver.TryPick(out ServicePick? pick));
            wasEmpty |= resolver.View.Instances.Count == 0;
            Assert.True(process.Simulation.Elapsed < 50 * Second || pick.Instance.Address != dead.Name);
            repeats += pick.Instance.Id == last ? 1 : 0;
            last = pick.Instance.Id;
            await process.TimeProvider.DelayAsync(Second / 100);
        }

        // No herd runs to the first that is back. The turns shift once, when the dead instance is dropped.
        Assert.InRange(repeats, 0, 1);
        Assert.True(wasEmpty); // Else nothing is shown by this.
    }

    [Fact]
    public void Who_goes_is_kept_only_after_an_outage_that_can_have_ended_its_session()
    {
        ServiceInstance one = new() { Name = "orders", Address = "a", Id = "a" };
        var roster = new Roster(new ResolverOptions());
        var grace = new OutageGrace(roster);
        bool IsChosenOnceGone(double seconds)
        {
            grace.Change(old: null, one, seconds * Second);
            grace.Change(one, now: null, seconds * Second);
            grace.EndIfDue(seconds * Second);
            return roster.Choose(key: null, seconds * Second) is not null;
        }

        Assert.False(IsChosenOnceGone(0));
        grace.Note(ConnectionState.Suspended, 1 * Second);
        Assert.True(IsChosenOnceGone(1.1));
        grace.Note(ConnectionState.Connected, 1.2 * Second);
        Assert.False(IsChosenOnceGone(1.3));
        grace.Note(ConnectionState.Suspended, 2 * Second);
        grace.Note(ConnectionState.Lost, 12 * Second);
        grace.Note(ConnectionState.Connected, 13 * Second);
        Assert.True(IsChosenOnceGone(22));
        Assert.False(IsChosenOnceGone(23));
    }
}
