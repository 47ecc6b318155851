namespace Coordination.Tests.Samples;

/// <summary>The command line of <c>samples/VirtualIp</c>: what it does not take.</summary>
public sealed class VirtualIpArgumentTests
{
    private const string Usual = "--interface none --vrid 51 --priority 100 --vip 10.0.0.100/24";

    private static readonly (string Named, string Arguments)[] All =
    [
        ("--vip is missing", "--interface none --vrid 51 --priority 100"),
        ("--interface is missing", "--vrid 51 --priority 100 --vip 10.0.0.100/24"),
        ("--vrid is missing", "--interface none --priority 100 --vip 10.0.0.100/24"),
        ("--vrid: '256'", "--interface none --vrid 256 --priority 100 --vip 10.0.0.100/24"),
        ("--priority: '0'", "--interface none --vrid 51 --priority 0 --vip 10.0.0.100/24"),
        ("'10.0.0.100/33'", "--interface none --vrid 51 --priority 100 --vip 10.0.0.100/33"),
        ("'web'", Usual + " --vip web"),
        ("--version: version 2 has no IPv6", "--interface none --vrid 51 --priority 1 --vip ::5/64 --version 2"),
        ("--version: '4'", Usual + " --version 4"),
        ("--advert-ms: '15'", Usual + " --advert-ms 15"),
        ("--advert-ms: '40960'", Usual + " --advert-ms 40960"),
        ("--advert-ms: '1500'", Usual + " --version 2 --advert-ms 1500"),
        ("--preempt: 'yes'", Usual + " --preempt yes"),
        ("--state: 'MASTER'", Usual + " --state MASTER"),
        ("--checksum: 'none'", Usual + " --checksum none"),
        ("--unicast-peer: 'host'", Usual + " --unicast-peer host"),
        ("--garp-repeat: '0'", Usual + " --garp-repeat 0"),
        ("--vip-lifetime-s has no value", Usual + " --vip-lifetime-s"),
        ("--path: 'x'", Usual + " --connect localhost:2181 --path x"),
        ("--colour", Usual + " --colour red"),
        ("-- is unknown", Usual + " -- id"),
        ("'abc' is no priority", "host abc"),
        ("gateway has other arguments", "gateway 100 10.0.0.100/24"),
    ];

    public static TheoryData<string, string> Mistakes => [.. TestScale.Rows(oneIn: 7, All)];

    [Theory, MemberData(nameof(Mistakes))]
    public async Task A_wrong_argument_is_named_on_one_line(string named, string arguments)
    {
        SampleRun run = await SampleRun.OfAsync(
            "VirtualIp", TestContext.Current.CancellationToken, arguments.Split(' '));

        Assert.Equal((2, ""), (run.ExitCode, run.Output));
        Assert.Contains(named, Assert.Single(run.Errors.TrimEnd().Split('\n')), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_help_names_the_arguments()
    {
        SampleRun run = await SampleRun.OfAsync("VirtualIp", TestContext.Current.CancellationToken, "--help");

        Assert.Equal((0, ""), (run.ExitCode, run.Errors));
        IEnumerable<string> flags = All.SelectMany(static mistake => mistake.Arguments.Split(' '))
            .Where(static word => word.StartsWith("--", StringComparison.Ordinal) && word != "--colour");
        Assert.All(flags, flag => Assert.Contains(flag, run.Output, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_interface_that_does_not_exist_is_a_failure()
    {
        SampleRun run = await SampleRun.OfAsync("VirtualIp", TestContext.Current.CancellationToken, Usual.Split(' '));

        Assert.Equal((1, ""), (run.ExitCode, run.Output));
        Assert.Single(run.Errors.TrimEnd().Split('\n'));
    }
}
