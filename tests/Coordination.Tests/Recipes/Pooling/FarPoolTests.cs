using Coordination.Recipes.Pooling;
using Coordination.Tests.Client.Scripted;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Pooling;

/// <summary>A near process claims and releases slices all the time, faster than a far one can read them.</summary>
public sealed class FarPoolTests
{
    private static readonly SliceRequest Request = BuiltPool.Request("a", 1);

    [Fact]
    public Task The_pool_is_viewed_and_a_host_is_drained() => RunAsync(static async (near, far, churnAsync) =>
    {
        Slice lasting = await near.ClaimAsync(Request);
        Task<PoolView> viewing = far.GetViewAsync().AsTask();
        Task draining = far.DrainAsync("idle").AsTask();

        await churnAsync(800);

        Assert.True(viewing.IsCompleted && draining.IsCompletedSuccessfully);
        PoolView view = await viewing;
        Assert.True(view.IsMixed);
        Assert.Equal(lasting.Id, Assert.Single(view.Slices).Id);
    });

    [Fact]
    public Task The_far_process_gets_slices_also_as_the_allocator() => RunAsync(static async (_, far, churnAsync) =>
    {
        for (int claim = 0; claim < 2; claim++)
        {
            Task claiming = far.ClaimAsync(Request).AsTask();

            await churnAsync(500);

            Assert.True(claiming.IsCompletedSuccessfully, $"Claim {claim} waits.");
        }
    });

    [Fact]
    public Task The_far_allocator_lets_its_own_slice_grow() => RunAsync(static async (_, far, churnAsync) =>
    {
        Task<Slice> claiming = far.ClaimAsync(Request).AsTask();
        await churnAsync(500);
        Task<ClaimRefusal> growing = (await claiming).ResizeAsync(BuiltPool.Cpu(2)).AsTask();

        await churnAsync(500);

        Assert.True(growing.IsCompleted);
        Assert.Equal(ClaimRefusal.None, await growing);
    });

    [Fact]
    public Task A_far_claim_that_does_not_wait_gets_free_room() => RunAsync(static async (_, far, churnAsync) =>
    {
        Task<ClaimResult> claiming = far.TryClaimAsync(Request).AsTask();

        TimeSpan madeWay = await churnAsync(500);

        Assert.InRange(madeWay.TotalSeconds, 0, 1);
        Assert.True(claiming.IsCompleted);
        Assert.Equal(ClaimRefusal.None, (await claiming).Refusal);
    });

    // The test gets the near pool, the far one, and a function that replaces a slice for a number of steps. That
    // returns how long the near pool has waited.
    private static Task RunAsync(Func<ResourcePool, ResourcePool, Func<int, Task<TimeSpan>>, Task> test) =>
        FarClient.RunAsync(async (nearClient, farClient) =>
    {
        await using ResourcePool near = nearClient.ResourcePool("/pool");
        await using ResourcePool far = farClient.ResourcePool("/pool");
        await near.SetTenantAsync(new PoolTenant { Name = "a" });
        await using PoolHost host = await near.OfferAsync(new HostOffer { Name = "h", Capacity = BuiltPool.Cpu(9) });
        Slice brief = await near.ClaimAsync(Request);

        await test(near, far, async steps =>
        {
            long begin = nearClient.TimeProvider.GetTimestamp();
            for (int i = 0; i < steps; i++)
            {
                Slice next = await near.ClaimAsync(Request);
                await brief.DisposeAsync();
                brief = next;
                await nearClient.TimeProvider.DelayAsync(FarClient.Step);
            }

            return nearClient.TimeProvider.GetElapsedTime(begin) - (steps * FarClient.Step);
        });
    });
}
