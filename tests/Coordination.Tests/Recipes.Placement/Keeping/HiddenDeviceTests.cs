using Coordination.Recipes.Placement;
using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Placement.Keeping;

/// <summary>A device has registered with an ACL that does not let the other members read its znodes.</summary>
public sealed class HiddenDeviceTests
{
    private const int Hidden = 3;
    private const int Gone = 5;

    [Theory, InlineData(true), InlineData(false)]
    public Task It_stays_in_with_a_warning_and_a_dead_device_still_goes_out(bool hidesRecord) =>
        Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory(Faults.None);
        await simulation.Spawn("member", async process =>
        {
            using var log = new RecordingLogger();
            PlacementCluster cluster = process.Client.Placement("/p", loggers: log);
            await cluster.CreateAsync(Racks.Map(groups: 16));
            await using PlacementMember member = await cluster.JoinAsync();
            foreach (int device in member.Current.Map.Devices.Except([Hidden, Gone]))
                await member.RegisterAsync(new DeviceDescription { Id = device });
            var paths = new PlacementPaths("/p");
            var hide = new CreateOptions { Acl = [new Acl(Permissions.Write, AuthId.Anyone)] };
            await process.Client.CreateAsync(paths.UpOf(Hidden), mode: CreateMode.Ephemeral, options: hide);
            await process.Client.CreateAsync(paths.DeviceOf(Hidden), options: hidesRecord ? hide : null);

            await process.TimeProvider.DelayAsync(TimeSpan.FromHours(1));

            Assert.Equal([Gone], member.Current.Map.Statuses.Keys);
            string warning = Assert.Single(log.Lines, static line => line.Id == 9202).Text;
            Assert.Matches($"^Device {Hidden}: .* right to read", warning);

            await process.TimeProvider.DelayAsync(TimeSpan.FromMinutes(5)); // Between two looks.
            await process.Client.DeleteAsync(paths.UpOf(Hidden));
            await process.TimeProvider.DelayAsync(TimeSpan.FromMinutes(9));
            Assert.True(member.Current.Map.StatusOf(Hidden).IsIn);
            await process.TimeProvider.DelayAsync(TimeSpan.FromMinutes(11));
            Assert.Equal(hidesRecord, member.Current.Map.StatusOf(Hidden).IsIn);
        }).Ended;
    });
}
