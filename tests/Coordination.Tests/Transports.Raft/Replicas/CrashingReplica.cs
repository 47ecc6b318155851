using Coordination.Testing;
using Coordination.Transports;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica that ends at drawn operations of its disk. Its clients go on at the next start.</summary>
internal sealed class CrashingReplica(Coordination.Testing.Simulation simulation, ReplicaUnderTest machine)
    : ITransport, IAsyncDisposable
{
    private static readonly DiskFault[] Faults =
        [DiskFault.Stop, DiskFault.Error, DiskFault.Full, DiskFault.ReadOnly];

    private RunningReplica _replica = machine.Start();

    public ValueTask<CoordinationClient> ConnectAsync(string name) => CoordinationClient.ConnectAsync(
        this,
        new CoordinationClientOptions
        {
            TimeProvider = simulation.TimeProvider,
            Random = simulation.Random.Fork(name),
            MostBrokenConnections = null, // One call meets more ends here than in a year outside.
        });

    /// <summary>Lets one of the next operations of the disk fail. Then ends the process or the machine.</summary>
    public async Task CrashAsync(int mostSteps)
    {
        DiskFault fault = Faults[simulation.Random.Next(Faults.Length)];
        machine.Disk.Plan = (machine.Disk.Steps + simulation.Random.Next(1, mostSteps), fault);
        while (!_replica.Failed.IsCancellationRequested)
            await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(1));
        await _replica.DisposeAsync();
        if (simulation.Random.Chance(0.5))
            machine.Disk.CutPower();
        else
            machine.Disk.Kill();
    }

    public void Restart() => _replica = machine.Start();

    public ITransportConnection Open(IConnectionSink sink) => new ReplicaTransport(_replica.Ensemble).Open(sink);

    public ValueTask DisposeAsync() => _replica.DisposeAsync();
}
