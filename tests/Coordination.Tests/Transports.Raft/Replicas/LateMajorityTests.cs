using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Backups;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class LateMajorityTests
{
    [Fact]
    public Task A_client_connects_soon_after_its_own_replica_serves() => Simulation.SweepAsync(10, async simulation =>
    {
        var world = new MemberWorld(simulation);
        Task<CoordinationClient> connecting = BackupWorld.ConnectAsync(simulation, world.Start(1, 1, 2, 3));
        await world.PassAsync(20_000);
        world.Start(2, 1, 2, 3);
        world.Start(3, 1, 2, 3);
        while (!world.Replicas[1].IsServing)
            await world.PassAsync(10);

        await world.PassAsync(500);

        Assert.True(connecting.IsCompleted);
        await (await connecting).DisposeAsync();
        await world.StopAllAsync();
    });
}
