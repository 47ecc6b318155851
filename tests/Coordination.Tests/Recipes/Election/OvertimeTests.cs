using Coordination.Recipes.Election;
using Coordination.Testing;
using Coordination.Tests.Hosting;
using Coordination.Work;
using Microsoft.Extensions.Logging;
using static Coordination.Tests.Client.ServedEnsemble;

namespace Coordination.Tests.Recipes.Election;

public sealed class OvertimeTests
{
    private const int WorkGoesOn = 7106;

    [Fact]
    public async Task Work_that_goes_on_without_its_leadership_is_told_of_before_it_ends()
    {
        var log = new HostLog();
        using ILoggerFactory logs = LoggerFactory.Create(builder => builder.AddProvider(log));
        var options = new ElectionOptions { Id = "a", LoggerFactory = logs };

        await Simulation.RunAsync(1, Served(async simulation =>
        {
            simulation.Spawn("a", process => process.Client.Election("/election", options).RunAsLeaderAsync(
                async (_, _) =>
                {
                    simulation.ExpireSession(process.Client);
                    await process.TimeProvider.DelayAsync(TimeSpan.FromHours(1), CancellationToken.None);
                }));
            await simulation.TimeProvider.DelayAsync(TimeSpan.FromMinutes(1));
        }));

        Assert.Contains("still runs after 10 s", await log.NextAsync(WorkGoesOn), StringComparison.Ordinal);
    }
}
