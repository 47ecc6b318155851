using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Transports.InMemory;
using Coordination.Work;
using Microsoft.Extensions.Time.Testing;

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

    [Theory]
    [InlineData(InfiniteTicks)]
    [InlineData(long.MaxValue)]
    public Task An_endless_pause_does_not_end(long ticks) => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedProcess paused = simulation.Spawn("a", async one => await one.TimeProvider.DelayAsync(2 * Second));
        await simulation.TimeProvider.DelayAsync(Second);

        Assert.Throws<ArgumentOutOfRangeException>("time", () => paused.Pause(-Second));
        paused.Pause(new TimeSpan(ticks));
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

    [Theory]
    [InlineData(long.MaxValue)]
    [InlineData(long.MinValue)]
    public Task A_wall_clock_stops_at_the_ends_of_the_calendar(long ticks) => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedProcess process = simulation.Spawn("a", _ => Task.CompletedTask);
        DateTimeOffset end = ticks > 0 ? DateTimeOffset.MaxValue : DateTimeOffset.MinValue;

        process.JumpWallClock(new TimeSpan(ticks));
        process.JumpWallClock(new TimeSpan(ticks));
        Assert.Equal(end, process.TimeProvider.GetUtcNow());

        await simulation.TimeProvider.DelayAsync(Second);
        Assert.Equal(ticks > 0 ? end : end + Second, process.TimeProvider.GetUtcNow());
        process.JumpWallClock(-Second);
        Assert.Equal(ticks > 0 ? end - Second : end, process.TimeProvider.GetUtcNow());
    });

    [Theory]
    [InlineData(50 * TimeSpan.TicksPerDay, 0)]
    [InlineData(50 * TimeSpan.TicksPerDay, 1)]
    [InlineData(long.MaxValue, 1)]
    public void A_latency_may_be_longer_than_a_real_timer_waits(long ticks, double refusal)
    {
        var faults = new Faults { MinLatency = new(ticks), MaxLatency = new(ticks), RefuseConnection = refusal };
        var sink = new RecordingSink();

        new FaultTransport(new EchoTransport(), faults, seed: 1, TimeProvider.System).Open(sink);

        Assert.Null(sink.Closed);
    }

    [Theory]
    [InlineData(100 * TimeSpan.TicksPerDay, 1)]
    [InlineData(long.MaxValue, 0)]
    public void A_long_latency_passes_in_full_outside_a_simulation(long ticks, int arrived)
    {
        var clock = new FakeTimeProvider();
        var echo = new EchoTransport();
        var faults = new Faults { MinLatency = new(ticks), MaxLatency = new(ticks) };
        new FaultTransport(echo, faults, seed: 1, clock).Open(new RecordingSink());

        for (int day = 0; day < 100; day++)
        {
            Assert.Empty(echo.Connections);
            clock.Advance(TimeSpan.FromDays(1));
        }

        Assert.Equal(arrived, echo.Connections.Count);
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
