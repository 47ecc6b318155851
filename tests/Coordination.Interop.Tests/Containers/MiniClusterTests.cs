using Coordination.Interop.Tests.VirtualIp;
using Coordination.Recipes.Containers.Engines;
using Coordination.Tests.Samples;

namespace Coordination.Interop.Tests.Containers;

/// <summary><c>samples/MiniCluster</c> does on real engines what it does on those inside its own process.</summary>
public sealed class MiniClusterTests
{
    private const string AllAnswer = "Behind the balancer: web-1, web-2, web-3, web-4, web-5.";

    [Fact]
    public async Task A_service_grows_outlives_a_host_and_shrinks_on_three_engines()
    {
        TestScale.SkipIfQuick();
        await using RegistryProcess registry = await RegistryProcess.StartAsync();
        await using ContainerBridge bridge1 = await ContainerBridge.CreateAsync();
        await using ContainerBridge bridge2 = await ContainerBridge.CreateAsync();
        await using ContainerBridge bridge3 = await ContainerBridge.CreateAsync();
        await using EngineProcess engine1 = await StartAsync(host: 1, bridge1);
        await using EngineProcess engine2 = await StartAsync(host: 2, bridge2);
        await using EngineProcess engine3 = await StartAsync(host: 3, bridge3);
        EngineProcess[] engines = [engine1, engine2, engine3];

        await PlayAsync(engines, registry);

        foreach (EngineProcess engine in engines)
            Assert.Empty(await engine.Client.ListAsync(new ContainerFilter { IncludesStopped = true }));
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

    private static async Task PlayAsync(EngineProcess[] engines, RegistryProcess registry)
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
    private static Task<EngineProcess> StartAsync(int host, ContainerBridge bridge) =>
        EngineProcess.StartAsync("--bridge", bridge.Name, "--ip", $"127.0.0.{host + 1}");
}
