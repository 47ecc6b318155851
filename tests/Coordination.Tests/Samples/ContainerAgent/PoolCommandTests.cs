using System.Text.Json;

namespace Coordination.Tests.Samples.ContainerAgent;

/// <summary>The sub-commands of <c>pool</c>, and what they show each other.</summary>
public sealed class PoolCommandTests(SampleTree tree) : IClassFixture<SampleTree>, IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-pool-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Slices_are_claimed_resized_and_released_and_every_change_is_shown()
    {
        TestScale.SkipIfQuick();
        string[] place = tree.NextPlace();
        await using AgentProcess audit = AgentProcess.Start(["pool", "slices", .. place, "--follow"]);
        Assert.Equal("synced", Text(await audit.ReadAsync(), "op"));
        await using AgentProcess host = await StartHostAsync(place);
        await AddTenantAsync(place, "shop", "--quota", "cpu=800");
        Assert.Equal(
            """{"name":"h1","capacity":{"cpu":1000,"mem":1000,"disk":0,"net":0}}""",
            (await audit.ReadAsync()).GetProperty("host").GetRawText());
        Assert.Equal(
            """{"name":"shop","weight":2,"quota":{"cpu":800}}""",
            (await audit.ReadAsync()).GetProperty("tenant").GetRawText());

        await using AgentProcess work = await AgentProcess.StartReadyAsync(["pool", "work", .. place]);
        string? slice = Text(await work.AskAsync("""{"op":"claim","tenant":"shop","cpu":500,"mem":10}"""), "slice");
        JsonElement added = await audit.ReadAsync();
        JsonElement[] refused =
        [
            await work.AskAsync("""{"op":"claim","tenant":"shop","cpu":400}"""),
            await work.AskAsync("""{"op":"claim","tenant":"nobody","cpu":1}"""),
            await work.AskAsync($$"""{"op":"resize","slice":"{{slice}}","cpu":900}"""),
            await work.AskAsync("""{"op":"claim","tenant":"shop"}"""),
        ];
        JsonElement resized = await work.AskAsync($$"""{"op":"resize","slice":"{{slice}}","cpu":700}""");
        JsonElement updated = await audit.ReadAsync();
        JsonElement released = await work.AskAsync($$"""{"op":"release","slice":"{{slice}}"}""");
        JsonElement[] changes = [added, updated, await audit.ReadAsync()];
        SampleRun report = await AgentProcess.RunAsync(["pool", "report", .. place]);

        Assert.Equal(["quota", "tenant", "quota", "request"], refused.Select(answer => Text(answer, "error")));
        Assert.Equal((slice, slice), (Text(resized, "slice"), Text(released, "slice")));
        Assert.Equal(["add", "update", "remove"], changes.Select(change => Text(change, "op")));
        Assert.Equal([500, 700, 700], changes.Select(change => Slice(change).GetProperty("cpu").GetInt64()));
        Assert.All(changes, change => Assert.Equal(slice, Text(Slice(change), "id")));
        Assert.Equal(changes.Select(Zxid).Distinct().Order(), changes.Select(Zxid));
        Assert.Equal(0, Parse(report.Output).GetProperty("slices").GetInt32());
        Assert.Equal((0, 0, 0), (await work.EndAsync(), await host.EndAsync(), await audit.EndAsync()));
    }

    [Fact]
    public async Task Lines_that_come_at_once_are_answered_in_order_and_the_end_gives_all_back()
    {
        TestScale.SkipIfQuick();
        string[] place = tree.NextPlace();
        await using AgentProcess host = await StartHostAsync(place);
        await AddTenantAsync(place, "shop");
        string input = string.Concat(Enumerable.Repeat("{\"op\":\"claim\",\"tenant\":\"shop\",\"cpu\":300}\n", 4))
            + "{\n{\"op\":\"what\"}\n\n{\"op\":\"release\",\"slice\":\"a.1\"}\n"
            + "{\"op\":\"claim\",\"tenant\":\"shop\",\"strategy\":\"best\"}\n";

        await using AgentProcess work = await AgentProcess.StartReadyAsync(["pool", "work", .. place]);
        (int exitCode, string[] answers) = await work.FinishAsync(input);
        SampleRun report = await AgentProcess.RunAsync(["pool", "report", .. place]);

        Assert.Equal(0, exitCode);
        string?[] errors = [.. answers.Select(line => Text(Parse(line), "error"))];
        // Claims that come together are made together, so any of them may be the one without room.
        Assert.Equal([null, null, null, "capacity"], errors.Take(4).Order(StringComparer.Ordinal));
        Assert.Equal(["request", "request", "slice", "request"], errors.Skip(4));
        JsonElement used = Parse(report.Output);
        Assert.Equal((1, 0), (used.GetProperty("hosts").GetInt32(), used.GetProperty("slices").GetInt32()));
        Assert.Equal(
            """{"cpu":0,"mem":0,"disk":0,"net":0}""", used.GetProperty("utilisation").GetRawText());
    }

    [Fact]
    public async Task The_slices_of_a_host_end_with_it_in_one_step()
    {
        TestScale.SkipIfQuick();
        string[] place = tree.NextPlace();
        await AddTenantAsync(place, "shop");
        await using AgentProcess host = await StartHostAsync(place);
        await using AgentProcess work = await AgentProcess.StartReadyAsync(["pool", "work", .. place]);
        string? slice = Text(await work.AskAsync("""{"op":"claim","tenant":"shop","cpu":500}"""), "slice");
        await using AgentProcess audit = AgentProcess.Start(["pool", "slices", .. place, "--follow"]);
        while (Text(await audit.ReadAsync(), "op") != "synced")
        {
            // What there is at first.
        }

        Assert.Equal(0, await host.EndAsync());
        JsonElement[] removed = [await audit.ReadAsync(), await audit.ReadAsync()];

        Assert.Equal(["remove", "remove"], removed.Select(line => Text(line, "op")));
        Assert.Equal(("h1", slice), (Text(removed[0], "name"), Text(removed[1], "id")));
        Assert.Equal(Zxid(removed[0]), Zxid(removed[1]));
    }

    [Fact]
    public async Task Nothing_changes_when_a_host_is_killed_and_continues_its_session()
    {
        TestScale.SkipIfQuick();
        string[] place = tree.NextPlace();
        string[] state = ["--state", Path.Combine(_folder.FullName, "session")];
        await using AgentProcess killed = await StartHostAsync([.. place, .. state]);
        await using AgentProcess audit = AgentProcess.Start(["pool", "slices", .. place, "--follow"]);
        Assert.Equal("add", Text(await audit.ReadAsync(), "op"));
        Assert.Equal("synced", Text(await audit.ReadAsync(), "op"));

        await killed.KillAsync();
        await using AgentProcess next = await StartHostAsync([.. place, .. state]);
        await AddTenantAsync(place, "shop");

        Assert.True((await audit.ReadAsync()).TryGetProperty("tenant", out _));
        Assert.Equal(0, await next.EndAsync());
        Assert.Equal("h1", Text(await audit.ReadAsync(), "name"));
    }

    private static Task<AgentProcess> StartHostAsync(string[] arguments) => AgentProcess.StartReadyAsync(
    [
        "pool", "host", .. arguments, "--name", "h1", "--cpu", "1000", "--mem", "1000", "--disk", "0", "--net", "0",
        "--session-ms", "30000",
    ]);

    private static async Task AddTenantAsync(string[] place, string name, params string[] quota)
    {
        SampleRun run = await AgentProcess.RunAsync(
            ["pool", "tenant", .. place, "--name", name, "--weight", "2", .. quota]);
        Assert.True(run is { ExitCode: 0, Output: "" }, run.Errors); // It warns if the server is slow.
    }

    private static JsonElement Parse(string line)
    {
        using JsonDocument document = JsonDocument.Parse(line);
        return document.RootElement.Clone();
    }

    private static JsonElement Slice(JsonElement line) => line.GetProperty("slice");

    private static long Zxid(JsonElement line) => line.GetProperty("zxid").GetInt64();

    private static string? Text(JsonElement line, string name) =>
        line.TryGetProperty(name, out JsonElement value) ? value.GetString() : null;
}
