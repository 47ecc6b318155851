using System.Text.Json;
using Coordination.Recipes.Containers.Engines;

namespace Coordination.Interop.Tests.Containers;

/// <summary>A container in a network of its engine has two places: one on the host, and one in the network.</summary>
public sealed class PublishedPortTests
{
    [Fact]
    public async Task A_published_port_is_registered_with_both_places()
    {
        TestScale.SkipIfQuick();
        await using ContainerBridge bridge = await ContainerBridge.CreateAsync();
        await using AgentLab lab = await AgentLab.StartAsync(options: ["--bridge", bridge.Name]);
        string id = await lab.Engine.RunAsync(TestImage.SpecOf("web") with
        {
            Network = null,
            Ports = [new ContainerPort { Port = 8080, HostIp = "127.0.0.1" }],
        });

        JsonElement endpoint = (await lab.NextOfAsync(id)).Instance.GetProperty("endpoints")[0];

        Assert.Equal(("127.0.0.1", "bridge"), (Text(endpoint, "hostIp"), Text(endpoint, "network")));
        Assert.StartsWith(bridge.Prefix, Text(endpoint, "ip"), StringComparison.Ordinal);
        Assert.Equal(8080, endpoint.GetProperty("port").GetInt32());
        Assert.InRange(endpoint.GetProperty("hostPort").GetInt32(), 1, ushort.MaxValue);
    }

    private static string? Text(JsonElement endpoint, string name) => endpoint.GetProperty(name).GetString();
}
