using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Registration;
using Coordination.Testing;
using Coordination.Work;
using FsCheck.Xunit;

namespace Coordination.Tests.Recipes.Containers.Registration;

/// <summary>Whatever the engine, its events, the tree and the session do: the tree ends as the engine is.</summary>
public sealed class ScheduleTests
{
    private const int MostContainers = 6;
    private static readonly TimeSpan LongestStep = TimeSpan.FromMilliseconds(60);
    private static readonly TimeSpan LongestLatency = TimeSpan.FromMilliseconds(30);

    [Property(MaxTest = 150)]
    public void The_tree_ends_as_the_engine_is(byte[] steps) => Run(steps);

    [Fact]
    public async Task The_tree_ends_as_the_engine_is_also_on_a_bad_day()
    {
        await Simulation.SweepAsync(TestScale.Cases(perFactor: 200, quick: 60), async simulation =>
        {
            simulation.InMemory(Faults.Default);
            byte[] steps = new byte[simulation.Random.Next(20, 200)];
            simulation.Random.NextBytes(steps);
            simulation.Spawn("agent", process => FollowAsync(simulation, process, steps));
            await simulation.RunUntilQuietAsync();
        });
    }

    [Fact]
    public Task The_tree_ends_as_the_engine_is_while_leaders_are_killed() =>
        DyingLeaders.SweepAsync(20 * LongestStep, FollowAsync);

    // FsCheck asks synchronously; the run has a thread of its own.
    private static void Run(byte[] steps) => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory();
        simulation.Spawn("agent", process => FollowAsync(simulation, process, steps));
        await simulation.RunUntilQuietAsync();
    }).GetAwaiter().GetResult();

    private static async Task FollowAsync(Simulation simulation, SimulatedProcess process, byte[] steps)
    {
        SeededRandom random = simulation.Random.Fork("engine");
        var world = new AgentWorld(process);
        world.Engine.Latency = () => random.NextTime(TimeSpan.Zero, LongestLatency);
        await using ContainerRegistrar registrar = world.Start();
        foreach (byte step in steps)
        {
            Do(world.Engine, step % 16, step / 16);
            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, LongestStep));
        }

        Heal(world.Engine);
        simulation.StopFaults();
        await process.TimeProvider.DelayAsync(6 * AgentWorld.Recovery);
        Assert.Equal("", await world.DifferenceAsync());
    }

    private static void Do(FakeEngine engine, int kind, int which)
    {
        ContainerDetails[] running = [.. engine.Running];
        string? one = running.Length == 0 ? null : running[which % running.Length].Id;
        switch (kind)
        {
            case 0 or 1 when running.Length < MostContainers:
                engine.Run($"c{engine.All.Count()}-{which}");
                break;
            case 2 when one is not null:
                engine.Die(one);
                break;
            case 3 when one is not null:
                engine.Restart(one);
                break;
            case 4 when one is not null:
                engine.Pause(one);
                break;
            case 5 when one is not null:
                engine.Unpause(one);
                break;
            case 6 when one is not null:
                engine.Rename(one, $"renamed-{which}");
                break;
            case 7 when one is not null:
                engine.Check(one, (ContainerHealth)(which % 4));
                break;
            default:
                Disturb(engine, kind, which);
                break;
        }
    }

    private static void Disturb(FakeEngine engine, int kind, int which)
    {
        switch (kind)
        {
            case 8 or 9:
                engine.LosesEvents = kind == 8;
                break;
            case 10:
                engine.Cut(which % 2 == 0 ? null : new IOException("The stream ends within an object."));
                break;
            case 11:
                engine.Crash();
                break;
            case 12:
                engine.Freeze();
                break;
            case 13:
                engine.Fails = () => true;
                break;
            default:
                Heal(engine);
                break;
        }
    }

    private static void Heal(FakeEngine engine)
    {
        engine.LosesEvents = engine.IsDown = false;
        engine.Fails = null;
        engine.Thaw();
    }
}
