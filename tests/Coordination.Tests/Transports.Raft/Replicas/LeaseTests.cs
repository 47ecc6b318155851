using Coordination.Testing;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// Contenders for one lock, each on a replica of its own, while links between the replicas are cut in one direction or
/// both, and replicas are stopped: there are never two holders, and in the end each gets the lock.
/// </summary>
public sealed class LeaseTests
{
    private const int Troubles = 8;
    private const int Replacements = 3;

    [Theory, InlineData(false), InlineData(true)]
    public Task A_lock_has_one_holder_whatever_is_cut_or_stopped(bool areEmbedded) =>
        Simulation.SweepAsync(TestScale.Cases(5, quick: 2), async simulation =>
    {
        var world = new LeaseWorld(simulation, areEmbedded);
        for (int i = 0; i < Troubles; i++)
        {
            await world.PassAsync(simulation.Random.Next(4_000));
            await world.TroubleAsync();
        }

        int[] before = [.. world.Grants];
        await world.PassAsync(20_000);
        await world.EndAsync();

        Assert.All(before.Zip(world.Grants), grants => Assert.True(grants.Second > grants.First));
    });

    /// <summary>A new member takes over the sessions of the one whose number it has.</summary>
    [Fact]
    public Task A_lock_has_one_holder_while_members_are_replaced() =>
        Simulation.SweepAsync(3 * TestScale.Factor, async simulation =>
    {
        var world = new LeaseWorld(simulation) { MostLooks = 200 };
        for (int i = 0; i < Replacements; i++)
        {
            await world.PassAsync(1_000 + simulation.Random.Next(2_000));
            Task trouble = simulation.Random.Chance(0.5) ? world.TroubleAsync() : Task.CompletedTask;
            await world.ReplaceAsync();
            await trouble;
        }

        int[] before = [.. world.Grants];
        await world.PassAsync(20_000);
        await world.EndAsync();

        Assert.All(before.Zip(world.Grants), grants => Assert.True(grants.Second > grants.First));
    }, firstSeed: 30); // It finds two holders if a number is given away at once.
}
