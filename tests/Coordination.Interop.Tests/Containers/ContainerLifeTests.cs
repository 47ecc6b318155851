using Coordination.Recipes.Containers.Engines;

namespace Coordination.Interop.Tests.Containers;

/// <summary>What the tree shows while a container of a real engine lives, and dies.</summary>
[Collection(OneHostCollection.Name)]
public sealed class ContainerLifeTests(SharedHost host)
{
    [Fact]
    public async Task A_container_is_followed_from_its_start_to_its_end()
    {
        AgentLab lab = await host.GetAsync();
        ContainerSpec deaf = TestImage.SpecOf("life") with { Command = ["sleep", "1000000"] };

        string id = await lab.Engine.RunAsync(deaf);
        SeenChange added = await lab.NextOfAsync(id);
        Assert.Equal(("add running ready", "life"), (added.Text, added.Name));
        Assert.Equal("lab", added.Instance.GetProperty("service").GetString());
        Assert.Equal((await lab.Engine.Client.InspectAsync(id))?.StartedAt, added.StartedAt);

        await lab.Engine.DoAsync(id, "rename?name=other");
        Assert.Equal("other", (await lab.NextOfAsync(id)).Name);
        await lab.Engine.Client.KillAsync(id, "SIGTERM"); // It does not listen.
        Assert.Equal("update running draining", (await lab.NextOfAsync(id)).Text);

        await lab.Engine.DoAsync(id, "restart?t=0");
        SeenChange restarted;
        do
            restarted = await lab.NextOfAsync(id);
        while (restarted.StartedAt == added.StartedAt);
        Assert.EndsWith(" running ready", restarted.Text, StringComparison.Ordinal);

        await lab.Engine.Client.KillAsync(id);
        Assert.Equal("remove", (await lab.NextOfAsync(id)).Text);
        await lab.Engine.Client.RemoveAsync(id, force: true);
    }

    // If containerd reports the pause only after its end, Docker tells of both again. So no step may follow these.
    [Fact]
    public async Task A_container_is_not_ready_while_it_is_paused()
    {
        AgentLab lab = await host.GetAsync();
        string id = await lab.Engine.RunAsync(TestImage.SpecOf("paused") with { Command = ["sleep", "1000000"] });
        Assert.Equal("add running ready", (await lab.NextOfAsync(id)).Text);

        await lab.Engine.DoAsync(id, "pause");
        Assert.Equal("update paused", (await lab.NextOfAsync(id)).Text);
        await lab.Engine.DoAsync(id, "unpause");
        Assert.Equal("update running ready", (await lab.NextOfAsync(id)).Text);

        await lab.Engine.Client.RemoveAsync(id, force: true);
        await lab.WaitForRemovalAsync(id);
    }

    [Fact]
    public async Task A_container_is_ready_while_its_health_check_succeeds()
    {
        AgentLab lab = await host.GetAsync();
        DirectoryInfo state = Directory.CreateTempSubdirectory("coordination-health-");
        string healthy = Path.Combine(state.FullName, "healthy");
        string id = await lab.Engine.RunAsync(TestImage.SpecOf("checked") with
        {
            Mounts = [new ContainerMount { Source = state.FullName, Target = "/state", IsReadOnly = true }],
            HealthCheck = new ContainerHealthCheck
            {
                Command = ["/bin/busybox", "test", "-e", "/state/healthy"],
                Interval = TimeSpan.FromMilliseconds(200),
                StartPeriod = TimeSpan.FromMinutes(1), // A slow machine does not make it unhealthy first.
                Retries = 1,
            },
        });

        Assert.Equal("add running starting", (await lab.NextOfAsync(id)).Text);
        await File.WriteAllTextAsync(healthy, "");
        Assert.Equal("update running healthy ready", (await lab.NextOfAsync(id)).Text);
        File.Delete(healthy);
        Assert.Equal("update running unhealthy", (await lab.NextOfAsync(id)).Text);

        await lab.Engine.Client.RemoveAsync(id, force: true);
        await lab.WaitForRemovalAsync(id);
        state.Delete(recursive: true);
    }

    [Fact]
    public async Task A_container_that_uses_too_much_memory_is_removed()
    {
        AgentLab lab = await host.GetAsync();
        const string grow = "trap 'x=aaaa; while :; do x=$x$x; done' USR1; echo set; /bin/busybox sleep 1000000 & wait";
        string id = await lab.Engine.RunAsync(TestImage.SpecOf("greedy") with
        {
            Command = ["sh", "-c", grow],
            Limits = new ContainerLimits { MemoryBytes = 16 << 20 },
        });
        Assert.Equal("add running ready", (await lab.NextOfAsync(id)).Text);

        // Before it has set the trap, the signal would be lost.
        var follow = new ContainerLogOptions { Follow = true };
        Assert.Equal("set", (await lab.Engine.Client.ReadLogsAsync(id, follow).FirstAsync()).Text);
        await lab.Engine.Client.KillAsync(id, "SIGUSR1");

        Assert.Equal("remove", (await lab.NextOfAsync(id)).Text);
        Assert.Equal(137, (await lab.Engine.Client.InspectAsync(id))?.ExitCode); // By SIGKILL.
        await lab.Engine.Client.RemoveAsync(id, force: true);
    }
}
