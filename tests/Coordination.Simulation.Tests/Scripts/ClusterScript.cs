using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Scripts;

/// <summary>A whole run of a cluster as data: its size, the calls of its clients, and its faults.</summary>
internal sealed record ClusterScript(int Replicas, IReadOnlyList<ScriptedCall> Calls, FaultSchedule Faults)
{
    public const int Clients = 3;
    public const int Znodes = 3;
    public const int LengthMs = 10_000;

    /// <summary>Runs the script, and checks that its history is linearizable and has ZooKeeper's order.</summary>
    /// <param name="simulation">The simulation.</param>
    /// <param name="patience">The longest time that a call may take; null for any.</param>
    public async Task RunAsync(Testing.Simulation simulation, TimeSpan? patience = null)
    {
        SimulatedEnsemble cluster = simulation.Cluster(Replicas);
        while (!cluster.IsServing)
            await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(50));
        TimeSpan began = simulation.Elapsed;
        Task[] clients =
        [
            .. Enumerable.Range(0, Clients).Select(client => simulation
                .Spawn($"client{client}", process => CallAsync(process, client, began, patience)).Ended),
        ];
        simulation.Play(Faults);
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(2 * LengthMs));
        simulation.StopFaults();
        await Task.WhenAll(clients);

        simulation.Check.Linearizable(Models.Register);
        simulation.Check.ZooKeeperOrder();
    }

    /// <summary>The script as a C# expression, ready to be checked in as a test.</summary>
    public override string ToString() =>
        $"new {nameof(ClusterScript)}({Replicas}, [{string.Join(", ", Calls)}], {Faults})";

    private static async Task MakeAsync(ICoordinationClient client, ScriptedCall call, int number)
    {
        ZPath path = ZPath.Root / $"z{call.Znode}";
        byte[] data = BitConverter.GetBytes(number);
        try
        {
            await (call.Kind switch
            {
                CallKind.Create => client.CreateAsync(path, data).AsTask(),
                CallKind.Set => client.SetAsync(path, data).AsTask(),
                CallKind.Delete => client.DeleteAsync(path).AsTask(),
                _ => client.GetAsync(path, new ReadOptions { Consistency = ReadConsistency.Linearizable }).AsTask(),
            });
        }
        catch (CoordinationException)
        {
            // The checks judge the outcome, by what was recorded.
        }
    }

    private async Task CallAsync(SimulatedProcess process, int client, TimeSpan began, TimeSpan? patience)
    {
        Testing.Simulation simulation = process.Simulation;
        foreach ((int number, ScriptedCall call) in Calls.Index().Where(one => one.Item.Client == client))
        {
            if (began + TimeSpan.FromMilliseconds(call.AtMs) - simulation.Elapsed is { Ticks: > 0 } wait)
                await process.TimeProvider.DelayAsync(wait);
            TimeSpan called = simulation.Elapsed;
            await MakeAsync(process.Client, call, number);
            if (simulation.Elapsed - called > patience)
                throw new InvalidOperationException($"A call took more than {patience}.");
        }
    }
}
