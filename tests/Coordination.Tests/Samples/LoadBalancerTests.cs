using System.Net;
using System.Net.Sockets;

namespace Coordination.Tests.Samples;

public sealed class LoadBalancerTests
{
    [Fact]
    public async Task Clients_are_served_while_servers_die_and_drain()
    {
        SampleRun run = await SampleRun.OfAsync("LoadBalancer", TestContext.Current.CancellationToken);

        Assert.Equal((0, ""), (run.ExitCode, run.Errors));
        Assert.Equal(
            [
                "Clients are served by A, B, C.",
                "B has died. Clients are served by A, C.",
                "The balancer has noticed it.",
                "C drains. Clients are served by A.",
                "",
            ],
            run.Lines);
    }

    [Theory, InlineData("--help"), InlineData("127.0.0.1"), InlineData("::1"), InlineData("::0")]
    public async Task A_wrong_address_is_named(string address)
    {
        SampleRun run = await SampleRun.OfAsync("LoadBalancer", TestContext.Current.CancellationToken, address);

        string message = $"'{address}' is no address such as 10.0.0.100:80. (Parameter 'address')";
        Assert.Equal((2, message), (run.ExitCode, run.Errors.TrimEnd()));
    }

    [Fact]
    public async Task A_port_that_is_in_use_is_named()
    {
        using var other = new TcpListener(IPAddress.Loopback, port: 0);
        other.Start();
        string address = $"{other.LocalEndpoint}";

        SampleRun run = await SampleRun.OfAsync("LoadBalancer", TestContext.Current.CancellationToken, address);

        Assert.Equal(1, run.ExitCode);
        Assert.StartsWith($"{address}: ", Assert.Single(run.Errors.TrimEnd().Split('\n')), StringComparison.Ordinal);
    }
}
