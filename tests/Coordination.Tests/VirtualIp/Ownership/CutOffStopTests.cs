using Coordination.Recipes.VirtualIp.Ownership;
using Coordination.Testing;
using Coordination.Work;
using static Coordination.Tests.VirtualIp.Ownership.TreeOwners;

namespace Coordination.Tests.VirtualIp.Ownership;

/// <summary>An elected owner stops while no server answers it.</summary>
public sealed class CutOffStopTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly FakeLink _first = new();
    private readonly FakeLink _second = new();

    [Fact]
    public Task The_stop_does_not_wait_until_the_session_is_lost() => RunAsync(async (simulation, process, owner) =>
    {
        await owner.DisposeAsync();

        Assert.True(process.Client.Session.IsValid);
        Assert.False(_first.HasAddresses);
        Assert.Equal(VirtualIpState.Stopped, owner.Status.State);
    });

    [Fact]
    public Task The_next_owner_follows_when_a_server_answers_again() => RunAsync(async (simulation, process, owner) =>
    {
        await owner.DisposeAsync();
        Assert.False(_second.HasAddresses);

        simulation.Heal(process);
        await process.TimeProvider.DelayAsync(3 * Second);

        Assert.True(_second.HasAddresses);
        Assert.Equal(VirtualIpState.Stopped, owner.Status.State);
    });

    [Fact]
    public Task The_end_of_the_client_afterwards_is_no_fault() => RunAsync(async (simulation, process, owner) =>
    {
        await owner.DisposeAsync();

        await process.Client.DisposeAsync();
        await process.TimeProvider.DelayAsync(Second);

        Assert.Equal(VirtualIpState.Stopped, owner.Status.State);
    });

    [Fact]
    public Task The_stop_waits_for_an_address_that_the_kernel_keeps() => RunAsync(async (simulation, process, owner) =>
    {
        _first.IsStuck = true;
        long began = process.TimeProvider.GetTimestamp();

        await owner.DisposeAsync();

        Assert.True(_first.Lifetime > 3 * Second);
        Assert.True(process.TimeProvider.GetElapsedTime(began) >= _first.Lifetime - Second);
    });

    // The body gets an owner that has just been cut off. Another one stands by.
    private Task RunAsync(Func<Simulation, SimulatedProcess, VirtualIpOwner, Task> body) =>
        Simulation.RunAsync(1, async simulation =>
        {
            simulation.InMemory();
            SimulatedProcess first = simulation.Spawn("first", async process =>
            {
                await using VirtualIpOwner owner = Start(process, _first);
                await owner.WaitForOwnershipAsync();
                await process.TimeProvider.DelayAsync(2 * Second);
                await process.Client.ExistsAsync(Place); // The proof is as long as it can be.
                simulation.Partition(process);
                await body(simulation, process, owner);
            });
            await simulation.TimeProvider.DelayAsync(Second);
            SimulatedProcess second = simulation.Spawn("second", async process =>
            {
                await using VirtualIpOwner owner = Start(process, _second);
                await process.TimeProvider.DelayAsync(30 * Second);
            });

            await Task.WhenAll(first.Ended, second.Ended);
        });
}
