using System.Collections.Concurrent;
using System.Diagnostics;
using Coordination.Tests.Transports.Raft;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Samples;

/// <summary><c>samples/Server</c> as a replica, with no flag but the four that every replica needs.</summary>
public sealed class ReplicaContractTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("coordination-replicas-").FullName;
    private readonly RaftPeer[] _members = LoopbackMembers.Make(3);
    private readonly List<Process> _started = [];
    private readonly ConcurrentQueue<string> _errors = [];

    public void Dispose()
    {
        foreach (Process process in _started)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task Three_found_a_cluster_and_each_ends_with_status_0_when_it_is_told_to()
    {
        TestScale.SkipIfQuick();
        if (OperatingSystem.IsWindows())
            throw TestPlatform.Needs("Linux or macOS");
        Process[] servers = [.. _members.Select(member => Start(member.Id, _members))];
        await using (CoordinationClient writer = await ConnectAsync(servers[0]))
        await using (CoordinationClient reader = await ConnectAsync(servers[1]))
        {
            await (await ConnectAsync(servers[2])).DisposeAsync();
            await writer.CreateAsync("/a");
            await reader.SyncAsync("/");
            Assert.NotNull(await reader.ExistsAsync("/a"));
        }

        foreach (Process server in servers)
        {
            using Process signal = Process.Start("kill", ["-TERM", $"{server.Id}"]);
            await server.WaitForExitAsync();
            Assert.Equal(0, server.ExitCode);
        }

        Assert.DoesNotContain(_errors, line => line.Contains("has not stopped within", StringComparison.Ordinal));
    }

    [Theory, InlineData("log", "*.log"), InlineData("snap", "*.snap")]
    public async Task A_damaged_file_is_refused_with_its_name_and_an_offset(string folder, string pattern)
    {
        TestScale.SkipIfQuick();
        string place = Path.Combine(DirectoryOf(1), folder);
        Process first = Start(1, _members[..1]);
        CoordinationClient client = await ConnectAsync(first);
        await client.CreateAsync("/a");
        do
            await client.SetAsync("/a", new byte[1_000_000]);
        while (Directory.GetFiles(place, pattern).Length == 0);
        await client.DisposeAsync();
        first.Kill();
        await first.WaitForExitAsync();
        string damaged = Directory.GetFiles(place, pattern).Order(StringComparer.Ordinal).First();
        using (FileStream file = File.OpenWrite(damaged))
        {
            file.Position = 500_000;
            file.Write("damage"u8);
        }

        SampleRun run = await SampleRun.OfAsync("Server", Cancelled, FlagsOf(1, _members[..1], DirectoryOf(1)));

        Assert.Equal((1, ""), (run.ExitCode, run.Output));
        Assert.Contains(damaged, run.Errors, StringComparison.Ordinal);
        Assert.Contains("offset", run.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_directory_of_another_replica_is_refused()
    {
        TestScale.SkipIfQuick();
        Process first = Start(1, _members);
        await first.StandardOutput.ReadLineAsync();
        first.Kill();
        await first.WaitForExitAsync();

        SampleRun run = await SampleRun.OfAsync("Server", Cancelled, FlagsOf(2, _members, DirectoryOf(1)));

        Assert.Equal((1, ""), (run.ExitCode, run.Output));
        Assert.Contains(DirectoryOf(1), run.Errors, StringComparison.Ordinal);
    }

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    private static string[] FlagsOf(byte id, RaftPeer[] members, string directory) =>
    [
        "--id", $"{id}", "--peers", string.Join(',', members.Select(member => $"{member.Id}={member.Address}")),
        "--client-port", "0", "--data", directory,
    ];

    private static async Task<CoordinationClient> ConnectAsync(Process server)
    {
        string ready = await server.StandardOutput.ReadLineAsync() ?? "";
        return await CoordinationClient.ConnectAsync(new TcpTransport(ConnectionString.Parse(ready.Split(' ')[^1])));
    }

    private string DirectoryOf(byte id) => Directory.CreateDirectory(Path.Combine(_folder, $"{id}")).FullName;

    private Process Start(byte id, RaftPeer[] members)
    {
        Process process = SampleRun.Start("Server", FlagsOf(id, members, DirectoryOf(id)));
        process.ErrorDataReceived += (_, line) => _errors.Enqueue(line.Data ?? "");
        process.BeginErrorReadLine();
        _started.Add(process);
        return process;
    }
}
