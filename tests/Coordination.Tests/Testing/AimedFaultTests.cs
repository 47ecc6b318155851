using Coordination.Requests;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Work;

namespace Coordination.Tests.Testing;

/// <summary>A fault strikes what it is aimed at, and lasts as long as it is said to.</summary>
public sealed class AimedFaultTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Theory]
    [InlineData(FaultKind.CrashReplica, 1_000)]
    [InlineData(FaultKind.CutReplicaPower, 1_000)]
    [InlineData(FaultKind.RestartReplica, 1_000)]
    [InlineData(FaultKind.RestartReplica, 0)]
    public Task A_replica_that_a_schedule_keeps_down_starts_once_when_the_faults_end(FaultKind kind, int afterMs) =>
        Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble cluster = simulation.Cluster(replicas: 1);
        await simulation.Spawn("a", static process => process.Client.CreateAsync("/a").AsTask()).Ended;
        simulation.Play(new FaultSchedule([new(TimeSpan.Zero, kind, 0, 60 * Second)]));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(afterMs) + TimeSpan.FromTicks(100));

        await simulation.RunUntilRecoveredAsync(
            5 * Second, () => cluster.Process.Name == "replica1/2" && cluster.IsServing);

        await simulation.TimeProvider.DelayAsync(90 * Second);
        Assert.Equal("replica1/2", cluster.Process.Name);
    });

    [Fact]
    public Task A_name_that_is_used_again_moves_no_process_in_a_schedule() => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory();
        SimulatedProcess first = simulation.Spawn("a", IdleAsync);
        SimulatedProcess second = simulation.Spawn("b", IdleAsync);
        first.Crash();
        SimulatedProcess third = simulation.Spawn("a", IdleAsync);

        simulation.Play(new FaultSchedule([new(Second, FaultKind.Crash, 1, TimeSpan.Zero)]));
        await simulation.TimeProvider.DelayAsync(2 * Second);

        Assert.Equal((true, false), (second.IsCrashed, third.IsCrashed));
        third.Crash();
    });

    [Fact]
    public Task A_process_that_crashes_itself_sends_no_request() => Simulation.RunAsync(1, async simulation =>
    {
        int requests = 0;
        simulation.Spawn("server", static _ => Task.CompletedTask).AnswerHttp("stock", _ =>
        {
            requests++;
            return new HttpResponseMessage();
        });

        simulation.Spawn("client", static async process =>
        {
            using HttpClient http = process.CreateHttpClient();
            process.Crash();
            await http.GetStringAsync(new Uri("http://stock/"));
        });
        await simulation.TimeProvider.DelayAsync(Second);

        Assert.Equal(0, requests);
    });

    [Fact]
    public Task A_process_that_crashes_itself_opens_no_session() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedEnsemble ensemble = simulation.InMemory();

        simulation.Spawn("a", static async process =>
        {
            process.Crash();
            await using ICoordinationClient second = await process.ConnectAsync();
        });
        await simulation.TimeProvider.DelayAsync(Second);

        Assert.Equal(1, ensemble.SessionCount);
    });

    [Fact]
    public Task A_last_step_holds_for_a_connection_that_is_open() => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory();
        await simulation.Spawn("a", static async process =>
        {
            await using var connection = new BareConnection(process.TimeProvider);
            await connection.ConnectAsync(process.Transport, default, 10 * Second, Zxid.None);

            process.Transport.Faults = new Faults { DisconnectAtStep = 1 };
            ErrorCode code = (await connection.SendAsync(new ExistsRequest(ZPath.Root))).Code;
            process.Transport.Faults = Faults.None;

            Assert.Equal(ErrorCode.ConnectionLoss, code);
        }).Ended;
    });

    private static Task IdleAsync(SimulatedProcess process) => process.TimeProvider.DelayAsync(Hour).AsTask();
}
