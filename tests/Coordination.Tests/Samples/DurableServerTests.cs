using System.Diagnostics;
using System.Net;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Samples;

/// <summary><c>samples/Server --data</c>: what it has answered is there whatever ends it.</summary>
public sealed class DurableServerTests : IDisposable
{
    private const string Ready = "ready ";

    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-server-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_server_that_was_killed_lost_nothing_that_it_had_answered()
    {
        using (Process first = SampleRun.Start("Server", "--client-port", "0", "--data", _directory))
        {
            await using CoordinationClient client = await ConnectAsync(first);
            for (int i = 0; i < 20; i++)
                await client.CreateAsync($"/{i}");
            first.Kill();
            await first.WaitForExitAsync();
        }

        using Process second = SampleRun.Start("Server", "--client-port", "0", "--data", _directory);
        await using (CoordinationClient again = await ConnectAsync(second))
            Assert.Equal(20 + 1, (await again.GetChildrenAsync("/")).Names.Count);
        second.Kill();
    }

    [Fact]
    public async Task A_directory_that_is_in_use_ends_the_server_at_once_and_is_named()
    {
        TestScale.SkipIfQuick();
        using Process first = SampleRun.Start("Server", "--client-port", "0", "--data", _directory);
        await first.StandardOutput.ReadLineAsync();

        SampleRun second = await SampleRun.OfAsync(
            "Server", TestContext.Current.CancellationToken, "--client-port", "0", "--data", _directory);
        first.Kill();

        Assert.Equal((1, ""), (second.ExitCode, second.Output));
        Assert.Contains(_directory, second.Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ulimit -f 10000; exec \"$@\"", "the file would be too large")]
    [InlineData("exec \"$@\" >&-", "cannot write that to standard output")]
    public async Task A_limit_of_its_shell_is_named(string script, string said)
    {
        TestScale.SkipIfQuick();
        if (OperatingSystem.IsWindows())
            throw TestPlatform.Needs("Linux or macOS");
        using Process server =
            SampleRun.StartBy("bash", ["-c", script, "bash"], "Server", "--client-port", "0", "--data", _directory);
        using var late = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        using CancellationTokenRegistration ending = late.Token.Register(server.Kill);

        string? line;
        do
            line = await server.StandardError.ReadLineAsync();
        while (line?.Contains(said, StringComparison.Ordinal) == false);
        server.Kill();
        await server.WaitForExitAsync();

        Assert.NotNull(line);
    }

    [Fact]
    public async Task A_backup_that_is_asked_for_by_a_signal_becomes_another_server()
    {
        TestScale.SkipIfQuick();
        if (OperatingSystem.IsWindows())
            throw TestPlatform.Needs("Linux or macOS");
        string backup = Path.Combine(_directory, "backup");
        string data = Path.Combine(_directory, "first");
        using (Process first = SampleRun.Start("Server", "--client-port", "0", "--data", data, "--backup", backup))
        {
            await using CoordinationClient client = await ConnectAsync(first);
            await client.CreateAsync("/kept");
            using Process signal = Process.Start("kill", ["-HUP", $"{first.Id}"]);
            while (await first.StandardError.ReadLineAsync() is { } line)
            {
                if (line.Contains("Saved all", StringComparison.Ordinal))
                    break;
            }

            first.Kill();
        }

        string other = Path.Combine(_directory, "second");
        using Process second = SampleRun.Start("Server", "--client-port", "0", "--data", other, "--restore", backup);
        await using (CoordinationClient client = await ConnectAsync(second))
            Assert.NotNull(await client.ExistsAsync("/kept"));
        second.Kill();
    }

    [Fact]
    public async Task Peers_without_authentication_are_refused_beyond_loopback_and_the_flags_are_named()
    {
        TestScale.SkipIfQuick();
        string peers = $"1={IPAddress.Any}:{FreePorts.Draw(1)[0]}";

        SampleRun run = await SampleRun.OfAsync("Server", TestContext.Current.CancellationToken,
            "--client-port", "0", "--data", _directory, "--id", "1", "--peers", peers);

        Assert.Equal((2, ""), (run.ExitCode, run.Output));
        string line = Assert.Single(run.Errors.Trim().Split('\n'));
        Assert.StartsWith($"--peers has {peers}", line, StringComparison.Ordinal);
        Assert.Contains("neither --peer-secret-file nor --peer-tls-cert", line, StringComparison.Ordinal);
    }

    private static async Task<CoordinationClient> ConnectAsync(Process server)
    {
        string ready = await server.StandardOutput.ReadLineAsync() ?? "";
        Assert.StartsWith(Ready, ready, StringComparison.Ordinal);
        return await CoordinationClient.ConnectAsync(new TcpTransport(ConnectionString.Parse(ready[Ready.Length..])));
    }
}
