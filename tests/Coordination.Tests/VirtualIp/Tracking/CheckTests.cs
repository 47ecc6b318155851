using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Tracking;

namespace Coordination.Tests.VirtualIp.Tracking;

/// <summary>Each kind of check, against servers, files and processes that the test has made.</summary>
public sealed class CheckTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-checks-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_port_is_up_while_it_accepts_connections()
    {
        await using var server = new LocalServer("");
        Assert.True((await RunAsync(new TcpCheck("127.0.0.1", server.Port))).IsUp);

        await Assert.ThrowsAsync<SocketException>(() => RunAsync(new TcpCheck("127.0.0.1", FreePorts.Draw(1)[0])));
    }

    [Theory]
    [InlineData(200, null, true)]
    [InlineData(204, null, true)]
    [InlineData(302, null, false)]
    [InlineData(503, null, false)]
    [InlineData(503, HttpStatusCode.ServiceUnavailable, true)]
    [InlineData(200, HttpStatusCode.ServiceUnavailable, false)]
    public async Task A_URL_is_up_if_its_status_is_the_expected_one(int status, HttpStatusCode? expected, bool isUp)
    {
        await using var server = new LocalServer(
            $"HTTP/1.1 {status} X\r\nContent-Length: 0\r\nConnection: close\r\nLocation: /\r\n\r\n");
        var check = new HttpCheck(new Uri($"http://127.0.0.1:{server.Port}/health")) { ExpectedStatus = expected };

        CheckResult result = await RunAsync(check);

        Assert.Equal(isUp, result.IsUp);
        Assert.Equal(isUp ? null : $"the status is {status}", result.Reason);
    }

    [Theory]
    [InlineData("-100\n", -100)]
    [InlineData("7", 7)]
    [InlineData("", 0)]
    [InlineData(" \n", 0)]
    public async Task A_file_gives_its_number(string content, int value)
    {
        string file = Path.Combine(_folder.FullName, "maintenance");
        Assert.Equal(0, (await RunAsync(new FileCheck(file))).Value);
        await File.WriteAllTextAsync(file, content, TestContext.Current.CancellationToken);

        Assert.Equal(value, (await RunAsync(new FileCheck(file))).Value);
    }

    [Fact]
    public async Task A_file_is_read_without_a_thread_of_the_pool()
    {
        string file = Path.Combine(_folder.FullName, "maintenance");
        await File.WriteAllTextAsync(file, "-100", TestContext.Current.CancellationToken);
        var check = new FileCheck(file);

        for (int i = 0; i < 100; i++)
            Assert.True(check.CheckAsync(CancellationToken.None).AsTask().IsCompletedSuccessfully);
    }

    [Fact]
    public async Task A_file_without_a_number_is_a_failure()
    {
        string file = Path.Combine(_folder.FullName, "maintenance");
        await File.WriteAllTextAsync(file, "yes", TestContext.Current.CancellationToken);

        Assert.False((await RunAsync(new FileCheck(file))).IsUp);
    }

    [Theory]
    [InlineData("exit 0", true)]
    [InlineData("echo loud; exit 3", false)]
    [InlineData("test \"$1\" = 'a b'", true)]
    public async Task A_script_is_up_if_it_ends_with_0(string script, bool isUp) =>
        Assert.Equal(isUp, (await RunAsync(new ScriptCheck("/bin/sh", "-c", script, "name", "a b"))).IsUp);

    [Fact]
    public async Task A_script_that_does_not_exist_is_a_failure() =>
        Assert.False((await RunAsync(new ScriptCheck(Path.Combine(_folder.FullName, "none")))).IsUp);

    [Fact]
    public async Task A_process_is_up_while_enough_of_its_name_run()
    {
        using var self = Process.GetCurrentProcess();

        Assert.True((await RunAsync(new ProcessCheck(self.ProcessName))).IsUp);
        Assert.False((await RunAsync(new ProcessCheck(self.ProcessName) { Least = 1_000_000 })).IsUp);
        Assert.False((await RunAsync(new ProcessCheck("no-such-process"))).IsUp);
    }

    [Fact]
    public async Task A_process_that_has_ended_is_down_though_its_parent_did_not_notice()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        string name = $"vip{Environment.ProcessId}";
        string file = Path.Combine(_folder.FullName, name);
        File.CreateSymbolicLink(file, "/bin/sh");

        // The shell becomes a program that knows of no child. The child says that it runs, and ends with its input.
        const string Script = "exec 3<&0; \"$0\" -c 'echo runs; read line' <&3 & exec sleep 60 3<&-";
        using Process parent = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", Script, file])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!; // Not null: no shell is asked to start it.
        try
        {
            Assert.Equal("runs", await parent.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken));
            Assert.True((await RunAsync(new ProcessCheck(name))).IsUp);

            parent.StandardInput.Close();

            while ((await RunAsync(new ProcessCheck(name))).IsUp)
                await Task.Yield();
            Assert.NotEmpty(Process.GetProcessesByName(name));
        }
        finally
        {
            parent.Kill();
        }
    }

    [Fact]
    public async Task An_interface_that_does_not_exist_is_down() =>
        Assert.False((await RunAsync(new InterfaceCheck("no-such-interface"))).IsUp);

    [Fact]
    public async Task A_DNS_server_is_up_if_it_has_the_record()
    {
        using var server = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        server.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        // Not null: the socket is bound.
        var check = new DnsCheck((IPEndPoint)server.LocalEndPoint!, "example.org", DnsRecordType.A);

        Task<CheckResult> running = RunAsync(check);
        byte[] message = new byte[DnsMessage.MostBytes];
        SocketReceiveFromResult question = await server.ReceiveFromAsync(
            message, SocketFlags.None, new IPEndPoint(IPAddress.Any, 0), TestContext.Current.CancellationToken);
        message[2] |= 0x80; // An answer,
        message[7] = 1; // with one record.
        await server.SendToAsync(
            message.AsMemory(0, question.ReceivedBytes), SocketFlags.None, question.RemoteEndPoint,
            TestContext.Current.CancellationToken);

        Assert.True((await running).IsUp);
    }

    [Fact]
    public void An_option_out_of_range_is_named()
    {
        Assert.Null(Check().FindFault());
        Assert.Contains("Interval", With(check => check.Interval = TimeSpan.Zero), StringComparison.Ordinal);
        Assert.Contains("Timeout", With(check => check.Timeout = TimeSpan.FromDays(2)), StringComparison.Ordinal);
        Assert.Contains("Rise 0", With(check => check.Rise = 0), StringComparison.Ordinal);
        Assert.Contains("Fall 0", With(check => check.Fall = 0), StringComparison.Ordinal);
        Assert.Contains("Weight 254", With(check => check.Weight = 254), StringComparison.Ordinal);
        Assert.Contains("Weight -2147483648", With(check => check.Weight = int.MinValue), StringComparison.Ordinal);
    }

    private static DelegateCheck Check() => new("web", _ => ValueTask.FromResult(true));

    private static string? With(Action<TrackedCheck> change)
    {
        DelegateCheck check = Check();
        change(check);
        return check.FindFault();
    }

    private static Task<CheckResult> RunAsync(TrackedCheck check) =>
        check.CheckAsync(TestContext.Current.CancellationToken).AsTask();
}
