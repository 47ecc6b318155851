using Coordination.Recipes.Membership;
using Coordination.Recipes.Pooling;
using Coordination.Testing;
using Coordination.Tests.Recipes.Pooling;
using Coordination.Work;
using static Coordination.Tests.Client.Scripted.FarClient;

namespace Coordination.Tests.Recipes;

/// <summary>Other calls of a holder change the version that guards its transactions. The lease is still held.</summary>
public sealed class OverlappingGuardTests
{
    private const int Writers = 4;
    private const int Writes = 200;

    [Fact]
    public Task A_kept_slice_guards_several_writers() => RunAsync(static async (_, holder) =>
    {
        await using ResourcePool pool = holder.ResourcePool("/pool");
        await pool.SetTenantAsync(new PoolTenant { Name = "a" });
        await using PoolHost host = await pool.OfferAsync(new HostOffer { Name = "h", Capacity = BuiltPool.Cpu(1) });
        await using Slice slice = await pool.ClaimAsync(
            new SliceRequest { Tenant = "a", Resources = BuiltPool.Cpu(1), KeepFor = TimeSpan.FromSeconds(10) });

        await WriteAsync(holder, slice);
    });

    [Fact]
    public Task A_member_updates_its_payload_meanwhile() => RunAsync(static (_, holder) => UpdateAsync(holder));

    [Fact]
    public Task A_simulated_process_does_the_same() => Simulation.RunAsync(1, static async simulation =>
    {
        simulation.InMemory();
        simulation.Spawn("holder", static async process =>
        {
            process.Transport.Faults = new Faults { MinLatency = Step, MaxLatency = Step };
            await process.Client.CreateAsync("/line");
            await UpdateAsync(process.Client);
        });

        await simulation.RunUntilQuietAsync();

        simulation.Check.Linearizable(Models.Register);
        simulation.Check.ZooKeeperOrder();
    });

    private static async Task UpdateAsync(ICoordinationClient holder)
    {
        await using GroupMembership member = await holder.Group("/group").JoinAsync("a");

        Task writing = WriteAsync(holder, Assert.IsType<ILease>(member.Lease, exactMatch: false));
        for (int update = 0; !writing.IsCompleted; update++)
        {
            await member.UpdateAsync(BitConverter.GetBytes(update));
            await holder.TimeProvider.DelayAsync(10 * Step);
        }

        await writing;
    }

    private static async Task WriteAsync(ICoordinationClient holder, ILease lease)
    {
        await Task.WhenAll(Enumerable.Range(0, Writers).Select(async writer =>
        {
            await holder.TimeProvider.DelayAsync(writer * Step);
            for (int i = 0; i < Writes; i++)
                await holder.Transaction().Guarded(lease).Set("/line", default).CommitAsync();
        }));

        Assert.Equal(Writers * Writes, (await holder.GetAsync("/line")).Stat.Version);
    }
}
