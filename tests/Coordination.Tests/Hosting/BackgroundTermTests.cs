using Coordination.Hosting;
using Coordination.Recipes.Election;
using Coordination.Tests.Client.Scripted;
using Coordination.Work;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Coordination.Tests.Hosting;

public sealed class BackgroundTermTests
{
    [Fact]
    public Task The_term_of_a_service_that_has_returned_ends_when_it_is_handed_over() =>
        FarClient.RunAsync(static async (client, _) =>
    {
        Leadership term = await client.Election("/election").WaitAsync();
        await using ServiceProvider scope = new ServiceCollection().AddSingleton(term).BuildServiceProvider();
        Task serving = BackgroundTerm.RunAsync<Brief>(scope, client.TimeProvider, CancellationToken.None);
        await client.TimeProvider.DelayAsync(TimeSpan.FromMinutes(1));
        Assert.False(serving.IsCompleted);

        await term.HandOverAsync();
        await client.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));

        Assert.True(serving.IsCompletedSuccessfully);
    });

    private sealed class Brief : BackgroundService
    {
        // The base class would use the thread pool.
        public override Task StartAsync(CancellationToken cancellationToken) => ExecuteAsync(cancellationToken);

        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.CompletedTask;
    }
}
