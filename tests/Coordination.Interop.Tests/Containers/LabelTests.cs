using System.Text.Json;
using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Naming;

namespace Coordination.Interop.Tests.Containers;

/// <summary>What the agent makes of the settings of a container in a real engine.</summary>
[Collection(OneHostCollection.Name)]
public sealed class LabelTests(SharedHost host)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("8080:80")]
    [InlineData(",")]
    [InlineData("")]
    public async Task A_label_that_names_no_port_registers_none_and_is_warned_of(string label)
    {
        AgentLab lab = await host.GetAsync();
        string wrong = await lab.Engine.RunAsync(WithPorts($"wrong-{label.Length}", label));
        string partly = await lab.Engine.RunAsync(WithPorts($"partly-{label.Length}", "8080,80800"));

        var seen = new List<SeenChange>();
        do
            seen.Add(await lab.NextAsync());
        while (seen[^1].Id != partly);

        Assert.DoesNotContain(seen, change => change.Id == wrong);
        JsonElement endpoint = Assert.Single(seen[^1].Instance.GetProperty("endpoints").EnumerateArray());
        Assert.Equal(8080, endpoint.GetProperty("port").GetInt32());
        string warning = await lab.Agent.ReadErrorAsync($"'wrong-{label.Length}' has a label that cannot be used");
        Assert.Contains($"'{label}' in coord.port", warning, StringComparison.Ordinal);
        await lab.Engine.Client.RemoveAsync(wrong, force: true);
        await lab.Engine.Client.RemoveAsync(partly, force: true);
        await lab.WaitForRemovalAsync(partly);
    }

    [Fact]
    public async Task Callers_of_the_service_get_a_port_of_TCP()
    {
        AgentLab lab = await host.GetAsync();
        await using CoordinationClient client = await lab.ConnectAsync();

        // In this network the ports count as published. Nothing listens on them.
        string id = await lab.Engine.RunAsync(TestImage.SpecOf("mixed") with
        {
            Network = "host",
            Labels = new Dictionary<string, string> { ["coord.service"] = "mixed", ["coord.port"] = "53/udp,8080" },
        });
        await lab.NextOfAsync(id);
        await using ServiceResolver resolver =
            await client.Containers("/lab/services").ServicesOf().ResolveAsync("mixed", cancellationToken: Token);
        using ServicePick pick = await resolver.PickAsync(cancellationToken: Token);

        Assert.Equal(8080, pick.Instance.Port);
        await lab.Engine.Client.RemoveAsync(id, force: true);
        await lab.WaitForRemovalAsync(id);
    }

    [Theory]
    [InlineData("SIGALRM")]
    [InlineData("SIGRTMAX-2")]
    public async Task A_container_drains_at_its_own_stop_signal(string signal)
    {
        AgentLab lab = await host.GetAsync();
        string id = await lab.Engine.RunAsync(
            TestImage.SpecOf(signal) with { Command = ["sleep", "1000000"], StopSignal = signal });
        Assert.Equal("add running ready", (await lab.NextOfAsync(id)).Text);

        await lab.Engine.DoAsync(id, $"kill?signal={signal}"); // It does not listen.
        await lab.Engine.DoAsync(id, $"rename?name={signal}-2"); // So there is a change in any case.

        Assert.Equal("update running draining", (await lab.NextOfAsync(id)).Text);
        await lab.Engine.Client.RemoveAsync(id, force: true);
        await lab.WaitForRemovalAsync(id);
    }

    private static ContainerSpec WithPorts(string name, string label) => TestImage.SpecOf(name) with
    {
        Ports = [new ContainerPort { Port = 22 }, new ContainerPort { Port = 8080 }],
        Labels = new Dictionary<string, string> { ["coord.port"] = label },
    };
}
