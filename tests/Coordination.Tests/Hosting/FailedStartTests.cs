using Coordination.Hosting;
using Coordination.Recipes.Internal;
using Coordination.Tests.Client;
using Coordination.Transports.InMemory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Hosting;

/// <summary>A host's work has begun, a later service fails to start, and the host is disposed without a stop.</summary>
public sealed class FailedStartTests : IAsyncDisposable
{
    private readonly InMemoryEnsemble _ensemble = InMemoryEnsemble.Start();
    private readonly FakeTimeProvider _clock = new();
    private readonly TaskCompletionSource _works = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _isTold = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _mayEnd = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _ensemble.DisposeAsync();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task No_other_host_leads_until_the_work_has_ended(bool isAsync)
    {
        await using CoordinationClient other = await CoordinationClient.ConnectAsync(_ensemble.Transport, Stop);
        IHost host = await FailToStartAsync(AddLeaderWork);

        Task disposal = isAsync ? ((IAsyncDisposable)host).DisposeAsync().AsTask() : Task.Run(host.Dispose, Stop);
        await _isTold.Task.WaitAsync(Stop);

        Assert.Single(await other.Election("/report").GetCandidatesAsync(Stop));
        Assert.False(disposal.IsCompleted);
        _mayEnd.SetResult();
        await disposal.WaitAsync(Stop);
        Assert.Equal(1, _ensemble.SessionCount);
    }

    [Fact]
    public async Task No_other_host_gets_an_item_until_its_handler_has_ended()
    {
        await using CoordinationClient other = await CoordinationClient.ConnectAsync(_ensemble.Transport, Stop);
        await other.Queue("/queue").PutAsync("a", Stop);
        IHost host = await FailToStartAsync(services => services.AddQueueConsumer(
            "/queue", (_, _, ends) => WorkAsync(ends), static options => options.FinishTimeout = TimeSpan.Zero));

        Task disposal = ((IAsyncDisposable)host).DisposeAsync().AsTask();
        await _isTold.Task.WaitAsync(Stop);

        Assert.Null(await other.Queue("/queue").TryTakeAsync(Stop));
        Assert.False(disposal.IsCompleted);
        _mayEnd.SetResult();
        await disposal.WaitAsync(Stop);
        Assert.Null(await other.Queue("/queue").TryTakeAsync(Stop));
    }

    [Fact]
    public async Task Work_that_does_not_end_holds_the_session_for_30_seconds()
    {
        IHost host = await FailToStartAsync(AddLeaderWork);

        Task disposal = ((IAsyncDisposable)host).DisposeAsync().AsTask();
        _clock.Advance(TimeSpan.FromMilliseconds(29_999));
        await _isTold.Task.WaitAsync(Stop);
        Assert.Equal(1, _ensemble.SessionCount);
        _clock.Advance(TimeSpan.FromMilliseconds(1));

        await disposal.WaitAsync(Stop);
        Assert.Equal(0, _ensemble.SessionCount);
    }

    [Fact]
    public async Task A_host_that_was_stopped_does_not_wait_for_its_work_again()
    {
        IHost host = await FailToStartAsync(AddLeaderWork);
        await host.StopAsync(new CancellationToken(canceled: true));

        await ((IAsyncDisposable)host).DisposeAsync().AsTask().WaitAsync(Stop);
    }

    [Fact]
    public void A_simulated_host_does_not_wait_because_its_disposal_may_block_the_only_thread()
    {
        var world = new InMemoryClient();
        HostApplicationBuilder builder = Hosts.Builder();
        AddLeaderWork(builder.Services.AddSingleton<ICoordinationClient>(world.Connect()));
        IHost host = builder.Build();
        world.Finish(new ValueTask(host.StartAsync(Stop)));
        world.Clock.PassMs(100);
        Assert.True(_works.Task.IsCompleted);

        Assert.True(((IAsyncDisposable)host).DisposeAsync().AsTask().IsCompletedSuccessfully);
    }

    private void AddLeaderWork(IServiceCollection services) =>
        services.RunOnLeaderEvery("/report", TimeSpan.FromHours(1), (_, ends) => WorkAsync(ends));

    private async Task WorkAsync(CancellationToken ends)
    {
        using CancellationTokenRegistration told = ends.Register(_isTold.SetResult);
        _works.SetResult();
        await _mayEnd.Task;
    }

    private async Task<IHost> FailToStartAsync(Action<IServiceCollection> add)
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseInMemory(_ensemble));
        builder.Services.AddSingleton(provider => new StopAtDisposal(provider.GetRequiredService<WorkStop>(), _clock));
        add(builder.Services);
        builder.Services.AddHostedService(_ => new FailingService(_works.Task));
        IHost host = builder.Build();
        await Assert.ThrowsAsync<IOException>(() => host.StartAsync(Stop));
        return host;
    }

    // It fails in the last phase of the start, because consumers begin only then.
    private sealed class FailingService(Task works) : IHostedLifecycleService
    {
        public async Task StartedAsync(CancellationToken cancellationToken)
        {
            await works.WaitAsync(cancellationToken);
            throw new IOException("The port is in use.");
        }

        public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
