using System.Diagnostics;
using Coordination.Transports.InMemory;

namespace Coordination.Interop.Tests.Tcp;

/// <summary>The tests that kazoo's authors wrote for their client and its recipes, against our server.</summary>
public sealed class KazooSuiteTests
{
    // All but what needs a reconfiguration, a lost quorum, a server that is stopped, or another package than kazoo.
    private const string Which = "not TestReconfig and not TestReadOnlyMode and not update_host_list"
        + " and not request_queuing_session and not Gevent and not Eventlet";

    private static readonly string[] Suite =
    [
        "--quiet", "-p", "kazoo_on_ours", "--show-capture=no", "--disable-warnings", "-k", Which, "--pyargs",
        "kazoo.tests",
    ];

    // As the tests have them.
    private static readonly Dictionary<string, string> Users = new()
    {
        ["super"] = "super_secret",
        ["jaasuser"] = "jaas_password",
    };

    // They take a minute or two. kazoo_on_ours.py limits each single test.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(15);

    // Of pytest.
    private const int SomeFailed = 1;

    // Many give kazoo a tenth of a second for what it does, which a busy machine has not. So those that fail are run
    // again by themselves: what our server does wrong fails every time.
    private const int Retries = 5;

    [Fact]
    public async Task Kazoos_own_tests_pass()
    {
        string? python = await Python.FindAsync("import kazoo.tests, mock, objgraph, puresasl, pytest");
        Counterpart.Require(python is null
            ? "kazoo's tests lack something (apt-get install python3-{kazoo,pure-sasl,pytest,mock,objgraph})."
            : null);
        var options = new InMemoryEnsembleOptions { SuperSaslUsers = ["super"] };
        options.Limits.ConnectionsPerAddress = 0;
        await using OurServer server = OurServer.Start(options, served => served.SaslUsers = Users);
        DirectoryInfo memory = Directory.CreateTempSubdirectory("coordination-kazoo-");
        try
        {
            string[] command = [python!, "-m", "pytest", "-o", $"cache_dir={memory.FullName}"]; // Not null: required.
            (int exitCode, string output, string errors) = await RunAsync(server, command);
            for (int retry = 0; exitCode == SomeFailed && retry < Retries; retry++)
            {
                TestLog.Print(output);
                (exitCode, output, errors) = await RunAsync(server, [.. command, "--last-failed"]);
            }

            Assert.True(exitCode == 0, output + errors);
        }
        finally
        {
            memory.Delete(recursive: true);
        }
    }

    private static Task<(int ExitCode, string Output, string Errors)> RunAsync(OurServer server, string[] command) =>
        OtherProgram.RunAsync(
            new ProcessStartInfo(command[0], [.. command[1..], .. Suite])
            {
                Environment =
                {
                    ["PYTHONPATH"] = Path.Combine(AppContext.BaseDirectory, "Tcp"),
                    ["PYTHONDONTWRITEBYTECODE"] = "1",
                    ["KAZOO_SERVER"] = server.ConnectString,
                    ["ZOOKEEPER_VERSION"] = "3.8.0",
                    ["ZOOKEEPER_JAAS_AUTH"] = "digest",
                },
                WorkingDirectory = AppContext.BaseDirectory,
            },
            Patience);
}
