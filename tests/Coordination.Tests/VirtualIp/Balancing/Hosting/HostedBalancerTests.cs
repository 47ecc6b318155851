using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Balancing;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Hosting;
using Coordination.Tests.Transports.Tcp.Server;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.VirtualIp.Balancing.Hosting;

public sealed class HostedBalancerTests
{
    private const string Address = "127.0.0.1:0";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_balancer_runs_while_its_host_does()
    {
        using var server = new HeldServer();
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Services.AddTcpBalancer(Address, options =>
        {
            options.Servers.Add(server.Address);
            options.Check = null;
            options.DrainTimeout = TimeSpan.Zero;
        });
        using IHost host = builder.Build();
        Assert.Throws<InvalidOperationException>(() => host.Services.GetRequiredService<TcpBalancer>());

        await host.StartAsync(Token);
        TcpBalancer balancer = host.Services.GetRequiredService<TcpBalancer>();
        Assert.Same(balancer, host.Services.GetRequiredKeyedService<TcpBalancer>(Address));
        using Socket client = await balancer.ConnectAsync();
        using Socket served = await server.AcceptAsync();

        await host.StopAsync(Token);

        await Assert.ThrowsAsync<SocketException>(() => client.ReadToEndAsync());
    }

    [Fact]
    public async Task No_balancer_takes_clients_while_another_one_drains()
    {
        const string Other = "127.0.0.2:0";
        using var server = new HeldServer();
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Services.AddTcpBalancer(Other, Configure).AddTcpBalancer(Address, Configure);
        using IHost host = builder.Build();
        await host.StartAsync(Token);
        using Socket client = await host.Services.GetRequiredKeyedService<TcpBalancer>(Address).ConnectAsync();
        using Socket served = await server.AcceptAsync();
        using var patience = new CancellationTokenSource();

        Task stopping = host.StopAsync(patience.Token);
        await host.Services.GetRequiredKeyedService<TcpBalancer>(Other).WatchAsync(Token).CountAsync(Token);

        Assert.Equal(1, host.Services.GetRequiredKeyedService<TcpBalancer>(Address).ConnectionCount);
        Assert.All(host.Services.GetServices<IHostedService>(), one => Assert.False(one.StopAsync(Token).IsCompleted));
        await patience.CancelAsync();
        await stopping;

        void Configure(TcpBalancerOptions options)
        {
            options.Servers.Add(server.Address);
            options.Check = null;
            options.DrainTimeout = TimeSpan.FromMinutes(1);
        }
    }

    [Theory]
    [InlineData(BalancerEventIds.ServerUp)]
    [InlineData(BalancerEventIds.Stopped)]
    public async Task A_host_stops_although_a_line_of_its_balancer_blocks(int line)
    {
        using var log = new HeldLogger(line);

        await Task.Run(() => StartAndStopAsync(log), Token).WaitAsync(Token);

        await log.IsHeld.WaitAsync(Token);
    }

    [Fact]
    public async Task A_healthy_log_has_the_last_line_of_a_balancer_when_the_host_has_stopped()
    {
        using var log = new RecordingLogger();

        await StartAndStopAsync(log);

        Assert.Equal(BalancerEventIds.Stopped, log.Lines.Last().Id);
    }

    [Fact]
    public async Task Options_out_of_range_stop_the_start()
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Services.AddTcpBalancer(Address, static options => options.Quorum = 0);
        using IHost host = builder.Build();

        var refused = await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync(Token));

        Assert.Contains("Quorum", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_service_without_a_client_stops_the_start_and_says_what_is_missing()
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Services.AddTcpBalancer(Address, static options => options.Service = "orders");
        using IHost host = builder.Build();

        var refused = await Assert.ThrowsAsync<InvalidOperationException>(() => host.StartAsync(Token));

        Assert.StartsWith(
            $"The balancer on {Address} needs a coordination client", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_address_is_taken_once_and_must_be_one()
    {
        IServiceCollection services = new ServiceCollection().AddTcpBalancer(Address, static _ => { });

        Assert.Throws<InvalidOperationException>(() => services.AddTcpBalancer(Address, static _ => { }));
        Assert.Throws<ArgumentException>(() => services.AddTcpBalancer("web:80", static _ => { }));
        Assert.Throws<ArgumentException>(() => services.AddTcpBalancer("127.0.0.1", static _ => { }));
        Assert.Throws<ArgumentException>(() => services.AddTcpBalancer("::0", static _ => { }));
    }

    private static async Task StartAndStopAsync(ILoggerFactory log)
    {
        using var server = new HeldServer();
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Services.AddTcpBalancer(Address, options =>
        {
            options.Servers.Add(server.Address);
            options.LoggerFactory = log;
            options.TimeProvider = new FakeTimeProvider(); // No check is late.
        });
        using IHost host = builder.Build();
        await host.StartAsync(Token);
        await host.StopAsync(Token);
    }
}
