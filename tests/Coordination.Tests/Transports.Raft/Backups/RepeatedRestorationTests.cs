using System.Net;
using System.Net.Sockets;
using Coordination.Samples.Server;
using Coordination.Tests.Samples;
using Coordination.Transports.Raft;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Transports.Raft.Backups;

/// <summary>The first start after a restoration fails, and the operator repeats both.</summary>
public sealed class RepeatedRestorationTests : IDisposable
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly string _folder = Directory.CreateTempSubdirectory("coordination-repeated-").FullName;
    private readonly TcpListener _taken = new(IPAddress.Loopback, 0);

    public RepeatedRestorationTests() => _taken.Start();

    private string Data => Path.Combine(_folder, "data");

    private string BackupFile => Path.Combine(_folder, "backup");

    public void Dispose()
    {
        _taken.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_restoration_can_be_repeated_after_a_start_without_a_secret()
    {
        await SaveAsync();
        await RestoreAsync();

        Assert.Throws<OptionsValidationException>(() => Start(new RaftPeer(1, $"0.0.0.0:{FreePorts.Draw(1)[0]}")));

        await RestoreAsync();
    }

    [Fact]
    public async Task A_restoration_can_be_repeated_after_a_start_at_a_taken_address()
    {
        await SaveAsync();
        await RestoreAsync();

        var refused = Assert.Throws<SocketException>(() => Start(new RaftPeer(1, $"{_taken.LocalEndpoint}")));

        Assert.StartsWith($"Peers has 1={_taken.LocalEndpoint}: ", refused.Message, StringComparison.Ordinal);
        await RestoreAsync();
    }

    [Theory]
    [InlineData("--client-port")]
    [InlineData("--metrics-port")]
    public async Task A_server_restores_nothing_if_a_port_is_taken(string flag)
    {
        await SaveAsync();
        string port = $"{((IPEndPoint)_taken.LocalEndpoint).Port}";

        SampleRun run = await SampleRun.OfAsync("Server", TestContext.Current.CancellationToken,
            "--data", Data, "--restore", BackupFile, "--client-port", "0", flag, port);

        Assert.Equal(1, run.ExitCode);
        Assert.Contains("or another port asked for", run.Errors, StringComparison.Ordinal);
        await RestoreAsync();
    }

    [Fact]
    public async Task A_server_restores_nothing_if_its_flags_contradict_each_other()
    {
        await SaveAsync();

        SampleRun run = await SampleRun.OfAsync("Server", TestContext.Current.CancellationToken,
            "--data", Data, "--restore", BackupFile, "--client-port", "0", "--id", "2", "--peers", "1=127.0.0.1:1");

        Assert.Equal(2, run.ExitCode);
        Assert.Contains("--peers", Assert.Single(run.Errors.TrimEnd().Split('\n')), StringComparison.Ordinal);
        Assert.False(Directory.Exists(Data));
    }

    [Fact]
    public async Task A_server_restores_nothing_if_it_lacks_a_peer_secret()
    {
        await SaveAsync();
        string peers = $"1={IPAddress.Any}:{((IPEndPoint)_taken.LocalEndpoint).Port}";

        SampleRun run = await SampleRun.OfAsync("Server", TestContext.Current.CancellationToken,
            "--data", Data, "--restore", BackupFile, "--client-port", "0", "--peers", peers);

        Assert.Equal(2, run.ExitCode);
        string line = Assert.Single(run.Errors.TrimEnd().Split('\n'));
        Assert.Contains("--peer-secret-file", line, StringComparison.Ordinal);
        Assert.False(Directory.Exists(Data));
    }

    [Theory, InlineData("127.0.0.1", false), InlineData("localhost", false), InlineData("0.0.0.0", true)]
    public void The_flags_of_a_restoration_are_right_on_loopback_or_with_a_secret(string host, bool hasSecret)
    {
        File.WriteAllText(BackupFile, "any text");
        string[] secret = hasSecret ? ["--peer-secret-file", BackupFile] : [];

        ServerFlags.Parse(
            ["--data", Data, "--restore", BackupFile, "--peers", $"1={host}:1", .. secret], out string? fault);

        Assert.Null(fault);
    }

    [Fact]
    public async Task The_refusal_says_that_a_directory_without_a_cluster_may_be_emptied()
    {
        await SaveAsync();
        await RestoreAsync();
        await Start(LoopbackMembers.Make(2)).DisposeAsync();

        IOException refused = await Assert.ThrowsAnyAsync<IOException>(RestoreAsync);

        Assert.Contains("has joined no cluster", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restoration_that_fails_does_not_leave_the_one_before()
    {
        await SaveAsync();
        await RestoreAsync();
        File.WriteAllBytes(BackupFile, File.ReadAllBytes(BackupFile)[..^1]);

        await Assert.ThrowsAnyAsync<IOException>(RestoreAsync);

        Assert.Empty(Directory.GetFiles(Data, "founding*"));
    }

    [Fact]
    public async Task Only_its_owner_may_read_what_was_restored_into_an_open_directory()
    {
        if (OperatingSystem.IsWindows())
            throw TestPlatform.Needs("Linux or macOS");
        await SaveAsync();
        Directory.CreateDirectory(Data);

        await RestoreAsync();

        Assert.Equal(OwnerOnly, File.GetUnixFileMode(Path.Combine(Data, "founding")));
    }

    [Fact]
    public async Task A_replica_that_is_disposed_leads_no_more_and_makes_no_backup()
    {
        RaftReplica replica = Start();

        await replica.DisposeAsync();

        Assert.False(replica.IsLeader);
        await Assert.ThrowsAsync<ObjectDisposedException>(async () => await replica.BackupAsync(Stream.Null));
    }

    private RaftReplica Start(params RaftPeer[] peers) =>
        RaftReplica.Start(new() { Directory = Data, Peers = peers, ShutdownTimeout = TimeSpan.FromMinutes(1) });

    private async Task SaveAsync()
    {
        await using RaftReplica source = RaftReplica.Start(new() { Directory = Path.Combine(_folder, "source") });
        await using FileStream file = File.Create(BackupFile);
        await source.BackupAsync(file);
    }

    private async Task RestoreAsync()
    {
        await using FileStream file = File.OpenRead(BackupFile);
        await RaftReplica.RestoreAsync(Data, file);
    }
}
