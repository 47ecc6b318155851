using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// The clock and scheduler of a simulated process. Timers and posted items run on the simulation's thread, in an order
/// that the seed decides. The clock stands still while an item runs, except in <see cref="SimulatedProcess.Work"/>.
/// </summary>
/// <remarks>
/// Pass it to every API that takes a <see cref="TimeProvider"/>. A call from another thread throws
/// <see cref="SimulationEscapedException"/>.
/// </remarks>
public sealed class SimulatedTimeProvider : TimeProvider, IWorkScheduler
{
    private const long Million = 1_000_000;
    private static readonly DateTimeOffset Begin = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly SimulationKernel _kernel;
    private readonly SimulatedProcess _process;
    private readonly SimulatedMachine _machine;

    internal SimulatedTimeProvider(SimulationKernel kernel, SimulatedProcess process, SimulatedMachine machine)
    {
        _kernel = kernel;
        _process = process;
        _machine = machine;
    }

    /// <inheritdoc />
    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <inheritdoc />
    public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;

    /// <inheritdoc />
    public override long GetTimestamp()
    {
        _kernel.CheckThread(_process.Name);
        return _machine.FirstTimestamp + LocalTicks(_kernel.NowTicks);
    }

    /// <inheritdoc />
    public override DateTimeOffset GetUtcNow()
    {
        _kernel.CheckThread(_process.Name);
        return WithinCalendar(UnshiftedWallTicks() + _machine.WallClockOffset.Ticks);
    }

    /// <inheritdoc />
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        ArgumentNullException.ThrowIfNull(callback);
        _kernel.CheckThread(_process.Name);
        var timer = new SimulatedTimer(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    /// <inheritdoc />
    public void Post(IThreadPoolWorkItem item)
    {
        ArgumentNullException.ThrowIfNull(item);
        _kernel.Enqueue(_process, item, _kernel.NowTicks);
    }

    /// <summary>Runs an item of this process after a time.</summary>
    internal void Post(IThreadPoolWorkItem item, TimeSpan after) => _kernel.Enqueue(_process, item, DueTicks(after));

    internal void Work(TimeSpan time) => _kernel.Work(_process, DueTicks(time));

    internal void Enqueue(SimulatedTimer timer, TimeSpan after, int version) =>
        _kernel.Enqueue(_process, timer, DueTicks(after), version);

    internal void JumpWallClock(TimeSpan by)
    {
        DateTimeOffset target = WithinCalendar((Int128)GetUtcNow().Ticks + by.Ticks);
        _machine.WallClockOffset = new TimeSpan(target.Ticks - UnshiftedWallTicks());
    }

    private static DateTimeOffset WithinCalendar(Int128 ticks) =>
        new((long)Int128.Clamp(ticks, 0, DateTimeOffset.MaxValue.Ticks), TimeSpan.Zero);

    private long UnshiftedWallTicks() => Begin.Ticks + LocalTicks(_kernel.NowTicks);

    // The whole product would need 128 bits. Their division is slow, and every step of a run asks for the time.
    private static long Scale(long ticks, long times, long by) => (ticks / by * times) + (ticks % by * times / by);

    private long LocalTicks(long ticks) =>
        _machine.DriftPpm == 0 ? ticks : ticks + Scale(ticks, _machine.DriftPpm, Million);

    // The first moment at which this clock has moved on by the whole time: no timer fires early by the clock it belongs
    // to.
    private long DueTicks(TimeSpan after)
    {
        long now = _kernel.NowTicks;
        long afterTicks = Math.Min(after.Ticks, EndlessTime.Never.Ticks);
        if (_machine.DriftPpm == 0)
            return now + afterTicks;
        long due = LocalTicks(now) + afterTicks;
        long ticks = now + Scale(afterTicks, Million, Million + _machine.DriftPpm);
        while (LocalTicks(ticks) < due)
            ticks++;
        return ticks;
    }
}
