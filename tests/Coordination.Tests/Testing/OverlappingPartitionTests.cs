using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Testing;

/// <summary>A client is cut off as long as any of its partitions lasts.</summary>
public sealed class OverlappingPartitionTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public Task A_timed_partition_leaves_the_one_that_a_test_has_made() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedProcess client = Spawn(simulation);
        simulation.Partition(client, requests: false);
        simulation.Play(new FaultSchedule([new(Second, FaultKind.Partition, 0, Second)]));

        await simulation.TimeProvider.DelayAsync(3 * Second);

        Assert.False(client.Transport.LinkToFar.IsCut);
        Assert.True(client.Transport.LinkToNear.IsCut);
    });

    [Fact]
    public Task A_short_partition_does_not_end_a_long_one() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedProcess client = Spawn(simulation);
        simulation.Play(new FaultSchedule(
            [new(Second, FaultKind.Partition, 0, 5 * Second), new(2 * Second, FaultKind.Partition, 0, Second)]));

        await simulation.TimeProvider.DelayAsync(5 * Second);
        Assert.True(client.Transport.IsCut);

        await simulation.TimeProvider.DelayAsync(2 * Second);
        Assert.False(client.Transport.IsCut);
    });

    [Fact]
    public Task A_healed_partition_does_not_end_a_later_one() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedProcess client = Spawn(simulation);
        simulation.Play(new FaultSchedule([new(Second, FaultKind.Partition, 0, 2 * Second)]));
        await simulation.TimeProvider.DelayAsync(2 * Second);
        simulation.Heal(client);
        Assert.False(client.Transport.IsCut);

        simulation.Partition(client);
        await simulation.TimeProvider.DelayAsync(2 * Second);

        Assert.True(client.Transport.IsCut);
    });

    [Fact]
    public Task Drawn_partitions_do_not_add_up() => Simulation.RunAsync(1, async simulation =>
    {
        Spawn(simulation, new Faults { PartitionsPerMinute = 600, MaxPartition = Second });

        await simulation.TimeProvider.DelayAsync(50 * Second);

        Assert.NotEmpty(simulation.Journal.Struck);
        Assert.All(simulation.Journal.Struck, cut => Assert.False(cut.Until - cut.At > Second));
    });

    private static SimulatedProcess Spawn(Simulation simulation, Faults? faults = null)
    {
        simulation.InMemory(faults);
        return simulation.Spawn("a", async process => await process.TimeProvider.DelayAsync(60 * Second));
    }
}
