using Coordination.Tests.Samples;

namespace Coordination.Tests.Load;

public sealed class LoadToolTests
{
    private const string Tool = "Coordination.Load";

    private static readonly string Seconds = TestScale.Factor > 1 ? "0.3" : "0.1";

    private static readonly string[] All =
    [
        "run --depht 20",
        "run --depth many",
        "run --server another",
        "compare --only gets",
        "compare --tick-ms 4",
        "compare --engine docker",
        "climb",
        "herd --server ours",
    ];

    public static TheoryData<string> Mistakes => [.. TestScale.Rows(oneIn: 3, All)];

    [Fact]
    public async Task Every_load_runs_on_our_server_without_an_error()
    {
        SampleRun run = await SampleRun.OfBenchmarkAsync(
            Tool, TestContext.Current.CancellationToken, "smoke", "--seconds", Seconds);

        Assert.Equal((0, ""), (run.ExitCode, run.Errors));
        Assert.Equal(17, run.Lines.Count(line => line.EndsWith(" 0", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("bare", "mix")]
    [InlineData("bare", "create")]
    [InlineData("bare-durable", "mix")]
    [InlineData("bare-cluster", "set")]
    public async Task A_bare_server_answers_many_requests_at_once_without_an_error(string server, string operation)
    {
        TestScale.SkipIfQuick();
        SampleRun run = await SampleRun.OfBenchmarkAsync(
            Tool, TestContext.Current.CancellationToken,
            "run", "--server", server, "--operation", operation, "--size", "300", "--warm-up", "0.1", "--seconds", "1");

        Assert.Equal((0, ""), (run.ExitCode, run.Errors));
    }

    [Fact]
    public async Task A_comparison_with_an_IO_error_fails_and_the_next_one_runs()
    {
        string noFolder = typeof(LoadToolTests).Assembly.Location;

        SampleRun run = await SampleRun.OfBenchmarkAsync(
            Tool, TestContext.Current.CancellationToken,
            "compare", "--only", "start,restart-filled", "--zk-data", noFolder);

        Assert.Equal(1, run.ExitCode);
        Assert.Contains("start failed: ", run.Errors, StringComparison.Ordinal);
        Assert.Contains("restart-filled failed: ", run.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cache_is_filled_and_follows_without_an_error()
    {
        TestScale.SkipIfQuick();
        SampleRun run = await SampleRun.OfBenchmarkAsync(
            Tool, TestContext.Current.CancellationToken,
            "cache", "--znodes", "500", "--rate", "1000", "--seconds", "0.3", "--rounds", "1");

        Assert.Equal((0, ""), (run.ExitCode, run.Errors));
        Assert.Contains(run.Lines, line => line.EndsWith("0 znodes wrong", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_balancer_is_compared_with_a_bare_relay()
    {
        TestScale.SkipIfQuick();
        SampleRun run = await SampleRun.OfBenchmarkAsync(
            Tool, TestContext.Current.CancellationToken,
            "compare", "--only", "relay", "--rounds", "1", "--seconds", "0.2", "--warm-up", "0.1",
            "--first-warm-up", "0.2");

        Assert.Equal("", run.Errors);
        Assert.Contains(
            run.Lines, line => line.StartsWith("relay: MiB per second: balancer", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_durable_server_is_compared_with_its_disk()
    {
        TestScale.SkipIfQuick();
        SampleRun run = await SampleRun.OfBenchmarkAsync(
            Tool, TestContext.Current.CancellationToken,
            "compare", "--only", "disk-limit", "--rounds", "1", "--seconds", "0.2", "--warm-up", "0.05",
            "--first-warm-up", "0.2");

        Assert.Equal("", run.Errors);
        string[] withDisk = [.. run.Lines.Where(line => line.Contains(", disk alone ", StringComparison.Ordinal))];
        Assert.Equal(4, withDisk.Count(line => line.Contains("per second: ours", StringComparison.Ordinal)));
        Assert.Equal(12, withDisk.Count(line => line.Contains("per second: bare server", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("herd --only resize --clients 8", "resize: 8 of 8 done")]
    [InlineData("herd --only large-value --clients 3", "large-value: 3 of 3 done")]
    [InlineData("herd --only leader-ended --clients 3", "leader-ended: 3 of 3 done")]
    [InlineData("growth --columns 2 --seconds 0.01", "  a set that fires one ")]
    [InlineData("compare --only busy-set --rounds 1 --seconds 0.3 --warm-up 0.1 --first-warm-up 0.4", "busy-set: p99")]
    [InlineData("compare --only snapshot --rounds 1 --seconds 0.3 --first-warm-up 0.1", "snapshot: bare server: ")]
    public async Task Costs_and_latencies_are_measured(string commandLine, string line)
    {
        TestScale.SkipIfQuick();
        SampleRun run = await SampleRun.OfBenchmarkAsync(
            Tool, TestContext.Current.CancellationToken, commandLine.Split(' '));

        Assert.Equal("", run.Errors);
        Assert.Contains(run.Lines, one => one.StartsWith(line, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_herd_that_is_not_done_in_time_fails()
    {
        TestScale.SkipIfQuick();
        SampleRun run = await SampleRun.OfBenchmarkAsync(
            Tool, TestContext.Current.CancellationToken,
            "herd", "--only", "lock", "--clients", "50", "--seconds", "0.0001");

        Assert.Equal((1, ""), (run.ExitCode, run.Errors));
        Assert.Contains(run.Lines, line => line.StartsWith("lock: 0 of 50 done ", StringComparison.Ordinal));
        Assert.Contains(run.Lines, line => line.EndsWith("The time is over.", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("pool", "pool: per second: ours in memory ")]
    [InlineData("pool-packing", "pool-packing: requests placed, ‰: pool ")]
    public async Task Resource_pools_are_measured(string comparison, string verdict)
    {
        TestScale.SkipIfQuick();
        SampleRun run = await SampleRun.OfBenchmarkAsync(
            Tool, TestContext.Current.CancellationToken,
            "compare", "--only", comparison, "--rounds", "1", "--seconds", "0.5", "--warm-up", "0.1",
            "--first-warm-up", "0.5");

        Assert.Equal("", run.Errors);
        Assert.Contains(run.Lines, line => line.StartsWith(verdict, StringComparison.Ordinal));
    }

    [Theory, MemberData(nameof(Mistakes))]
    public async Task A_wrong_command_line_is_named(string commandLine)
    {
        string[] arguments = commandLine.Split(' ');
        SampleRun run = await SampleRun.OfBenchmarkAsync(
            Tool, TestContext.Current.CancellationToken, arguments);

        Assert.Equal((2, ""), (run.ExitCode, run.Output));
        Assert.Contains(arguments[^1] == "20" ? arguments[^2] : arguments[^1], run.Errors, StringComparison.Ordinal);
    }
}
