using Coordination.Testing;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// A replica whose process or machine ends at any operation of the disk, or whose disk fails, is full or read-only:
/// what was answered is there when the next one opens it, and was done once.
/// </summary>
public sealed class CrashTests
{
    private const int Writers = 3;
    private const int Crashes = 6;

    [Fact]
    public Task What_was_answered_survives_every_end_and_was_done_once() =>
        Simulation.SweepAsync(TestScale.Cases(20, quick: 6), async simulation =>
    {
        int[] written = new int[Writers];
        bool isOver = false;
        await using var replica = new CrashingReplica(simulation, new ReplicaUnderTest(simulation));
        Task[] writers = [.. Enumerable.Range(0, Writers).Select(WriteAsync)];

        for (int crash = 0; crash < Crashes; crash++)
        {
            await replica.CrashAsync(mostSteps: 60);
            replica.Restart();
        }

        isOver = true;
        await Task.WhenAll(writers);

        async Task WriteAsync(int writer)
        {
            await using CoordinationClient client = await replica.ConnectAsync($"client {writer}");
            ZPath path = $"/{writer}";
            await client.CreateAsync(path, BitConverter.GetBytes(0));
            while (!isOver)
            {
                Stat stat = await client.SetAsync(path, BitConverter.GetBytes(++written[writer]));
                Assert.Equal(written[writer], stat.Version);
            }

            ZNode last = await client.GetAsync(path);
            Assert.Equal((written[writer], written[writer]), (last.Stat.Version, BitConverter.ToInt32(last.Data.Span)));
        }
    });

    [Fact]
    public Task A_tree_with_bases_survives_every_end_and_the_loss_of_any_one_file() =>
        Simulation.SweepAsync(TestScale.Cases(10, quick: 2), BaseHistory.LiveAsync);
}
