using Coordination.Requests;
using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Transports;
using EnsembleEvents = Coordination.Ensemble.EventIds;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The disk of one follower takes seconds for a sync, while the others commit 200 writes a second.</summary>
public sealed class SlowFollowerDiskTests
{
    [Fact]
    public Task Its_clients_stay_connected() => Simulation.RunAsync(1, async simulation =>
    {
        (CloseReason? closed, int warnings) = await WriteBesideAsync(simulation, dataBytes: 100);

        Assert.Equal((null, 0), (closed, warnings));
    });

    /// <summary>The leader sends it at most 4 MiB that its disk has not taken.</summary>
    [Fact]
    public Task If_it_falls_behind_it_says_that_it_has_disconnected_them() => Simulation.RunAsync(1, async simulation =>
    {
        (CloseReason? closed, int warnings) = await WriteBesideAsync(simulation, dataBytes: 20_000);

        Assert.Equal((CloseReason.Disconnected, 1), (closed, warnings));
    });

    private static async Task<(CloseReason? Closed, int Warnings)> WriteBesideAsync(
        Simulation simulation, int dataBytes)
    {
        var world = new MemberWorld(simulation) { SegmentBytes = 1 << 20 };
        byte slow = 0;
        foreach (byte id in new byte[] { 1, 2, 3 })
        {
            world.WritesOn = new DiskQueue(simulation.TimeProvider, () => TimeSpan.FromSeconds(id == slow ? 3 : 0));
            world.Start(id, 1, 2, 3);
        }

        await world.PassAsync(5_000);
        byte follower = (byte)((world.Leader % 3) + 1);
        await using BareConnection reader = await world.ConnectBareAsync(follower);
        await using BareConnection writer = await world.ConnectBareAsync(world.Leader);

        slow = follower;
        for (int i = 0; i < 800; i++)
        {
            await writer.SendAsync(new SetDataRequest("/", new byte[dataBytes], -1));
            await world.PassAsync(5);
        }

        slow = 0;
        await world.PassAsync(5_000);
        CloseReason? closed = reader.Closed;
        await world.StopAllAsync();
        return (closed, world.LogOf(follower).Lines.Count(line => line.Id == EnsembleEvents.Suspended));
    }
}
