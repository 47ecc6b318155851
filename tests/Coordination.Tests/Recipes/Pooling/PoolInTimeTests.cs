using Coordination.Recipes.Pooling;
using Coordination.Testing;
using Coordination.Work;
using static Coordination.Tests.Client.ServedEnsemble;

namespace Coordination.Tests.Recipes.Pooling;

/// <summary>What a pool does while a session is lost, and while it hears of a change.</summary>
public sealed class PoolInTimeTests
{
    private static readonly ZPath Path = "/pool";
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public Task A_claim_that_waits_goes_on_in_the_next_session() => SweepAsync(async (simulation, process, pool) =>
    {
        Task<Slice> waiting = pool.ClaimAsync(BuiltPool.Request("a", 1)).AsTask();
        await process.TimeProvider.DelayAsync(Second);
        simulation.ExpireSession(process.Client);
        await process.TimeProvider.DelayAsync(Second);

        await pool.OfferAsync(Host(1));

        Assert.True((await waiting).IsHeld);
    });

    [Fact]
    public Task A_host_whose_session_ends_while_it_gets_smaller_comes_back() =>
        SweepAsync(async (simulation, process, pool) =>
        {
            PoolHost host = await pool.OfferAsync(Host(4));

            Task updated = host.UpdateAsync(Host(3)).AsTask();
            await process.TimeProvider.DelayAsync(simulation.Random.NextTime(TimeSpan.Zero, Second / 20));
            simulation.ExpireSession(process.Client);
            await updated;

            Assert.NotNull((await pool.TryClaimAsync(BuiltPool.Request("a", 3))).Slice);
        });

    [Fact]
    public Task Room_that_was_given_back_is_there_for_the_next_claim() => SweepAsync(async (_, _, pool) =>
    {
        await pool.OfferAsync(Host(4));
        for (int i = 0; i < 10; i++)
        {
            Slice slice = Assert.IsType<Slice>((await pool.TryClaimAsync(BuiltPool.Request("a", 4))).Slice);
            await slice.DisposeAsync();
        }
    });

    private static Task SweepAsync(Func<Simulation, SimulatedProcess, ResourcePool, Task> body) =>
        Simulation.SweepAsync(20, Served(async simulation =>
        {
            simulation.Spawn("a", async process =>
            {
                ResourcePool pool = process.Client.ResourcePool(Path);
                await pool.SetTenantAsync(new PoolTenant { Name = "a" });
                await body(simulation, process, pool);
            });
            await simulation.RunUntilQuietAsync();
        }));

    private static HostOffer Host(long cpu) => new() { Name = "h", Capacity = BuiltPool.Cpu(cpu) };
}
