using Coordination.Contract.Tests.Hosts;
using Coordination.Testing;
using Coordination.Testing.Contracts;

namespace Coordination.Contract.Tests;

public sealed class PatienceTests
{
    [Fact]
    public async Task A_case_that_waits_in_vain_says_for_what() => Assert.Equal(
        "After 00:02:00 this did not happen: pigs fly.",
        await FailureOfAsync(static c => c.WaitUntilAsync(static () => Task.FromResult(false), "pigs fly")));

    [Fact]
    public async Task A_wait_that_ends_does_not_hide_one_beside_it() => Assert.Equal(
        "After 00:02:00 this did not happen: pigs fly.",
        await FailureOfAsync(static c => Task.WhenAll(
            c.WaitUntilAsync(static () => Task.FromResult(false), "pigs fly"),
            c.WaitUntilAsync(static () => Task.FromResult(true), "all is well"))));

    [Fact]
    public async Task A_wait_that_is_over_is_not_blamed() => Assert.Equal(
        "Not shown within 00:02:00.",
        await FailureOfAsync(static async c =>
        {
            await c.WaitUntilAsync(static () => Task.FromResult(true), "all is well");
            await c.DelayAsync(TimeSpan.FromHours(1));
        }));

    private static async Task<string?> FailureOfAsync(Func<ContractContext, Task> run)
    {
        var contract = new ContractCase("It ends", run, ContractNeeds.None, Covers: []);
        SimulationFailedException failure =
            await Assert.ThrowsAsync<SimulationFailedException>(() => OnVirtualTime.RunAsync(contract));
        return failure.InnerException?.Message;
    }
}
