using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Running;
using Coordination.Testing;
using Coordination.Work;
using FsCheck.Xunit;

namespace Coordination.Tests.Recipes.Containers.Running;

/// <summary>Whatever the engine, its events and the runner do: the host ends with what it is asked for.</summary>
public sealed class RunnerScheduleTests
{
    private const int KindCount = 12;

    private static readonly string[] Names = ["web-1", "web-2", "db-1"];
    private static readonly TimeSpan LongestStep = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan LongestLatency = TimeSpan.FromMilliseconds(30);

    [Property(MaxTest = 100)]
    public void The_host_ends_with_what_it_is_asked_for(byte[] steps) => Run(steps);

    [Fact]
    public Task The_host_ends_with_what_it_is_asked_for_while_leaders_are_killed() =>
        DyingLeaders.SweepAsync(20 * LongestStep, FollowAsync);

    // FsCheck asks synchronously; the run has a thread of its own.
    private static void Run(byte[] steps) => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory();
        simulation.Spawn("host", process => FollowAsync(simulation, process, steps));
        await simulation.RunUntilQuietAsync();
    }).GetAwaiter().GetResult();

    private static async Task FollowAsync(Simulation simulation, SimulatedProcess process, byte[] steps)
    {
        SeededRandom random = simulation.Random.Fork("engine");
        var world = new RunnerWorld(process);
        world.Engine.Latency = () => random.NextTime(TimeSpan.Zero, LongestLatency);
        var asked = new SortedSet<string>(StringComparer.Ordinal);
        ContainerRunner runner = world.Start();
        foreach (byte step in steps)
        {
            string name = Names[step / KindCount % Names.Length];
            if (step % KindCount == 0)
            {
                await runner.DisposeAsync();
                runner = world.Start();
            }
            else if (step % KindCount is 1 or 2 or 3)
            {
                await AskAsync(world, asked, name, isWanted: step % KindCount != 3, command: $"{step % 2}");
            }
            else
            {
                Disturb(world.Engine, step % KindCount, name);
            }

            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, LongestStep));
        }

        Heal(world.Engine);
        simulation.StopFaults();
        await world.PassAsync(60);
        await runner.DisposeAsync();
        Assert.Equal(
            string.Join(' ', asked),
            string.Join(' ', world.Engine.Running.Select(static one => one.Name).Order(StringComparer.Ordinal)));
        Assert.Equal(asked.Count, world.Engine.All.Count());
    }

    private static async Task AskAsync(
        RunnerWorld world, SortedSet<string> asked, string name, bool isWanted, string command)
    {
        if (isWanted)
        {
            ContainerRequest request = RunnerWorld.Request(name);
            await world.Runs.RequestAsync(
                RunnerWorld.Host, request with { Spec = request.Spec with { Command = [command] } });
            asked.Add(name);
        }
        else if (asked.Remove(name))
        {
            await world.Client.DeleteAsync($"/containers/h1/requests/{name}");
        }
    }

    private static void Disturb(FakeEngine engine, int kind, string name)
    {
        switch (kind)
        {
            case 4 when engine.Running.FirstOrDefault(one => one.Name == name) is { } running:
                engine.Die(running.Id, exitCode: 1);
                break;
            case 5 or 6:
                engine.LosesEvents = kind == 5;
                break;
            case 7:
                engine.Cut();
                break;
            case 8:
                engine.Crash();
                break;
            case 9:
                engine.Freeze();
                break;
            case 10:
                engine.Fails = static () => true;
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
