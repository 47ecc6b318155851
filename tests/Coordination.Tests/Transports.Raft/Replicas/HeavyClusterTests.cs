using Coordination.Testing;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// The tree is large for its links, so members need seconds to catch up. The next fault often comes before that.
/// </summary>
public sealed class HeavyClusterTests
{
    private const int Faults = 6;
    private const int ZnodeBytes = 100_000;
    private const int PatienceSeconds = 180;

    [Fact]
    public Task All_members_catch_up_beside_a_writer_and_have_every_answered_write() =>
        Simulation.SweepAsync(TestScale.Cases(2, quick: 1), async simulation =>
    {
        SeededRandom random = simulation.Random.Fork("mix");
        var world = new MemberWorld(simulation)
        {
            AutoJoin = true,

            // Each attempt of a large write may cause an election. So the client must give up, as it does by default.
            MostBrokenConnections = new CoordinationClientOptions().MostBrokenConnections,
        };
        await world.StartThreeAsync();
        await using CoordinationClient client = await world.ConnectAsync("writer", 1, 2, 3);
        for (int i = random.Next(3, 30); i >= 0; i--)
            await client.CreateAsync($"/z{i}", new byte[ZnodeBytes]);
        TimeSpan latency = random.NextTime(TimeSpan.Zero, 2 * world.Tick);
        world.Network.Latency = draw => draw.NextTime(latency / 2, latency);
        world.Network.BytesPerSecond = 200_000 << random.Next(4);
        world.WritesOn = new SlowReceipt(simulation.TimeProvider, random.NextTime(TimeSpan.Zero, 4 * world.Tick));
        var writer = new Writer(world, client, random.Fork("writer"));
        Task writing = writer.RunAsync();

        for (int fault = 0; fault < Faults; fault++)
        {
            await TroubleAsync(world, random);
            await world.PassAsync(random.Next(5_000));
        }

        int before = writer.Version + 1; // That one may be on its way.
        await RequireAsync(world, () => IsWhole(world) && (writer.Version > before || writing.IsCompleted));
        writer.IsOver = true;
        await writing;
        await RequireAsync(world, () => world.Replicas.Values.DistinctBy(one => one.Ensemble.Digest).Count() == 1);
        await world.StopAllAsync();
    });

    private static bool IsWhole(MemberWorld world) => world.Replicas.Values.All(replica =>
        replica is { Ensemble.Mode: "leader" or "follower", Members.Voters.Length: 3 });

    private static async Task TroubleAsync(MemberWorld world, SeededRandom random)
    {
        byte id = (byte)random.Next(1, 4);
        if (random.Chance(0.4))
            world.CutOff(id);
        else
            await world.StopAsync(id, isLost: IsWhole(world) && random.Chance(0.3));
        await world.PassAsync(random.Next(15_000));
        world.Network.Heal();
        if (!world.Replicas.ContainsKey(id))
            world.Start(id, 1, 2, 3);
    }

    private static async Task RequireAsync(MemberWorld world, Func<bool> holds)
    {
        for (int seconds = 0; seconds < PatienceSeconds && !holds(); seconds++)
            await world.PassAsync(1_000);
        IEnumerable<string> lines = world.Replicas.Keys.SelectMany(
            id => world.LogOf(id).Lines.TakeLast(15).Select(line => $"{id}: {line.Text}"));
        Assert.True(holds(), $"Links carry {world.Network.BytesPerSecond} B/s.\n{string.Join('\n', lines)}");
    }

    /// <summary>Sets one znode again and again. A few of the writes block a link for seconds.</summary>
    private sealed class Writer(MemberWorld world, CoordinationClient client, SeededRandom random)
    {
        private const int PauseMs = 50;

        public int Version { get; private set; }

        public bool IsOver { get; set; }

        public async Task RunAsync()
        {
            int unknown = 0;
            while (!IsOver)
            {
                int usualBytes = (int)world.Network.BytesPerSecond / 4 * PauseMs / 1_000;
                byte[] data = new byte[random.Next(random.Chance(0.01) ? 1_000_000 : usualBytes)];
                try
                {
                    Stat stat = await client.SetAsync("/z0", data);
                    Assert.InRange(stat.Version, Version + 1, Version + 1 + unknown);
                    unknown -= stat.Version - Version - 1;
                    Version = stat.Version;
                }
                catch (Exception error) when (error is OutcomeUnknownException or SessionExpiredException)
                {
                    unknown++;
                }
                catch (RequestRejectedException error) when (error.Code == ErrorCode.OperationTimeout)
                {
                    // It was never sent, as the cluster had no majority.
                }

                await world.PassAsync(PauseMs);
            }
        }
    }
}
