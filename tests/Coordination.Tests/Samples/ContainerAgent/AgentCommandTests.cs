using System.Text.Json;

namespace Coordination.Tests.Samples.ContainerAgent;

/// <summary><c>agent</c> and <c>instances</c>: what they register and print of an engine's container.</summary>
public sealed class AgentCommandTests(SampleTree tree) : IClassFixture<SampleTree>, IDisposable
{
    private static readonly string Registered = """
        {"id":"#","host":"h1","name":"web-1","service":"web","tenant":"default","state":"running","health":"none",
        "draining":false,"ready":true,"image":"registry:5000/team/web:1","startedAt":"2020-01-01T00:00:00.123456789Z",
        "endpoints":[{"name":"80/tcp","proto":"tcp","port":80,"hostIp":"10.0.0.7","hostPort":8080,"ip":"172.17.0.2",
        "network":"bridge"}],"tags":["a","b"],"meta":{"k":"v"}}
        """.Replace("#", OneContainerEngine.Id, StringComparison.Ordinal);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-agent-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_container_is_listed_until_its_agent_ends()
    {
        string[] place = tree.NextPlace();
        await using var engine = new OneContainerEngine();
        await using AgentProcess agent = await StartAgentAsync(engine, place);

        SampleRun listed = await AgentProcess.RunAsync(["instances", .. place]);
        int exitCode = await agent.EndAsync();
        SampleRun left = await AgentProcess.RunAsync(["instances", .. place]);

        Assert.Equal((0, 0, 0), (exitCode, listed.ExitCode, left.ExitCode));
        using JsonDocument expected = JsonDocument.Parse(Registered);
        using JsonDocument instance = JsonDocument.Parse(Assert.Single(listed.Output.TrimEnd().Split('\n')));
        Assert.True(JsonElement.DeepEquals(expected.RootElement, instance.RootElement), listed.Output);
        Assert.Equal("", left.Output);
    }

    [Fact]
    public async Task Nothing_changes_when_an_agent_is_killed_and_continues_its_session()
    {
        TestScale.SkipIfQuick();
        string[] place = tree.NextPlace();
        string[] state = ["--state", Path.Combine(_folder.FullName, "session")];
        await using var engine = new OneContainerEngine();
        await using AgentProcess killed = await StartAgentAsync(engine, [.. place, .. state]);
        await using AgentProcess view = AgentProcess.Start(["instances", .. place, "--follow"]);
        JsonElement added = await view.ReadAsync();
        JsonElement synced = await view.ReadAsync();

        await killed.KillAsync();
        await using AgentProcess next = await StartAgentAsync(engine, [.. place, .. state]);
        await engine.EndContainerAsync();
        JsonElement removed = await view.ReadAsync();

        Assert.Equal(["add", "synced", "remove"], new[] { added, synced, removed }.Select(Op));
        Assert.Equal("web-1", added.GetProperty("instance").GetProperty("name").GetString());
        Assert.Equal(
            (OneContainerEngine.Id, "h1"),
            (removed.GetProperty("id").GetString(), removed.GetProperty("host").GetString()));
        Assert.True(Zxid(added) <= Zxid(synced) && Zxid(synced) < Zxid(removed));
        Assert.Equal((0, 0), (await next.EndAsync(), await view.EndAsync()));
    }

    [Fact]
    public async Task A_later_agent_of_the_host_takes_over_without_a_gap()
    {
        TestScale.SkipIfQuick();
        string[] place = tree.NextPlace();
        await using var engine = new OneContainerEngine();
        await using AgentProcess earlier = await StartAgentAsync(engine, place);

        // The later one never reaches an engine, so it is as slow as it can be.
        await using AgentProcess later = AgentProcess.Start(
            ["agent", .. place, "--engine", $"unix://{_folder.FullName}/none", "--host", "h1"]);
        (int exitCode, _) = await earlier.FinishAsync("");
        SampleRun listed = await AgentProcess.RunAsync(["instances", .. place]);

        Assert.Equal(1, exitCode);
        Assert.Contains(OneContainerEngine.Id, listed.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_agent_removes_its_containers_when_its_terminal_hangs_up()
    {
        TestScale.SkipIfQuick();
        string[] place = tree.NextPlace();
        await using var engine = new OneContainerEngine();
        await using AgentProcess agent = await StartAgentAsync(engine, place);

        int exitCode = await agent.EndAsync("HUP");
        SampleRun left = await AgentProcess.RunAsync(["instances", .. place]);

        Assert.Equal((0, ""), (exitCode, left.Output));
    }

    [Fact]
    public async Task An_address_of_the_host_with_a_port_is_refused()
    {
        await using var engine = new OneContainerEngine();
        await using AgentProcess agent = AgentProcess.Start(
            ["agent", .. tree.NextPlace(), "--engine", engine.Address, "--host", "h1", "--host-ip", "10.0.0.7:80"]);

        await agent.ReadErrorAsync("HostAddress is '10.0.0.7:80'");

        Assert.Equal(2, await agent.WaitForExitAsync());
    }

    [Fact]
    public async Task An_agent_and_a_view_end_when_nobody_reads_their_output()
    {
        TestScale.SkipIfQuick();
        string[] place = tree.NextPlace();
        string socket = Path.Combine(_folder.FullName, "socket");
        await using var engine = new OneContainerEngine();
        await using AgentProcess view = AgentProcess.Start(["instances", .. place, "--follow"]);
        await using AgentProcess agent = AgentProcess.Start(
            ["agent", .. place, "--engine", $"unix://{socket}", "--host", "h1", "--engine-timeout-ms", "600000"]);
        Assert.Equal("synced", Op(await view.ReadAsync()));
        await agent.ReadErrorAsync($"{socket}: There is no such socket");

        // Neither has anything to write until the engine is there.
        view.CloseOutput();
        agent.CloseOutput();
        File.CreateSymbolicLink(socket, new Uri(engine.Address).LocalPath);

        Assert.Equal((1, 1), (await agent.WaitForExitAsync(), await view.WaitForExitAsync()));
        await agent.ReadErrorAsync("Nobody reads the output any more.");
        await view.ReadErrorAsync("Nobody reads the output any more.");
    }

    private static string? Op(JsonElement line) => line.GetProperty("op").GetString();

    private static long Zxid(JsonElement line) => line.GetProperty("zxid").GetInt64();

    private static Task<AgentProcess> StartAgentAsync(OneContainerEngine engine, string[] arguments) =>
        AgentProcess.StartReadyAsync(
        [
            "agent", .. arguments, "--engine", engine.Address, "--host", "h1", "--host-ip", "10.0.0.7",
            "--session-ms", "30000", "--engine-grace-ms", "5000", "--resync-ms", "30000", "--expose", "all",
            "--engine-timeout-ms", "600000",
        ]);
}
