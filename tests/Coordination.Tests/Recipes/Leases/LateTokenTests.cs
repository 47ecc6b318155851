using Coordination.Recipes.Locks;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Leases;

/// <summary>A holder looks at <see cref="ILease.Lost"/> for the first time long after the loss.</summary>
public sealed class LateTokenTests
{
    [Theory, InlineData(true), InlineData(false)]
    public Task The_token_is_cancelled_already(bool isDeleted) => Simulation.RunAsync(1, simulation =>
    {
        simulation.InMemory();
        return simulation.Spawn("holder", async process =>
        {
            await using LockLease mine = await process.Client.Lock("/x").AcquireAsync();
            if (isDeleted)
                await process.Client.DeleteAsync(mine.Path);
            else
                process.Transport.ExpireSession();
            await process.TimeProvider.DelayAsync(TimeSpan.FromMinutes(1));

            Assert.True(mine.Lost.IsCancellationRequested);
        }).Ended;
    });
}
