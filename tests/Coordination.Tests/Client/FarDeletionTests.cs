using Coordination.Work;
using static Coordination.Tests.Client.Scripted.FarClient;

namespace Coordination.Tests.Client;

/// <summary>A far client deletes a subtree.</summary>
public sealed class FarDeletionTests
{
    [Theory, InlineData("", 20), InlineData("/leaf", 330)]
    public Task A_thousand_children_need_few_round_trips(string below, int most) => RunAsync(async (near, far) =>
    {
        for (int i = 0; i < 1_000; i++)
            await near.EnsurePathAsync($"/line/{i}{below}");

        Task deleting = far.DeleteRecursiveAsync("/line").AsTask();
        await near.TimeProvider.DelayAsync(most * 2.5 * Step);

        Assert.True(deleting.IsCompletedSuccessfully);
        Assert.Null(await near.ExistsAsync("/line"));
    });

    [Theory, InlineData(7, null), InlineData(1, ErrorCode.NotEmpty)]
    public Task It_ends_beside_a_writer(int stepsPerCreate, ErrorCode? refusal) => RunAsync(async (near, far) =>
    {
        for (int i = 1; i < 200; i++)
            await near.CreateAsync($"/line/{i}");

        Task deleting = far.DeleteRecursiveAsync("/line").AsTask();
        for (int i = 200; i < 4_000 && !deleting.IsCompleted; i++)
        {
            if (await near.ExistsAsync("/line") is not null)
                await near.CreateAsync($"/line/{i}");
            await near.TimeProvider.DelayAsync(stepsPerCreate * Step);
        }

        Assert.True(deleting.IsCompleted);
        Assert.Equal(refusal, ((RequestRejectedException?)deleting.Exception?.InnerException)?.Code);
    });
}
