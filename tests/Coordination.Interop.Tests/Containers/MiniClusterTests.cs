using Coordination.Interop.Tests.Tcp;
using Coordination.Interop.Tests.VirtualIp;
using Coordination.Recipes.Containers.Engines;
using Coordination.Tests.Samples;

namespace Coordination.Interop.Tests.Containers;

/// <summary><c>samples/MiniCluster</c> does on real engines what it does on those inside its own process.</summary>
public sealed class MiniClusterTests
{
    private const string AllAnswer = "Behind the balancer: web-1, web-2, web-3, web-4, web-5.";

    private static readonly int[] Hosts = [1, 2, 3];

    [Fact]
    public async Task A_service_grows_outlives_a_host_and_shrinks_on_three_engines()
    {
        TestScale.SkipIfQuick();
        await using RegistryProcess registry = await RegistryProcess.StartAsync();
        var engines = new List<EngineProcess>();
        try
        {
            foreach (int host in Hosts)
                engines.Add(await StartAsync(host));

            await PlayAsync(engines, registry);

            foreach (EngineProcess engine in engines)
                Assert.Empty(await engine.Client.ListAsync(new ContainerFilter { IncludesStopped = true }));
        }
        finally
        {
            foreach (EngineProcess engine in engines)
                await engine.DisposeAsync();
            foreach (int host in Hosts)
                await OtherProgram.RunAsync("ip", ["link", "delete", BridgeOf(host)]);
        }
    }

    [Fact]
    public async Task The_address_of_the_balancer_moves_when_its_host_dies()
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync();

        // All hosts of the sample are on one host of the lab, which gets two more interfaces: the ends of a cable.
        await lab.ConfigureAsync(
            1,
            "link add name cable-2 type veth peer name cable-3",
            "link set dev cable-2 up",
            "link set dev cable-3 up");
        await using var cluster = new LabProcess(SampleRun.StartBy(
            "ip", ["netns", "exec", lab.HostOf(1)], "MiniCluster",
            "--vip", "10.99.0.100/24", "--interfaces", $"{Lab.Interface},cable-2,cable-3"));

        await cluster.WaitForAsync("host-1 owns 10.99.0.100/24.");
        string moved = await cluster.WaitForAsync(" owns 10.99.0.100/24, and the balancer is at 10.99.0.100:");
        Assert.DoesNotContain("host-1", moved, StringComparison.Ordinal);
        await cluster.WaitForAsync(AllAnswer);
        await cluster.WaitForAsync("The service is removed, and its containers are gone.");
    }

    private static async Task PlayAsync(List<EngineProcess> engines, RegistryProcess registry)
    {
        await using var cluster = new LabProcess(SampleRun.StartBy(
            "sh", ["-c", "exec \"$0\" \"$@\" 2>&1"], "MiniCluster",
            "--engines", string.Join(',', engines.Select(static engine => engine.Address)),
            "--registry", registry.Address))
        {
            Patience = TimeSpan.FromMinutes(3),
        };
        try
        {
            await cluster.WaitForAsync("5 containers run: 3 on host-1, 2 on host-2.");
            await cluster.WaitForAsync(AllAnswer);
            await cluster.WaitForAsync("5 containers run: 3 on host-2, 2 on host-3.");
            await cluster.WaitForAsync(AllAnswer);
            await cluster.WaitForAsync("The service is removed, and its containers are gone.");
        }
        catch (Exception stuck) when (stuck is TimeoutException or InvalidOperationException)
        {
            IEnumerable<string> logs = engines.Select(static engine => $"{engine.Address}:\n{engine.LogTail}");
            Assert.Fail($"{stuck.Message}\n{string.Join('\n', logs)}");
        }

        Assert.Equal(0, await cluster.WaitForExitAsync());
    }

    /// <summary>Starts the engine of a host. Its containers have a network, and its ports an address of their own.
    /// </summary>
    private static async Task<EngineProcess> StartAsync(int host)
    {
        string bridge = BridgeOf(host);
        (int ExitCode, string Output, string Errors)? made =
            await OtherProgram.RunAsync("ip", ["link", "add", bridge, "type", "bridge"]);
        Counterpart.Require(made?.ExitCode == 0 ? null : $"no bridge can be made here: {made?.Errors.Trim()}.");
        await OtherProgram.RunAsync("ip", ["address", "add", $"10.96.{host}.1/24", "dev", bridge]);
        await OtherProgram.RunAsync("ip", ["link", "set", bridge, "up"]);
        return await EngineProcess.StartAsync("--bridge", bridge, "--ip", $"127.0.0.{host + 1}");
    }

    private static string BridgeOf(int host) => $"mini{Environment.ProcessId}-{host}";
}
