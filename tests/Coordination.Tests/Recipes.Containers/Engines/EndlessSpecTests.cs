using System.Text.Json.Nodes;
using Coordination.Recipes.Containers.Engines;

namespace Coordination.Tests.Recipes.Containers.Engines;

/// <summary>What an engine is sent for values that mean "never" or "no limit".</summary>
public sealed class EndlessSpecTests
{
    private const long YearNs = 365 * TimeSpan.TicksPerDay * TimeSpan.NanosecondsPerTick;

    [Theory]
    [InlineData(-TimeSpan.TicksPerMillisecond)]
    [InlineData(long.MaxValue)]
    public async Task The_endless_times_of_a_health_check_are_sent_as_many_years(long ticks)
    {
        var never = new TimeSpan(ticks);
        ContainerHealthCheck check =
            new() { Command = ["a"], Interval = never, Timeout = never, StartPeriod = never };

        JsonNode? sent = await CreateAsync(new ContainerSpec { Image = "web", HealthCheck = check });

        foreach (string time in (string[])["Interval", "Timeout", "StartPeriod"])
            Assert.InRange((long?)sent?["Healthcheck"]?[time] ?? 0, 10 * YearNs, long.MaxValue);
    }

    [Fact]
    public Task A_health_check_without_a_command_is_not_sent() => Assert.ThrowsAsync<ArgumentException>(
        () => CreateAsync(new ContainerSpec { Image = "web", HealthCheck = new() { Command = [] } }));

    [Fact]
    public async Task Endless_processor_time_does_not_turn_negative()
    {
        var limits = new ContainerLimits { CpuMillis = long.MaxValue };

        JsonNode? sent = await CreateAsync(new ContainerSpec { Image = "web", Limits = limits });

        Assert.InRange((long?)sent?["HostConfig"]?["NanoCpus"] ?? 0, long.MaxValue / 2, long.MaxValue);
    }

    private static async Task<JsonNode?> CreateAsync(ContainerSpec spec)
    {
        string body = "";
        await using var socket = new DockerSocket(exchange =>
        {
            body = exchange.Body;
            return exchange.AnswerAsync("""{"Id":"c1"}""", status: 201);
        });
        await using DockerEngine engine = socket.Connect();
        await engine.CreateAsync(spec, TestContext.Current.CancellationToken);
        return JsonNode.Parse(body[body.IndexOf('{')..(body.LastIndexOf('}') + 1)]);
    }
}
