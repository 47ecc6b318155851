using Coordination.Recipes.Containers.Running;
using Coordination.Tests.Client.Scripted;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Containers.Running;

/// <summary>
/// A far scheduler was replaced, and does not know it yet. Between its read and its write, the successor takes the
/// request back and makes it again. The new znode has the same version as the old one.
/// </summary>
public sealed class ReplacedSchedulerTests
{
    private const int OldToken = 6;
    private const int NewToken = 7;

    /// <summary>More steps than the call of the far scheduler takes.</summary>
    private const int MostSteps = 15;

    [Fact]
    public Task It_cannot_take_back_the_request_of_its_successor() =>
        RaceAsync(static runs => runs.RemoveClaimedAsync(RunnerWorld.Host, "web-1", OldToken).AsTask());

    [Fact]
    public Task It_cannot_replace_the_request_of_its_successor() =>
        RaceAsync(static runs => runs.RequestAsync(RunnerWorld.Host, RequestOf(OldToken, "web:2")).AsTask());

    [Fact]
    public Task Requests_for_other_containers_only_delay_a_change() => FarClient.RunAsync(async (near, far) =>
    {
        ContainerRuns runs = near.ContainerRuns();
        await runs.RequestAsync(RunnerWorld.Host, RequestOf(OldToken));

        Task<Zxid> change = far.ContainerRuns().RequestAsync(RunnerWorld.Host, RequestOf(NewToken)).AsTask();
        for (int step = 0; step < MostSteps; step++)
        {
            await runs.RequestAsync(RunnerWorld.Host, RequestOf(OldToken) with { Name = $"db-{step}" });
            await near.TimeProvider.DelayAsync(FarClient.Step);
        }

        Zxid revision = await change;

        ContainerRun? run = (await runs.GetAsync()).Find(RunnerWorld.Host, "web-1");
        Assert.Equal((revision, NewToken), (run?.Revision, run?.Request?.Claim?.FencingToken));
    });

    private static ContainerRequest RequestOf(long fencingToken, string image = "web:1") =>
        RunnerWorld.Request(image: image) with
        {
            Claim = new ContainerClaim { Id = $"slice-{fencingToken}", FencingToken = fencingToken },
        };

    private static async Task RaceAsync(Func<ContainerRuns, Task> lateCall)
    {
        for (int stepCount = 1; stepCount <= MostSteps; stepCount++)
            await RaceAsync(lateCall, stepCount * FarClient.Step);
    }

    private static Task RaceAsync(Func<ContainerRuns, Task> lateCall, TimeSpan lead) => FarClient.RunAsync(
        async (near, far) =>
        {
            ContainerRuns runs = near.ContainerRuns();
            await runs.RequestAsync(RunnerWorld.Host, RequestOf(OldToken));

            Task late = lateCall(far.ContainerRuns());
            await near.TimeProvider.DelayAsync(lead);
            await runs.RemoveClaimedAsync(RunnerWorld.Host, "web-1", NewToken);
            Zxid revision = await runs.RequestAsync(RunnerWorld.Host, RequestOf(NewToken));
            Exception? refusal = await Record.ExceptionAsync(() => late);

            ContainerRun? run = (await runs.GetAsync()).Find(RunnerWorld.Host, "web-1");
            Assert.Equal((revision, NewToken), (run?.Revision, run?.Request?.Claim?.FencingToken));
            Assert.True(refusal is null or InvalidOperationException, $"{refusal}");
        });
}
