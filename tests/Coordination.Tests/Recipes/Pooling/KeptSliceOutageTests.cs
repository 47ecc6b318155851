using Coordination.Recipes.Pooling;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Pooling;

public sealed class KeptSliceOutageTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData(0, 15, true)]
    [InlineData(100, 15, true)]
    [InlineData(100, 70, false)]
    public Task An_outage_does_not_use_up_the_time_to_take_a_slice_over(
        int outageSeconds, int laterSeconds, bool isThere) => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory(Faults.None);
        await simulation.Spawn("a", async process =>
        {
            await using ResourcePool pool = process.Client.ResourcePool("/pool");
            await pool.SetTenantAsync(new PoolTenant { Name = "a" });
            await pool.OfferAsync(new HostOffer { Name = "h", Capacity = BuiltPool.Cpu(4) });
            ResourcePool ended = process.Client.ResourcePool("/pool");
            Slice kept = await ended.ClaimAsync(
                new SliceRequest { Tenant = "a", Resources = BuiltPool.Cpu(4), KeepFor = 60 * Second });
            await ended.DisposeAsync();
            _ = pool.ClaimAsync(BuiltPool.Request("a", 4)).AsTask(); // Only processes that claim end slices.
            await process.TimeProvider.DelayAsync(5 * Second);

            simulation.Ensemble!.Process.Pause(outageSeconds * Second); // Not null: it was started.
            await process.TimeProvider.DelayAsync((outageSeconds + laterSeconds) * Second);

            Assert.Equal(isThere, await pool.TakeOverAsync(kept.Id) is not null);
        }).Ended;
    });
}
