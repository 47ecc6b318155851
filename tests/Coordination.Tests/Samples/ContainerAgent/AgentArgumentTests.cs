namespace Coordination.Tests.Samples.ContainerAgent;

/// <summary>The command line of <c>samples/ContainerAgent</c>: what it does not take.</summary>
public sealed class AgentArgumentTests
{
    private const string Place = " --connect localhost:2181 --root /lab";
    private const string Agent = "agent" + Place + " --engine unix:///none --host h1";
    private const string Host = "pool host" + Place + " --name h1 --cpu 1 --mem 1 --disk 1";

    private static readonly (string Named, string Arguments)[] All =
    [
        ("--host is missing", "agent" + Place + " --engine unix:///none"),
        ("--net is missing", Host),
        ("one of: tree, agent, instances, pool", ""),
        ("frobnicate", "frobnicate"),
        ("one of: host, tenant, work", "pool"),
        ("pool: 'x'", "pool x"),
        ("--listen is missing", "tree --data d"),
        ("--listen: '127.0.0.1'", "tree --data d --listen 127.0.0.1"),
        ("--tick-ms: '0'", "tree --data d --listen 127.0.0.1:0 --tick-ms 0"),
        ("--connect is missing", "instances --root /lab"),
        ("--connect: 'x:y'", "instances --root /lab --connect x:y"),
        ("--root: 'lab'", "instances --connect localhost --root lab"),
        ("--engine: 'none'", "agent" + Place + " --host h1 --engine none"),
        ("--expose: 'some'", Agent + " --expose some"),
        ("--resync-ms: '1'", Agent + " --resync-ms 1"),
        ("--engine-timeout-ms: '600001'", Agent + " --engine-timeout-ms 600001"),
        ("--session-ms: 'x'", Agent + " --session-ms x"),
        ("--name: 'a/b'", "pool host" + Place + " --name a/b --cpu 1 --mem 1 --disk 1 --net 1"),
        ("--net: '-1'", Host + " --net -1"),
        ("--weight: '0'", "pool tenant" + Place + " --name t --weight 0"),
        ("--quota: 'cpu'", "pool tenant" + Place + " --name t --weight 1 --quota cpu"),
        ("--quota: 'gpu'", "pool tenant" + Place + " --name t --weight 1 --quota cpu=1,gpu=1"),
        ("--follow", "pool report" + Place + " --follow"),
        ("-- is unknown", "pool report" + Place + " -- id"),
    ];

    public static TheoryData<string, string> Mistakes => [.. TestScale.Rows(oneIn: 11, All)];

    [Theory, MemberData(nameof(Mistakes))]
    public async Task A_wrong_argument_is_named_on_one_line(string named, string arguments)
    {
        SampleRun run = await AgentProcess.RunAsync(arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries));

        Assert.Equal((2, ""), (run.ExitCode, run.Output));
        Assert.Contains(named, Assert.Single(run.Errors.TrimEnd().Split('\n')), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Agent)]
    [InlineData(Host + " --net 1")]
    public async Task An_empty_name_of_the_state_file_is_refused(string arguments)
    {
        // The last argument is wrong too, so that the command never connects.
        SampleRun run = await AgentProcess.RunAsync([.. arguments.Split(' '), "--state", "", "--unknown"]);

        Assert.Equal((2, "--state is empty"), (run.ExitCode, run.Errors.TrimEnd()));
    }

    [Fact]
    public async Task The_help_needs_no_other_argument()
    {
        SampleRun run = await AgentProcess.RunAsync("agent", "--help");

        Assert.Equal((0, ""), (run.ExitCode, run.Errors));
        Assert.Contains("--engine unix://SOCKET", run.Output, StringComparison.Ordinal);
    }
}
