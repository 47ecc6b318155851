using Coordination.Hosting;
using Coordination.Recipes.Naming;
using Coordination.Testing;
using Coordination.Transports.InMemory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Hosting;

public sealed class HostedRegistrationTests : IAsyncDisposable
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly InMemoryEnsemble _ensemble = StandingEnsemble.Start();
    private readonly FakeTimeProvider _clock = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _ensemble.DisposeAsync();

    [Fact]
    public async Task A_host_that_was_refused_is_found_once_it_has_the_right()
    {
        await using CoordinationClient admin =
            await CoordinationClient.ConnectAsync(_ensemble.Transport, cancellationToken: Stop);
        await admin.CreateAsync("/services", cancellationToken: Stop);
        Acl[] closed = [new Acl(Permissions.Read | Permissions.Admin, new AuthId("world", "anyone"))];
        await admin.SetAclAsync("/services", closed, cancellationToken: Stop);
        using IHost host = Build(c => c.UseInMemory(_ensemble));
        await host.StartAsync(Stop);
        Assert.Empty(await admin.Services().GetNamesAsync(Stop));

        await admin.SetAclAsync("/services", Acl.Open, cancellationToken: Stop);

        while ((await admin.Services().GetAsync("orders", Stop)).Instances.Count == 0)
        {
            _clock.Advance(Second);
            await Task.Yield();
        }

        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_server_that_answers_no_more_does_not_hold_up_the_start()
    {
        var link = new FaultTransport(_ensemble.Transport, Faults.None, seed: 1, TimeProvider.System);
        var cut = new Cut(link);
        using IHost host = Build(c => c.UseTransport(_ => link), services => services.AddHostedService(_ => cut));

        Task starting = host.StartAsync(Stop);
        await cut.Done.Task.WaitAsync(Stop);
        while (!starting.IsCompleted)
        {
            _clock.Advance(Second);
            await Task.Yield();
        }

        await starting;
        link.Heal();
    }

    [Fact]
    public async Task A_host_can_be_told_to_stop_again()
    {
        using IHost host = Build(c => c.UseInMemory(_ensemble));
        await host.StartAsync(Stop);
        await host.StopAsync(Stop);

        await host.StopAsync(Stop); // RunAsync does it when the application has called StopAsync.

        Assert.Equal(0, _ensemble.SessionCount);
    }

    [Fact]
    public async Task A_host_that_listens_everywhere_is_registered_by_the_name_that_others_call_it()
    {
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(_ensemble.Transport, cancellationToken: Stop);
        using IHost host = Build(c => c.UseInMemory(_ensemble), services => services
            .AddServiceRegistration("bills", new Uri("http://0.0.0.0:8080"))
            .Configure<CoordinationServicesOptions>(options => options.AdvertisedHost = "web.example.org"));

        await host.StartAsync(Stop);

        ServiceInstance found = Assert.Single((await client.Services().GetAsync("bills", Stop)).Instances);
        Assert.Equal(new Uri("http://web.example.org:8080"), found.ToUri());
        Assert.Equal($"web.example.org:8080@{Machine.OwnName}", found.Id);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task Hosts_that_have_one_address_are_registered_beside_each_other()
    {
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(_ensemble.Transport, cancellationToken: Stop);
        using IHost first = Build(c => c.UseInMemory(_ensemble));
        using IHost second = Build(c => c.UseInMemory(_ensemble));
        using IHost third = Build(c => c.UseInMemory(_ensemble));
        await first.StartAsync(Stop);
        await second.StartAsync(Stop);
        await third.StartAsync(Stop);

        ServiceView found = await client.Services().GetAsync("orders", Stop);
        while (found.Instances.Count < 3)
        {
            await Task.Yield();
            found = await client.Services().GetAsync("orders", Stop);
        }

        Assert.Contains(found.Instances, static one => one.Id == "10.0.0.5:80");
        Assert.All(found.Instances, static one => Assert.Equal(("10.0.0.5", 80), (one.Address, one.Port)));
        await first.StopAsync(Stop);
        await second.StopAsync(Stop);
        await third.StopAsync(Stop);
        Assert.Empty((await client.Services().GetAsync("orders", Stop)).Instances);
    }

    [Fact]
    public async Task An_id_of_the_application_belongs_to_the_host_that_came_last()
    {
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(_ensemble.Transport, cancellationToken: Stop);
        using IHost first = BuildWithId("http://10.0.0.6:80");
        using IHost second = BuildWithId("http://10.0.0.7:80");
        await first.StartAsync(Stop);

        await second.StartAsync(Stop);

        ServiceInstance found = Assert.Single((await client.Services().GetAsync("bills", Stop)).Instances);
        Assert.Equal(("a", "10.0.0.7"), (found.Id, found.Address));
        await first.StopAsync(Stop);
        await second.StopAsync(Stop);
    }

    [Theory]
    [InlineData("http://web.example.org")]
    [InlineData("0.0.0.0")]
    [InlineData("localhost")]
    [InlineData("127.0.0.1")]
    [InlineData("")]
    public async Task A_host_starts_under_a_name_only_that_others_can_call(string name)
    {
        using IHost host = Build(c => c.UseInMemory(_ensemble), services =>
            services.Configure<CoordinationServicesOptions>(options => options.AdvertisedHost = name));

        var refused = await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync(Stop));

        Assert.Contains($"AdvertisedHost is '{name}'", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_address_without_a_host_is_refused_by_its_text()
    {
        var refused = Assert.Throws<ArgumentException>(() =>
            new ServiceCollection().AddServiceRegistration("orders", new Uri("localhost:8080")));

        Assert.Contains("'localhost:8080' has no host", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("..", 1)]
    [InlineData("orders", -1)]
    public void An_instance_that_cannot_be_registered_is_refused_at_the_call(string name, int weight) =>
        Assert.ThrowsAny<ArgumentException>(() => new ServiceCollection().AddServiceRegistration(
            name, new Uri("http://10.0.0.5:80"), instance => instance with { Weight = weight }));

    private IHost BuildWithId(string address) => Build(c => c.UseInMemory(_ensemble), services =>
        services.AddServiceRegistration("bills", new Uri(address), static instance => instance with { Id = "a" }));

    private IHost Build(Action<CoordinationBuilder> connect, Action<IServiceCollection>? configure = null)
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Services.AddSingleton<TimeProvider>(_clock).AddLogging();
        builder.AddCoordination(connect);
        configure?.Invoke(builder.Services);
        builder.Services.AddServiceRegistration("orders", new Uri("http://10.0.0.5:80"));
        return builder.Build();
    }

    /// <summary>The last that happens before the host registers: its network goes.</summary>
    private sealed class Cut(FaultTransport link) : IHostedService
    {
        public TaskCompletionSource Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task StartAsync(CancellationToken cancellationToken)
        {
            link.Partition();
            Done.SetResult();
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
