using Coordination.Work;

namespace Coordination.Testing;

/// <summary>Plays the faults of a schedule. Every item runs in a process of its own, which has no faults.</summary>
internal sealed class SchedulePlayer(Simulation simulation)
{
    public void Start(FaultSchedule schedule)
    {
        foreach (ScheduledFault fault in schedule.Faults)
        {
            ScheduledFault finite = fault with { Time = fault.Time.Finite() };
            new DelayedWork(simulation.FaultClock, () => Play(finite)).Start(fault.At);
        }
    }

    private void Play(ScheduledFault fault)
    {
        if (simulation.AreFaultsStopped)
            return;
        if (fault.Kind == FaultKind.PauseEnsemble)
        {
            simulation.Ensemble?.Process.Pause(fault.Time);
            return;
        }

        if (fault.Kind is >= FaultKind.PauseReplica and <= FaultKind.RestartReplica)
        {
            simulation.Ensemble?.Suffer(fault);
            return;
        }

        SimulatedProcess[] clients = simulation.Processes.Clients;
        SimulatedProcess? process = clients.Length == 0 ? null : clients[fault.Process % clients.Length];
        if (process is { HasEnded: false, IsCrashed: false })
            Play(fault, process);
    }

    private void Play(ScheduledFault fault, SimulatedProcess process)
    {
        switch (fault.Kind)
        {
            case FaultKind.Pause:
                process.Pause(fault.Time);
                break;
            case FaultKind.Partition or FaultKind.PartitionRequests or FaultKind.PartitionAnswers:
                process.Transport.Partition(fault.Kind, fault.Time, simulation.FaultClock);
                break;
            case FaultKind.Disconnect:
                process.Transport.Disconnect();
                break;
            case FaultKind.EndSession:
                process.Transport.ExpireSession();
                break;
            case FaultKind.Crash:
                process.Crash();
                break;
            case >= FaultKind.PauseAtAnswer and <= FaultKind.Throttle:
                process.Transport.Dice.Plan(fault.Kind, fault.Time);
                break;
            default:
                throw new InvalidOperationException($"Unknown fault kind: {fault.Kind}.");
        }
    }
}
