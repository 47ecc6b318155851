using Coordination.Recipes.Placement;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Placement.Keeping;

public sealed class MapKeeperOutageTests
{
    private const int Gone = 5;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly PlacementOptions Options = new() { Grace = 60 * Second };

    [Fact]
    public Task A_device_that_returns_soon_after_an_outage_never_goes_out() =>
        RunAsync(async (simulation, process, member) =>
        {
            simulation.Ensemble!.Process.Pause(300 * Second); // Not null: it was started.
            await process.TimeProvider.DelayAsync(320 * Second);

            await member.RegisterAsync(new DeviceDescription { Id = Gone });
            await process.TimeProvider.DelayAsync(120 * Second);

            Assert.Equal(0, member.Current.Version);
        });

    [Fact]
    public Task A_device_that_stays_away_has_only_the_rest_of_its_grace_after_an_outage() =>
        RunAsync(async (_, process, member) =>
        {
            await process.TimeProvider.DelayAsync(30 * Second);
            await CutOffAsync(process, 300 * Second);

            await process.TimeProvider.DelayAsync(28 * Second);
            Assert.True(member.Current.Map.StatusOf(Gone).IsIn);
            await process.TimeProvider.DelayAsync(4 * Second);
            Assert.False(member.Current.Map.StatusOf(Gone).IsIn);
        });

    [Theory]
    [InlineData(2)]
    [InlineData(100)]
    public Task A_flapping_connection_does_not_keep_a_device_in(int cutSeconds) =>
        RunAsync(async (_, process, member) =>
        {
            for (int flap = 0; flap < 13; flap++)
            {
                await CutOffAsync(process, cutSeconds * Second);
                await process.TimeProvider.DelayAsync(5 * Second);
            }

            Assert.Equal([Gone], member.Current.Map.Statuses.Keys);
        });

    private static async Task CutOffAsync(SimulatedProcess process, TimeSpan time)
    {
        process.Transport.Partition();
        process.Transport.Disconnect();
        await process.TimeProvider.DelayAsync(time);
        process.Transport.Heal();
        await process.Client.WatchConnectionAsync().FirstAsync(change => change.State == ConnectionState.Connected);
    }

    private static Task RunAsync(Func<Simulation, SimulatedProcess, PlacementMember, Task> body) =>
        Simulation.RunAsync(1, async simulation =>
        {
            simulation.InMemory(Faults.None);
            await simulation.Spawn("member", async process =>
            {
                PlacementCluster cluster = process.Client.Placement("/p", Options);
                await cluster.CreateAsync(Racks.Map(groups: 16));
                await using PlacementMember member = await cluster.JoinAsync();
                List<DeviceRegistration> devices = [];
                foreach (int device in member.Current.Map.Devices)
                    devices.Add(await member.RegisterAsync(new DeviceDescription { Id = device }));
                await devices[Gone].DisposeAsync();
                await member.Follower.WaitForAsync(now => !now.IsUp(Gone));
                await body(simulation, process, member);
            }).Ended;
        });
}
