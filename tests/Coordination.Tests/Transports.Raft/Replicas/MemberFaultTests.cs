using Coordination.Testing;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Members are replaced, come and go while replicas die and links are cut.</summary>
public sealed class MemberFaultTests
{
    private const int Writers = 3;
    private const int Changes = 4;

    [Theory]
    [InlineData(0)]
    [InlineData(0.2)]
    public Task What_was_answered_survives_every_change_of_members_and_was_done_once(double strays) =>
        Simulation.SweepAsync(TestScale.Cases(5, quick: 2), async simulation =>
    {
        var world = new MemberWorld(simulation) { Network = { BreakChance = 0.001, StrayChance = strays } };
        for (byte id = 1; id <= 3; id++)
            world.Start(id, 1, 2, 3);
        int[] written = new int[Writers];
        bool isOver = false;
        Task[] writers = [.. Enumerable.Range(0, Writers).Select(WriteAsync)];

        for (int change = 0; change < Changes; change++)
        {
            await world.PassAsync(simulation.Random.Next(2_000));
            Task trouble = TroubleAsync(world, simulation.Random);
            if (simulation.Random.Chance(0.5))
                await VisitAsync(world);
            else
                await ReplaceAsync(world, simulation.Random);
            await trouble;
        }

        isOver = true;
        await Task.WhenAll(writers);
        await world.PassAsync(3_000);
        Assert.Equal([1, 2, 3], world.VotersOf(1));
        Assert.Single(world.Replicas.Values.Select(replica => replica.Ensemble.Digest).Distinct());
        await world.StopAllAsync();

        async Task WriteAsync(int writer)
        {
            await using CoordinationClient client = await world.ConnectAsync($"{writer}", 1, 2, 3);
            ZPath path = $"/{writer}";
            await client.CreateAsync(path, BitConverter.GetBytes(0));
            while (!isOver)
            {
                Stat stat = await client.SetAsync(path, BitConverter.GetBytes(++written[writer]));
                Assert.Equal(written[writer], stat.Version);
                await world.PassAsync(simulation.Random.Next(100));
            }

            ZNode last = await client.GetAsync(path);
            Assert.Equal((written[writer], written[writer]), (last.Stat.Version, BitConverter.ToInt32(last.Data.Span)));
        }
    });

    // Another one comes, and leaves, at the same time as an observer does.
    private static async Task VisitAsync(MemberWorld world)
    {
        world.Start(4, 1, 2, 3, 4);
        world.Start(5, 1, 2, 3, 5);
        await Task.WhenAll(world.AddAsync(4), world.AddAsync(5));
        await Task.WhenAll(world.RemoveAsync(4), world.RemoveAsync(5));
        await world.StopAsync(4, isLost: true);
        await world.StopAsync(5, isLost: true);
    }

    // The directory is lost, or the replica was removed and lives on for a while.
    private static async Task ReplaceAsync(MemberWorld world, SeededRandom random)
    {
        const byte Id = 3;
        if (random.Chance(0.5))
            await world.StopAsync(Id, isLost: true);
        await world.RemoveAsync(Id);
        if (world.Replicas.ContainsKey(Id))
            await world.StopAsync(Id, isLost: true);
        world.Start(Id, 1, 2, 3);
        await world.AddAsync(Id);
    }

    // One of the two that stay dies, or is cut off, and is back soon.
    private static async Task TroubleAsync(MemberWorld world, SeededRandom random)
    {
        byte id = (byte)random.Next(1, 3);
        await world.PassAsync(random.Next(500));
        if (random.Chance(0.5))
        {
            await world.StopAsync(id);
            await world.PassAsync(random.Next(3_000));
            world.Start(id, 1, 2, 3);
            return;
        }

        for (byte other = 1; other <= 5; other++)
            world.Network.Cut(id, other);
        await world.PassAsync(random.Next(3_000));
        world.Network.Heal();
    }
}
