using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Transports.InMemory;
using Coordination.Work;

namespace Coordination.Tests.Testing;

/// <summary>Times that mean "never" neither overflow nor pass at once.</summary>
public sealed class EndlessTimeTests
{
    private const long InfiniteTicks = -TimeSpan.TicksPerMillisecond;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public static TheoryData<FaultKind> Kinds => [.. Enum.GetValues<FaultKind>()];

    [Theory]
    [InlineData(0)]
    [InlineData(1_000)]
    public Task An_endless_timer_does_not_fire(int driftPpm) => Simulation.RunAsync(1, async simulation =>
    {
        simulation.Spawn("a", async process =>
        {
            await process.TimeProvider.DelayAsync(Second);
            using ITimer timer = process.TimeProvider.CreateTimer(
                _ => simulation.Fail("The timer fired."), null, TimeSpan.MaxValue, Timeout.InfiniteTimeSpan);
            await process.TimeProvider.DelayAsync(Second);
        });
        await simulation.RunUntilQuietAsync();
    }, new SimulationOptions { ClockDriftPpm = driftPpm });

    [Fact]
    public Task An_endless_pause_does_not_end() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedProcess paused = simulation.Spawn("a", async one => await one.TimeProvider.DelayAsync(2 * Second));
        await simulation.TimeProvider.DelayAsync(Second);

        paused.Pause(TimeSpan.MaxValue);
        await simulation.TimeProvider.DelayAsync(100 * Second);

        Assert.False(paused.HasEnded);
    });

    [Theory, MemberData(nameof(Kinds))]
    public Task A_scheduled_fault_may_be_endless(FaultKind kind) => Simulation.RunAsync(1, async simulation =>
    {
        simulation.Cluster(Faults.None);
        simulation.Spawn("a", WatchAsync);
        simulation.Play(new FaultSchedule([new ScheduledFault(3 * Second, kind, 0, TimeSpan.MaxValue)]));
        await simulation.TimeProvider.DelayAsync(10 * Second);
    });

    [Theory]
    [InlineData(InfiniteTicks)]
    [InlineData(long.MaxValue)]
    public Task Drawn_pauses_may_have_no_limit(long ticks) => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory(new Faults { PausesPerMinute = 60, MaxPause = new TimeSpan(ticks) });
        SimulatedProcess watcher = simulation.Spawn("a", WatchAsync);

        await simulation.TimeProvider.DelayAsync(60 * Second);

        Assert.True(watcher.IsPaused);
    });

    [Fact]
    public void Other_negative_pauses_are_refused() => Assert.Throws<ArgumentOutOfRangeException>(
        nameof(Faults.MaxPause), new Faults { PausesPerMinute = 1, MaxPause = -Second }.Validate);

    [Theory]
    [InlineData(nameof(Faults.MaxLatency))]
    [InlineData(nameof(Faults.MaxSlowLatency))]
    [InlineData(nameof(Faults.MaxPartition))]
    [InlineData(nameof(Faults.MaxClockJump))]
    [InlineData(nameof(SimulationOptions.WallClockOffset))]
    public Task Other_drawn_times_may_have_no_limit(string option)
    {
        var faults = new Faults
        {
            RefuseConnection = 0.9,
            SlowMessage = 0.1,
            PartitionsPerMinute = 2,
            ClockJumpsPerMinute = 60,
        };
        var options = new SimulationOptions();
        typeof(Faults).GetProperty(option)?.SetValue(faults, TimeSpan.MaxValue);
        typeof(SimulationOptions).GetProperty(option)?.SetValue(options, TimeSpan.MaxValue);

        return Simulation.RunAsync(1, async simulation =>
        {
            simulation.InMemory(faults);
            SimulatedProcess watcher = simulation.Spawn("a", WatchAsync);
            await simulation.TimeProvider.DelayAsync(60 * Second);
            watcher.TimeProvider.GetUtcNow();
        }, options);
    }

    [Fact]
    public Task A_recovery_may_take_any_time() => Simulation.RunAsync(1, async simulation =>
    {
        await simulation.TimeProvider.DelayAsync(Second);
        await simulation.RunUntilRecoveredAsync(TimeSpan.MaxValue, () => simulation.Elapsed > 2 * Second);
    });

    [Fact]
    public Task A_stream_may_be_allowed_any_delay() => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory(new Faults { MinLatency = Second / 2, MaxLatency = Second / 2 });
        simulation.Spawn("a", WatchAsync);
        simulation.Spawn("b", async process =>
        {
            while (true)
                await process.Client.SetAsync("/", new byte[1]);
        });
        while (simulation.Elapsed < 10 * Second)
        {
            await simulation.TimeProvider.DelayAsync(Second / 10);
            simulation.Check.WatchStreams(Timeout.InfiniteTimeSpan);
        }
    });

    [Theory]
    [InlineData(InfiniteTicks)]
    [InlineData(100 * TimeSpan.TicksPerDay)]
    [InlineData(long.MaxValue)]
    public async Task A_contract_host_may_have_endless_patience(long ticks)
    {
        await using var ensemble = InMemoryEnsemble.Start();
        int looks = 0;
        var contract = new ContractCase(
            "It waits", context => context.WaitUntilAsync(() => Task.FromResult(++looks > 1), "a second look"),
            Needs: default, Covers: []);

        await contract.RunAsync(
            new ContractHost(ensemble.Transport, TimeProvider.System, default) { Patience = new TimeSpan(ticks) });
    }

    private static async Task WatchAsync(SimulatedProcess process)
    {
        await foreach (WatchEvent change in process.Client.WatchAsync("/"))
            process.Log(change.ToString());
    }
}
