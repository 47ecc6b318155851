using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Registration;
using Coordination.Testing;
using Coordination.Work;
using static Coordination.Tests.Client.ServedEnsemble;

namespace Coordination.Tests.Recipes.Containers.Registration;

/// <summary>What readers see when the session of a registrar ends, or goes on in another process.</summary>
public sealed class SessionTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly List<ContainerChange> _seen = [];
    private bool _isOver;

    [Fact]
    public Task After_an_expired_session_each_container_is_registered_again_once() => RunAsync(
        async (simulation, process) =>
        {
            var world = new AgentWorld(process);
            world.Engine.Run("web-1");
            world.Engine.Run("web-2");
            await using ContainerRegistrar registrar = await world.StartSyncedAsync();
            await WaitForAsync(process, changeCount: 3);
            _seen.Clear();

            simulation.ExpireSession(process.Client);
            await world.PassAsync(30);

            Assert.Equal("", await world.DifferenceAsync());
            Assert.All(_seen.CountBy(static change => (change.Type, change.Instance?.Id)), static one =>
                Assert.Equal(1, one.Value));
            _isOver = true;
        });

    [Fact]
    public Task A_registrar_that_resumes_the_session_changes_nothing() => RunAsync(
        async (simulation, process) =>
        {
            var world = new AgentWorld(process);
            world.Engine.Run("web-1");
            await world.StartSyncedAsync();
            var client = new CoordinationClientOptions { Resume = process.Client.Session.Ticket };
            await WaitForAsync(process, changeCount: 2);
            _seen.Clear();

            simulation.Spawn("supervisor", async supervisor =>
            {
                await supervisor.TimeProvider.DelayAsync(Second);
                process.Crash();
                simulation.Restart(process, again => FollowAgainAsync(again, world.Engine), client);
            });
            await world.PassAsync(1_000); // It crashes before.
        });

    [Fact]
    public Task A_registrar_that_ends_before_the_tree_answers_has_not_synced() => RunAsync(
        async (simulation, process) =>
        {
            var world = new AgentWorld(process);
            world.Engine.Run("web-1");
            world.Engine.IsDown = true;
            ContainerRegistrar registrar = world.Start();
            Task synced = registrar.WaitUntilSyncedAsync().AsTask();
            await world.SettleAsync();
            simulation.Partition(process);
            world.Engine.IsDown = false;
            await world.PassAsync(2);

            Task ending = registrar.DisposeAsync().AsTask();
            await world.PassAsync(60);
            simulation.Heal(process);
            await ending;
            await world.SettleAsync();

            await Assert.ThrowsAsync<InvalidOperationException>(() => synced);
            _isOver = true;
        });

    [Fact]
    public Task A_registrar_that_was_cut_off_takes_nothing_back_from_a_later_one() => RunAsync(
        async (simulation, process) =>
        {
            var world = new AgentWorld(process);
            world.Engine.Run("web-1");
            await using ContainerRegistrar first = await world.StartSyncedAsync();

            simulation.Partition(process);
            simulation.Spawn("later", async later =>
            {
                var same = new AgentWorld(later);
                same.Engine.Run("web-1");
                ContainerRegistrationOptions options = AgentWorld.OptionsFor("h1");
                options.ResyncInterval = TimeSpan.FromHours(1); // Else it would take the registration back.
                await using var second = ContainerRegistrar.Start(later.Client, same.Engine, options);
                await second.WaitUntilSyncedAsync();
                await same.PassAsync(60);
                simulation.Heal(process);
                await same.PassAsync(30);

                ZChildren found = await later.Client.GetChildrenAsync("/services/web");
                ZNode? registered = await later.Client.TryGetAsync($"/services/web/{found.Names.Single()}");
                Assert.Equal(later.Client.Session.Id, registered?.Stat.EphemeralOwner);
                Assert.Equal(ContainerRegistrarState.Replaced, first.State);
                _isOver = true;
            });
            while (!_isOver)
                await world.SettleAsync();
        });

    private async Task FollowAgainAsync(SimulatedProcess process, FakeEngine engine)
    {
        engine.Clock = process.TimeProvider;
        await using ContainerRegistrar registrar =
            ContainerRegistrar.Start(process.Client, engine, AgentWorld.OptionsFor("h1"));
        await registrar.WaitUntilSyncedAsync();
        await process.TimeProvider.DelayAsync(20 * Second);

        Assert.Equal((1, 0L), (registrar.Count, registrar.WriteCount));
        Assert.Empty(_seen);
        _isOver = true;
    }

    /// <summary>Runs an agent, and a reader that notes all changes until the test is over.</summary>
    private Task RunAsync(Func<Simulation, SimulatedProcess, Task> body) =>
        Simulation.RunAsync(1, Served(async simulation =>
        {
            simulation.Spawn("reader", ReadAsync);
            simulation.Spawn("agent", process => body(simulation, process));
            await simulation.RunUntilQuietAsync();
        }));

    private async Task ReadAsync(SimulatedProcess process)
    {
        using var over = new CancellationTokenSource();
        Task reading = CollectAsync(process.Client, over.Token);
        while (!_isOver)
            await process.TimeProvider.DelayAsync(Second / 10);
        over.Cancel();
        await reading;
    }

    private async Task CollectAsync(ICoordinationClient client, CancellationToken over)
    {
        try
        {
            await foreach (ContainerChange change in client.Containers().WatchAsync(over))
                _seen.Add(change);
        }
        catch (OperationCanceledException)
        {
            // The test is over.
        }
    }

    private async Task WaitForAsync(SimulatedProcess process, int changeCount)
    {
        while (_seen.Count < changeCount)
            await process.TimeProvider.DelayAsync(Second / 10);
    }
}
