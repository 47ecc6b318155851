using Coordination.Tests.Client;
using Coordination.Tests.Ensemble;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Hosting;

/// <summary>A host stops its services one after the other, and their work does not end.</summary>
public sealed class SlowStopTests : IDisposable
{
    private readonly InMemoryClient _world = new();
    private readonly RecordingLogger _log = new();
    private readonly List<CancellationToken> _working = [];
    private readonly CoordinationClient _client;
    private readonly ServiceProvider _provider;
    private readonly IHostedLifecycleService[] _services;

    public SlowStopTests()
    {
        _client = _world.Connect();
        _world.Finish(_client.Queue("/queue").PutAsync("a"));
        var services = new ServiceCollection();
        services.AddSingleton<ILoggerFactory>(_log).AddLogging().AddSingleton<ICoordinationClient>(_client);
        services.AddServiceRegistration("orders", new Uri("http://10.0.0.5:80"));
        services.AddQueueConsumer("/queue", (_, _, _) => new TaskCompletionSource().Task);
        services.RunOnLeaderEvery("/first", TimeSpan.FromHours(1), WorkAsync);
        services.RunOnLeaderEvery("/second", TimeSpan.FromHours(1), WorkAsync);
        _provider = services.BuildServiceProvider();
        _services = [.. _provider.GetServices<IHostedService>().OfType<IHostedLifecycleService>()];
        foreach (IHostedLifecycleService service in _services)
        {
            _world.Finish(new ValueTask(service.StartAsync(CancellationToken.None)));
            _world.Finish(new ValueTask(service.StartedAsync(CancellationToken.None)));
        }

        _world.Clock.PassMs(1_000);
    }

    public void Dispose() => _world.Finish(_provider.DisposeAsync());

    [Fact]
    public void All_work_is_told_at_once_and_the_registration_is_removed()
    {
        Assert.Single(_world.Finish(_client.GetChildrenAsync("/services/orders")).Names);

        Task stopping = _services[^1].StoppingAsync(CancellationToken.None);
        _world.Clock.PassMs(100);

        Assert.False(stopping.IsCompleted);
        Assert.Equal([true, true], _working.Select(static token => token.IsCancellationRequested));
        Assert.Empty(_world.Finish(_client.GetChildrenAsync("/services/orders")).Names);
    }

    [Fact]
    public void The_end_of_its_patience_throws_nothing_and_names_the_work()
    {
        foreach (IHostedLifecycleService service in _services)
            _world.Finish(new ValueTask(service.StoppingAsync(new CancellationToken(canceled: true))));

        Assert.Collection(
            _log.Lines.Where(static line => line.Id is 6103 or 6111),
            line => Assert.Contains("/queue", line.Text),
            line => Assert.Contains("/first", line.Text),
            line => Assert.Contains("/second", line.Text));
    }

    private Task WorkAsync(IServiceProvider services, CancellationToken ends)
    {
        _working.Add(ends);
        return new TaskCompletionSource().Task;
    }
}
