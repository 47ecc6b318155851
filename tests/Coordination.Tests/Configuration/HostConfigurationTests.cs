using System.Text;
using Coordination.Configuration;
using Coordination.Tests.Hosting;
using Coordination.Transports.InMemory;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Configuration;

public sealed class HostConfigurationTests
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_host_is_configured_over_its_one_client_before_it_is_built()
    {
        await using var ensemble = InMemoryEnsemble.Start();
        await using CoordinationClient admin = await CoordinationClient.ConnectAsync(ensemble.Transport, null, Stop);
        await admin.CreateAsync("/common.yml", "a: 1"u8.ToArray(), cancellationToken: Stop);
        await admin.CreateAsync("/ASystem.yml", "b: 1"u8.ToArray(), cancellationToken: Stop);

        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseInMemory(ensemble));
        await builder.AddCoordinationConfigurationAsync("/common.yml", cancellationToken: Stop);
        await builder.AddCoordinationConfigurationAsync("/ASystem.yml", cancellationToken: Stop);
        Assert.Equal(("1", "1"), (builder.Configuration["a"], builder.Configuration["b"]));

        using (IHost host = builder.Build())
        {
            await host.StartAsync(Stop);
            Assert.Equal(2, ensemble.SessionCount);

            var configuration = host.Services.GetRequiredService<IConfiguration>();
            Task changed = ChangeOf(configuration);
            var client = host.Services.GetRequiredService<ICoordinationClient>();
            await client.SetAsync("/common.yml", Encoding.UTF8.GetBytes("a: 2"), cancellationToken: Stop);
            await changed.WaitAsync(Stop);
            Assert.Equal("2", configuration["a"]);

            await host.StopAsync(Stop);
        }

        Assert.Equal(1, ensemble.SessionCount);
    }

    [Fact]
    public async Task A_host_without_a_client_says_what_to_call_first()
    {
        var missing = await Assert.ThrowsAsync<InvalidOperationException>(
            () => Hosts.Builder().AddCoordinationConfigurationAsync("/common.yml", cancellationToken: Stop).AsTask());

        Assert.Contains("AddCoordination", missing.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_client_of_a_key_configures_the_host_too()
    {
        await using var ensemble = InMemoryEnsemble.Start();
        await using CoordinationClient admin = await CoordinationClient.ConnectAsync(ensemble.Transport, null, Stop);
        await admin.CreateAsync("/common.yml", "a: 1"u8.ToArray(), cancellationToken: Stop);

        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddKeyedCoordination("orders", c => c.UseInMemory(ensemble));
        await builder.AddCoordinationConfigurationAsync(
            "/common.yml", options => options.ClientKey = "orders", cancellationToken: Stop);

        Assert.Equal("1", builder.Configuration["a"]);
        await using var services = builder.Services.BuildServiceProvider();
        Assert.NotNull(services.GetRequiredKeyedService<ICoordinationClient>("orders"));
    }

    [Fact]
    public async Task A_host_starts_without_the_ensemble_by_its_last_good_file()
    {
        string file = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        await File.WriteAllTextAsync(file, "a: kept", Stop);
        var log = new HostLog();
        HostApplicationBuilder builder = Hosts.Builder(("Coordination:StartTimeout", "00:00:00.010"));
        builder.Logging.AddProvider(log);
        builder.Services.AddHealthChecks();
        builder.AddCoordination(c => c.UseTransport(_ => new SilentTransport()));
        await builder.AddCoordinationConfigurationAsync("/common.yml", options =>
        {
            options.LastGoodFile = file;
            options.LoadTimeout = TimeSpan.Zero;
        }, Stop);
        File.Delete(file);

        using IHost host = builder.Build();
        await host.StartAsync(Stop);

        Assert.Equal("kept", host.Services.GetRequiredService<IConfiguration>()["a"]);
        Assert.Contains(file, await log.NextAsync(11004), StringComparison.Ordinal);
        Assert.Contains(file, (await HealthOf(host)).Description, StringComparison.Ordinal);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_start_from_the_file_is_logged_though_a_version_has_arrived_since()
    {
        await using var ensemble = InMemoryEnsemble.Start();
        await using CoordinationClient admin = await CoordinationClient.ConnectAsync(ensemble.Transport, null, Stop);
        string file = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        await File.WriteAllTextAsync(file, "a: kept", Stop);
        var log = new HostLog();
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Logging.AddProvider(log);
        builder.AddCoordination(c => c.UseInMemory(ensemble));
        await builder.AddCoordinationConfigurationAsync("/common.yml", options => options.LastGoodFile = file, Stop);
        Task changed = ChangeOf(builder.Configuration);
        await admin.CreateAsync("/common.yml", "a: new"u8.ToArray(), cancellationToken: Stop);
        await changed.WaitAsync(Stop);
        File.Delete(file);

        using IHost host = builder.Build();
        await host.StartAsync(Stop);

        Assert.Single(await log.UntilAsync(11002), static line => line.Id == 11004);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_version_that_is_not_in_force_degrades_the_health_of_the_host()
    {
        await using var ensemble = InMemoryEnsemble.Start();
        await using CoordinationClient admin = await CoordinationClient.ConnectAsync(ensemble.Transport, null, Stop);
        await admin.CreateAsync("/common.yml", "a: 1"u8.ToArray(), cancellationToken: Stop);
        await admin.CreateAsync("/other.yml", "b: 1"u8.ToArray(), cancellationToken: Stop);
        var log = new HostLog();
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Logging.AddProvider(log);
        builder.Services.AddHealthChecks();
        builder.AddCoordination(c => c.UseInMemory(ensemble));
        await builder.AddCoordinationConfigurationAsync("/common.yml", cancellationToken: Stop);
        await builder.AddCoordinationConfigurationAsync("/other.yml", cancellationToken: Stop);
        using IHost host = builder.Build();
        await host.StartAsync(Stop);
        Assert.Equal(HealthStatus.Healthy, (await HealthOf(host)).Status);

        await admin.SetAsync("/other.yml", default, cancellationToken: Stop);
        await log.NextAsync(11001);
        HealthReportEntry broken = await HealthOf(host);
        Assert.Equal(HealthStatus.Degraded, broken.Status);
        Assert.Contains("'/other.yml' is broken. It is empty.", broken.Description, StringComparison.Ordinal);
        Assert.Equal("1", host.Services.GetRequiredService<IConfiguration>()["b"]);

        Task changed = ChangeOf(host.Services.GetRequiredService<IConfiguration>());
        await admin.SetAsync("/other.yml", "{}"u8.ToArray(), cancellationToken: Stop);
        await changed.WaitAsync(Stop);
        Assert.Equal(HealthStatus.Healthy, (await HealthOf(host)).Status);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_broken_document_is_one_line_in_the_log_of_the_host()
    {
        await using var ensemble = InMemoryEnsemble.Start();
        await using CoordinationClient admin = await CoordinationClient.ConnectAsync(ensemble.Transport, null, Stop);
        await admin.CreateAsync("/common.yml", "a: 1"u8.ToArray(), cancellationToken: Stop);
        var log = new HostLog();
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Logging.AddProvider(log);
        builder.AddCoordination(c => c.UseInMemory(ensemble));
        await builder.AddCoordinationConfigurationAsync("/common.yml", cancellationToken: Stop);
        using IHost host = builder.Build();
        await host.StartAsync(Stop);

        await admin.SetAsync("/common.yml", "a: 1\nb: [\n"u8.ToArray(), cancellationToken: Stop);
        List<HostLog.Line> lines = await log.UntilAsync(11001);

        HostLog.Line line = Assert.Single(lines, static one => one.Level >= LogLevel.Warning);
        Assert.StartsWith(
            "The newest configuration at '/common.yml' cannot be used, so the previous settings stay. "
                + "Version 1 of '/common.yml' is broken. Line ",
            line.Text);
        Assert.Null(line.Failure);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task A_setting_of_a_wrong_type_is_named_in_the_log_of_the_host()
    {
        await using var ensemble = InMemoryEnsemble.Start();
        await using CoordinationClient admin = await CoordinationClient.ConnectAsync(ensemble.Transport, null, Stop);
        await admin.CreateAsync("/common.yml", "database: { port: 5432 }"u8.ToArray(), cancellationToken: Stop);
        var log = new HostLog();
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Logging.AddProvider(log);
        builder.AddCoordination(c => c.UseInMemory(ensemble));
        await builder.AddCoordinationConfigurationAsync("/common.yml", cancellationToken: Stop);
        builder.Services.Configure<Database>(builder.Configuration.GetSection("database"));
        using IHost host = builder.Build();
        await host.StartAsync(Stop);
        Assert.Equal(5432, host.Services.GetRequiredService<IOptionsMonitor<Database>>().CurrentValue.Port);

        await admin.SetAsync("/common.yml", "database: { port: db }"u8.ToArray(), cancellationToken: Stop);

        HostLog.Line line = (await log.UntilAsync(11000))[^1];
        Assert.Contains("database:Port", line.Text, StringComparison.Ordinal);
        Assert.Null(line.Failure);
        await host.StopAsync(Stop);
    }

    [Fact]
    public async Task The_command_line_overrules_documents_only_if_it_is_to()
    {
        await using var ensemble = InMemoryEnsemble.Start();
        await using CoordinationClient admin = await CoordinationClient.ConnectAsync(ensemble.Transport, null, Stop);
        await admin.CreateAsync("/first.yml", "{ a: first, b: first }"u8.ToArray(), cancellationToken: Stop);
        await admin.CreateAsync("/second.yml", "{ a: second, b: second }"u8.ToArray(), cancellationToken: Stop);
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Configuration.AddCommandLine(["--a", "argument"]);
        builder.AddCoordination(c => c.UseInMemory(ensemble));

        await builder.AddCoordinationConfigurationAsync("/first.yml", cancellationToken: Stop);
        Assert.Equal("first", builder.Configuration["a"]);

        foreach (string path in (string[])["/first.yml", "/second.yml"])
        {
            await builder.AddCoordinationConfigurationAsync(
                path, options => options.Precedence = ConfigPrecedence.BelowEnvironment, cancellationToken: Stop);
        }

        Assert.Equal(("argument", "second"), (builder.Configuration["a"], builder.Configuration["b"]));
        await using ServiceProvider services = builder.Services.BuildServiceProvider();
        Assert.NotNull(services.GetRequiredService<ICoordinationClient>());
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1)]
    public async Task A_logger_provider_is_created_once_only_if_it_is_added_after_the_load(bool isEarly, int expected)
    {
        int created = 0;
        HostApplicationBuilder builder = Hosts.Builder();
        builder.AddCoordination(c => c.UseInMemory());
        if (isEarly)
            builder.Services.AddSingleton(Create);
        await builder.AddCoordinationConfigurationAsync("/common.yml", options => options.Optional = true, Stop);
        if (!isEarly)
            builder.Services.AddSingleton(Create);

        using IHost host = builder.Build();
        await host.StartAsync(Stop);

        Assert.Equal(expected, created);
        await host.StopAsync(Stop);

        ILoggerProvider Create(IServiceProvider services)
        {
            created++;
            return new HostLog();
        }
    }

    private static async Task<HealthReportEntry> HealthOf(IHost host)
    {
        HealthReport report = await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Stop);
        return Assert.Single(report.Entries).Value;
    }

    private static Task ChangeOf(IConfiguration configuration)
    {
        var changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        configuration.GetReloadToken().RegisterChangeCallback(_ => changed.TrySetResult(), null);
        return changed.Task;
    }

    private sealed class Database
    {
        public int Port { get; set; }
    }
}
