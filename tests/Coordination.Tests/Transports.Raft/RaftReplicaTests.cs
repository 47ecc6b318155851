using System.Globalization;
using System.Net;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Tcp;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Transports.Tcp.Server;
using Coordination.Work;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Transports.Raft;

/// <summary>A replica on the machine's disk, as applications have it.</summary>
public sealed class RaftReplicaTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-replica-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task What_one_process_wrote_is_there_for_the_next_with_its_sessions()
    {
        RaftReplica first = Start();
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(first.Transport);
        await client.CreateAsync("/kept", "a"u8.ToArray());
        await client.CreateAsync("/mine", mode: CreateMode.Ephemeral);
        await first.DisposeAsync();

        await using RaftReplica second = Start();
        await using CoordinationClient again = await CoordinationClient.ConnectAsync(
            second.Transport, new CoordinationClientOptions { Resume = client.Session.Ticket });

        Assert.True(second.IsLeader);
        Assert.Equal("a"u8.ToArray(), (await again.GetAsync("/kept")).Data);
        Assert.Equal(again.Session.Id, (await again.GetAsync("/mine")).Stat.EphemeralOwner);
    }

    [Fact]
    public async Task A_second_one_is_refused_the_directory_and_the_first_goes_on()
    {
        await using RaftReplica first = Start();

        IOException refused = Assert.ThrowsAny<IOException>(Start);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(first.Transport);

        Assert.Contains(_directory, refused.Message, StringComparison.Ordinal);
        Assert.Null(await client.ExistsAsync("/a"));
    }

    [Fact]
    public async Task One_that_fails_while_it_starts_holds_its_directory_until_all_of_it_has_ended()
    {
        const int commands = 1_100; // More than are applied at once.
        var options = new RaftReplicaOptions { Directory = _directory };
        await using (RaftReplica first = RaftReplica.Start(options))
        {
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(first.Transport);
            await Task.WhenAll(Enumerable.Range(0, commands).Select(i => client.CreateAsync($"/{i}").AsTask()));
            await client.CreateAsync("/last"); // The log says with it that the others are committed.
        }

        // A snapshot of the first ones fails while a later one is applied.
        CancellationToken testEnds = TestContext.Current.CancellationToken;
        using var hasFailed = new ManualResetEventSlim();
        int applied = 0;
        bool? wasFree = null;
        options.Snapshots = new SnapshotPolicy(Entries: 1);
        options.AppliesOn = new OwnThreads();
        options.ShutdownTimeout = TimeSpan.FromMinutes(1);
        options.LoggerFactory = new RecordingLogger
        {
            Told = id =>
            {
                if (id == EventIds.ReplicaFailed)
                    hasFailed.Set();
            },
        };
        options.Applied = (_, _) =>
        {
            if (++applied == 1)
                Directory.Delete(Path.Combine(_directory, "snap"));
            if (applied != commands)
                return;
            hasFailed.Wait(testEnds);
            wasFree = Enumerable.Range(0, 5_000).Any(_ => IsFree());
        };

        Assert.Throws<IOException>(() => RaftReplica.Start(options));

        Assert.False(wasFree);
        Assert.True(IsFree());
    }

    [Fact]
    public async Task The_directory_of_snapshots_is_made_again_if_a_copy_has_left_it_out()
    {
        await Start().DisposeAsync();
        Directory.Delete(Path.Combine(_directory, "snap"));

        await using RaftReplica replica = Start();

        Assert.True(Directory.Exists(Path.Combine(_directory, "snap")));
    }

    [Fact]
    public async Task A_host_starts_and_ends_its_own()
    {
        HostApplicationBuilder builder = Host.CreateApplicationBuilder();
        builder.AddCoordination(c => c.UseRaft(o => o.Directory = _directory));
        using (IHost host = builder.Build())
        {
            await host.StartAsync();
            await host.Services.GetRequiredService<ICoordinationClient>().CreateAsync("/hosted");
            await host.StopAsync();
        }

        await using RaftReplica after = Start();
        Assert.Equal(5, after.Ensemble.ZnodeCount);
    }

    /// <summary>That clock stands still while the machine sleeps, and the replica would serve on afterwards.</summary>
    [Fact]
    public void It_does_not_take_the_system_clock_from_its_host()
    {
        HostApplicationBuilder builder = Host.CreateApplicationBuilder();
        builder.Services.AddSingleton(TimeProvider.System);
        builder.AddCoordination(c => c.UseRaft(o => o.Directory = _directory));
        using IHost host = builder.Build();

        RaftReplicaOptions options = host.Services.GetRequiredService<IOptions<RaftReplicaOptions>>().Value;

        Assert.Equal(_directory, options.Directory);
        Assert.Same(CoordinationTime.Default, options.TimeProvider);
    }

    [Fact]
    public async Task Mntr_says_how_far_the_log_is_committed_and_applied()
    {
        await using RaftReplica replica = Start();
        await using CoordinationServer server = CoordinationServer.Start(
            replica.Ensemble, new CoordinationServerOptions { EndPoint = new IPEndPoint(IPAddress.Loopback, 0) });
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);

        await client.CreateAsync("/a");
        await client.CreateAsync("/b"); // Answered once the first one counts as applied.
        (long term, long commit, long applied) = await ReadPositionAsync(server);
        await client.CreateAsync("/c");
        await client.CreateAsync("/d");
        (long sameTerm, long laterCommit, long laterApplied) = await ReadPositionAsync(server);

        Assert.InRange(term, 1, long.MaxValue);
        Assert.Equal(term, sameTerm); // It is alone: nobody else is elected.
        Assert.InRange(commit, 1, laterCommit - 1);
        Assert.InRange(applied, 1, laterApplied - 1);
        Assert.InRange(applied, 1, laterCommit);
    }

    [Fact]
    public void A_directory_has_to_be_named() =>
        Assert.Contains(
            nameof(RaftReplicaOptions.Directory),
            Assert.Throws<OptionsValidationException>(() => RaftReplica.Start(new RaftReplicaOptions())).Message,
            StringComparison.Ordinal);

    private bool IsFree()
    {
        try
        {
            DataDirectory.Hold(new DiskStorage(_directory)).Dispose();
            return true;
        }
        catch (StorageException)
        {
            return false;
        }
    }

    private static async Task<(long Term, long Commit, long Applied)> ReadPositionAsync(CoordinationServer server)
    {
        Dictionary<string, string> figures = await RawClient.ReadFiguresAsync(server.EndPoint);
        return (Read("zk_raft_term"), Read("zk_raft_commit"), Read("zk_raft_applied"));

        long Read(string name) => long.Parse(figures[name], CultureInfo.InvariantCulture);
    }

    private RaftReplica Start() =>
        RaftReplica.Start(new RaftReplicaOptions { Directory = _directory, ShutdownTimeout = TimeSpan.FromMinutes(1) });

    /// <summary>Runs each item beside the others, and nothing behind another one.</summary>
    private sealed class OwnThreads : IWorkScheduler
    {
        public void Post(IThreadPoolWorkItem item) => WorkScheduler.ThreadPool.PostApart(item);
    }
}
