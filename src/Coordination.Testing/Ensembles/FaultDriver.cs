using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// Pauses a process, cuts it off and expires its sessions: at random times, and at answers, where its code is at work.
/// Every timed item runs in a process of its own, which has no faults.
/// </summary>
/// <param name="process">The process to hit.</param>
/// <param name="transport">The client's connection to the ensemble; null if the process is no client.</param>
/// <param name="replica">The replica of a cluster; null if the process is none.</param>
/// <param name="faults">The faults and their rates.</param>
/// <param name="random">The source of all draws.</param>
internal sealed class FaultDriver(
    SimulatedProcess process,
    FaultTransport? transport,
    SimulatedReplica? replica,
    Faults faults,
    SeededRandom random)
{
    private const double PauseChance = 0.7; // Of the faults at answers; the others are partitions.
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private static readonly SnapshotShortage[] Shortages =
        [SnapshotShortage.Room, SnapshotShortage.Handles, SnapshotShortage.Memory];

    private readonly SeededRandom _clockJumps = random.Fork("clock jumps");
    private bool _isStopped;

    private FaultJournal Journal => process.Simulation.Journal;

    private TimeProvider Clock => process.Simulation.FaultClock;

    /// <summary>Starts the faults. If the run has a schedule, the seed draws only the jumps of wall clocks.</summary>
    public void Start()
    {
        Schedule(_clockJumps, faults.ClockJumpsPerMinute, JumpWallClock);
        if (process.Simulation.HasSchedule)
            return;
        Schedule(random, faults.PausesPerMinute, () => Pause(DrawTime(faults.MaxPause)));
        if (replica is not null)
        {
            Schedule(random, faults.PartitionsPerMinute, () => Partition(replica));
            Schedule(random, faults.CrashesPerMinute, replica.FailSoon);
            Schedule(random, faults.ShortagesPerMinute, () => Deprive(replica.Disk));
        }

        if (transport is null)
            return;
        Schedule(random, faults.PartitionsPerMinute, () => Partition(transport, DrawTime(faults.MaxPartition)));
        Schedule(random, faults.ExpiriesPerMinute, () => OutlastSession(transport));
        if (faults.StrikeAtAnswer > 0)
            transport.Answered += () => StrikeAtAnswer(transport);
    }

    /// <summary>Ends all faults of the process.</summary>
    public void Stop()
    {
        _isStopped = true;
        transport?.Heal();
    }

    private bool IsOver => _isStopped || process.IsCrashed || process.HasEnded;

    private void Schedule(SeededRandom gaps, double perMinute, Action fault)
    {
        if (perMinute <= 0)
            return;

        // Exponentially distributed gaps: faults come at any moment, also shortly after one another.
        double minutes = -Math.Log(1 - gaps.NextDouble()) / perMinute;
        var gap = TimeSpan.FromMilliseconds(Math.Round(minutes * Minute.TotalMilliseconds));
        new DelayedWork(Clock, () =>
        {
            if (IsOver)
                return;
            fault();
            Schedule(gaps, perMinute, fault);
        }).Start(gap);
    }

    // The code behind the answer has not continued yet. Whatever it has read or holds may be out of date when it does.
    private void StrikeAtAnswer(FaultTransport transport)
    {
        if (IsOver || !random.Chance(faults.StrikeAtAnswer))
            return;
        bool isPause = faults.PausesPerMinute > 0 && (faults.PartitionsPerMinute <= 0 || random.Chance(PauseChance));
        if (isPause)
            Pause(DrawLongTime(transport, faults.MaxPause), isAtAnswer: true);
        else if (faults.PartitionsPerMinute > 0)
            Partition(transport, DrawLongTime(transport, faults.MaxPartition));
    }

    private void Pause(TimeSpan time, bool isAtAnswer = false)
    {
        FaultKind kind = isAtAnswer ? FaultKind.PauseAtAnswer : FaultKind.Pause;
        if (replica is not null)
            kind = FaultKind.PauseReplica;
        else if (transport is null)
            kind = FaultKind.PauseEnsemble;
        Journal.Draw(process, kind, time, waits: isAtAnswer);
        process.Pause(time);
    }

    private void JumpWallClock()
    {
        TimeSpan by = DrawTime(_clockJumps, faults.MaxClockJump);
        process.JumpWallClock(_clockJumps.Chance(0.5) ? by : -by);
    }

    // A partition that extends another could outlast MaxPartition.
    private void Partition(FaultTransport transport, TimeSpan time)
    {
        if (transport.IsCut)
            return;
        FaultKind kind = random.Next(3) switch
        {
            0 => FaultKind.Partition,
            1 => FaultKind.PartitionAnswers,
            _ => FaultKind.PartitionRequests,
        };
        Partition(transport, kind, time);
    }

    private void OutlastSession(FaultTransport transport)
    {
        const double Longer = 1.5;
        Partition(transport, FaultKind.Partition, transport.SessionTimeout * Longer);
    }

    private void Partition(FaultTransport transport, FaultKind kind, TimeSpan time)
    {
        Journal.Draw(process, kind, time);
        transport.Partition(kind, time, Clock);
    }

    private void Partition(SimulatedReplica replica)
    {
        if (replica.Cuts.Any())
            return;
        TimeSpan time = DrawTime(faults.MaxPartition);
        Journal.Draw(process, FaultKind.PartitionReplica, time);
        replica.CutOffAtRandom(time);
    }

    // If that ends the replica, it starts again as after a crash, and lacks nothing.
    private void Deprive(SimulatedDisk disk)
    {
        SnapshotShortage shortage = Shortages[random.Next(Shortages.Length)];
        TimeSpan time = random.NextTime(TimeSpan.Zero, Minute);
        process.Log($"lacks {shortage} for {(long)time.TotalMilliseconds} ms");
        disk.Lack(shortage, isLacking: true);
        new DelayedWork(Clock, () => disk.Lack(shortage, isLacking: false)).Start(time);
    }

    // One half outlasts the session, if faults may be that long.
    private TimeSpan DrawLongTime(FaultTransport transport, TimeSpan most)
    {
        TimeSpan session = transport.SessionTimeout;
        TimeSpan time = random.Chance(0.5) ? DrawTime(most) : random.NextTime(session, 2 * session);
        return time < most.Finite() ? time : most.Finite();
    }

    private TimeSpan DrawTime(TimeSpan most) => DrawTime(random, most);

    // Evenly distributed over the orders of magnitude. Most faults are short, and some outlast a session.
    private static TimeSpan DrawTime(SeededRandom random, TimeSpan most) => TimeSpan.FromMilliseconds(
        Math.Round(most.Finite().TotalMilliseconds * Math.Pow(10, -3 * random.NextDouble())));
}
