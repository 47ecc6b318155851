using Coordination.Recipes.Containers.Instances;
using Coordination.Tests.Samples.ContainerAgent;

namespace Coordination.Interop.Tests.Containers;

/// <summary>A host gets a second agent while the first still runs.</summary>
public sealed class ReplacedAgentTests
{
    [Fact]
    public async Task A_replaced_agent_leaves_its_registrations_to_the_later_one()
    {
        await using AgentLab lab = await AgentLab.StartForSlowTestAsync();
        await using CoordinationClient client = await lab.ConnectAsync();
        ContainerDirectory containers = client.Containers("/lab/services");
        string id = await lab.Engine.RunAsync(TestImage.SpecOf("kept"));
        Assert.Equal("add running ready", (await lab.NextOfAsync(id)).Text);

        // The later agent can register nothing before the earlier one has ended.
        await lab.Engine.FreezeAsync();
        await using AgentProcess later =
            AgentProcess.Start(["agent", .. lab.Place, "--engine", lab.Engine.Address, "--host", AgentLab.Host]);
        int exitCode = await lab.Agent.WaitForExitAsync();
        IReadOnlyList<ContainerInstance> left = await containers.GetAsync();
        await lab.Engine.ThawAsync();
        await later.WaitUntilReadyAsync();

        Assert.Equal(1, exitCode);
        Assert.Equal(id, Assert.Single(left).Id);
        Assert.True(Assert.Single(await containers.GetAsync()).IsReady);
        Assert.Equal(0, await later.EndAsync());
        Assert.Empty(await containers.GetAsync()); // The registration has belonged to the later agent.
    }
}
