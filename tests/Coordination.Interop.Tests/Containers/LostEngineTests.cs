namespace Coordination.Interop.Tests.Containers;

/// <summary>An engine is killed, frozen or stopped, and comes back.</summary>
public sealed class LostEngineTests
{
    [Theory]
    [InlineData(60_000, "update running ready")]
    [InlineData(2_000, "remove", "add running ready")]
    public async Task Containers_outlive_a_killed_engine_and_are_shown_as_unknown_meanwhile(
        int graceMs, params string[] rest)
    {
        await using AgentLab lab =
            await AgentLab.StartForSlowTestAsync(graceMs: graceMs, options: ["--live-restore"]);
        string id = await lab.Engine.RunAsync(TestImage.SpecOf("survivor"));
        SeenChange added = await lab.NextOfAsync(id);

        await lab.Engine.KillAsync();
        SeenChange lost = await lab.NextOfAsync(id);
        if (rest[0] != "remove")
        {
            Assert.Equal("update unknown", lost.Text);
        }
        else
        {
            // On a slow machine the container may be gone before anybody looks.
            if (lost.Text == "update unknown")
                lost = await lab.NextOfAsync(id);
            Assert.Equal("remove", lost.Text);
        }

        await lab.Engine.StartAgainAsync();

        SeenChange back = await lab.NextOfAsync(id);
        Assert.Equal((rest[^1], added.StartedAt), (back.Text, back.StartedAt));
    }

    [Fact]
    public async Task Containers_of_a_frozen_engine_are_shown_as_unknown_until_it_goes_on()
    {
        await using AgentLab lab = await AgentLab.StartForSlowTestAsync(timeoutMs: 10_000);
        string id = await lab.Engine.RunAsync(TestImage.SpecOf("frozen"));
        Assert.Equal("add running ready", (await lab.NextOfAsync(id)).Text);

        await lab.Engine.FreezeAsync();
        Assert.Equal("update unknown", (await lab.NextOfAsync(id)).Text);
        await lab.Engine.ThawAsync();

        Assert.Equal("update running ready", (await lab.NextOfAsync(id)).Text);
    }

    [Fact]
    public async Task An_engine_that_is_stopped_takes_its_containers_with_it()
    {
        await using AgentLab lab = await AgentLab.StartForSlowTestAsync(graceMs: 2_000);
        string id = await lab.Engine.RunAsync(TestImage.SpecOf("stopped"));
        Assert.Equal("add running ready", (await lab.NextOfAsync(id)).Text);

        await lab.Engine.EndAsync();

        await lab.WaitForRemovalAsync(id);
    }
}
