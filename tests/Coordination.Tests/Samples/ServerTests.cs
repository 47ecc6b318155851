using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Samples;

public sealed class ServerTests
{
    private const string Ready = "ready ";

    private static readonly (string Flag, string Value)[] All =
    [
        ("--no-such-flag", "1"),
        ("--client-port", "65536"),
        ("--max-frame", "3"),
        ("--four-letter-words", "ruok,nope"),
        ("--tls-port", "0"),
    ];

    public static TheoryData<string, string> Mistakes => [.. TestScale.Rows(oneIn: 3, All)];

    [Fact]
    public async Task The_server_says_ready_serves_and_ends_when_it_is_told_to()
    {
        CancellationToken cancelled = TestContext.Current.CancellationToken;
        using Process server = SampleRun.Start("Server", "--client-port", "0", "--tick-ms", "100");
        string ready = await server.StandardOutput.ReadLineAsync(cancelled) ?? "";
        Assert.StartsWith(Ready, ready, StringComparison.Ordinal);
        var transport = new TcpTransport(ConnectionString.Parse(ready[Ready.Length..]));

        // So short a session is granted, and may be over at once where the machine is busy: another one does the work.
        var options = new CoordinationClientOptions { SessionTimeout = TimeSpan.FromMilliseconds(300) };
        await using (CoordinationClient brief = await CoordinationClient.ConnectAsync(transport, options, cancelled))
            Assert.Equal(options.SessionTimeout, brief.Session.Timeout);
        await using (CoordinationClient client = await CoordinationClient.ConnectAsync(transport, null, cancelled))
            await client.CreateAsync("/a", cancellationToken: cancelled);

        using Process kill = Process.Start("kill", ["-TERM", server.Id.ToString(CultureInfo.InvariantCulture)]);
        string rest = await server.StandardOutput.ReadToEndAsync(cancelled);
        await server.WaitForExitAsync(cancelled);
        Assert.Equal((0, ""), (server.ExitCode, rest));
    }

    [Fact]
    public async Task A_server_that_requires_SASL_lets_no_digest_write()
    {
        CancellationToken cancelled = TestContext.Current.CancellationToken;
        using Process server = SampleRun.Start(
            "Server", "--client-port", "0", "--require-auth-by", "sasl", "--sasl-user", "alice=secret");
        string ready = await server.StandardOutput.ReadLineAsync(cancelled) ?? "";
        var servers = ConnectionString.Parse(ready[Ready.Length..]);
        await using CoordinationClient alice = await CoordinationClient.ConnectAsync(
            new TcpTransport(servers, new TcpClientOptions { Sasl = new SaslCredentials("alice", "secret") }),
            null, cancelled);
        await using CoordinationClient stranger =
            await CoordinationClient.ConnectAsync(new TcpTransport(servers), null, cancelled);

        await stranger.AddAuthAsync("digest", "alice:secret"u8.ToArray(), cancelled);
        var refused = await Assert.ThrowsAnyAsync<CoordinationException>(
            () => stranger.CreateAsync("/a", cancellationToken: cancelled).AsTask());

        Assert.Equal(ErrorCode.SessionClosedRequireSaslAuth, refused.Code);
        Assert.Equal("/a", (await alice.CreateAsync("/a", cancellationToken: cancelled)).Value);
        server.Kill();
    }

    [Fact]
    public async Task The_server_goes_on_when_nobody_reads_what_it_logs()
    {
        TestScale.SkipIfQuick();
        CancellationToken cancelled = TestContext.Current.CancellationToken;
        using Process server = SampleRun.Start("Server", "--client-port", "0");
        string ready = await server.StandardOutput.ReadLineAsync(cancelled) ?? "";
        IPEndPoint endPoint = IPEndPoint.Parse(ready[Ready.Length..]);

        // More lines than a pipe and the logger's queue hold.
        for (int i = 0; i < 5_000; i++)
            await AskAsync(endPoint, [0x7F, 0xFF, 0xFF, 0xFF], cancelled);
        Assert.Equal("imok", await AskAsync(endPoint, "ruok"u8.ToArray(), cancelled));
        server.Kill();
    }

    [Theory, MemberData(nameof(Mistakes))]
    public async Task A_wrong_flag_is_named_in_one_line(string flag, string value)
    {
        SampleRun run = await SampleRun.OfAsync("Server", TestContext.Current.CancellationToken, flag, value);

        Assert.Equal((2, ""), (run.ExitCode, run.Output));
        Assert.Contains(flag, run.Errors, StringComparison.Ordinal);
        Assert.Single(run.Errors.Trim().Split('\n'));
    }

    [Fact]
    public async Task A_certificate_that_is_not_there_is_a_wrong_flag_too()
    {
        SampleRun run = await SampleRun.OfAsync(
            "Server", TestContext.Current.CancellationToken,
            "--tls-port", "0", "--tls-cert", "none.pem", "--tls-key", "none.pem");

        Assert.Equal((2, ""), (run.ExitCode, run.Output));
        Assert.Contains("--tls-cert", run.Errors, StringComparison.Ordinal);
    }

    private static async Task<string> AskAsync(IPEndPoint endPoint, byte[] bytes, CancellationToken cancellationToken)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(endPoint, cancellationToken);
        await socket.SendAsync(bytes, cancellationToken);
        byte[] answer = new byte[64];
        try
        {
            int count = await socket.ReceiveAsync(answer, cancellationToken);
            return Encoding.ASCII.GetString(answer, 0, count);
        }
        catch (SocketException)
        {
            return ""; // Cut off.
        }
    }
}
