namespace Coordination.Interop.Tests.Containers;

/// <summary>An agent is killed while the containers of its engine run on.</summary>
[Collection(OneHostCollection.Name)]
public sealed class AgentRestartTests(SharedHost host)
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Others_see_no_change_when_the_next_agent_comes_in_time(bool keepsSession)
    {
        AgentLab lab = await host.GetAsync();
        string kept = await lab.Engine.RunAsync(TestImage.SpecOf("kept"));
        Assert.Equal("add running ready", (await lab.NextOfAsync(kept)).Text);

        await lab.RestartAgentAsync(keepsSession);
        string later = await lab.Engine.RunAsync(TestImage.SpecOf("later"));

        var seen = new List<SeenChange>();
        do
            seen.Add(await lab.NextAsync());
        while (seen[^1].Id != later);
        Assert.DoesNotContain(seen, change => change.Id == kept);
        await lab.Engine.Client.RemoveAsync(kept, force: true);
        await lab.WaitForRemovalAsync(kept);
        await lab.Engine.Client.RemoveAsync(later, force: true);
        await lab.WaitForRemovalAsync(later);
    }
}
