using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;

namespace Coordination.Tests.Transports.Raft;

/// <summary>The application's logger may block for good, for example on a pipe that nobody reads.</summary>
public sealed class BlockedLoggerTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-logger-").FullName;
    private readonly RaftPeer[] _members = LoopbackMembers.Make(3);
    private readonly TaskCompletionSource _over = new();

    public void Dispose()
    {
        _over.TrySetResult();
        Directory.Delete(_directory, recursive: true);
    }

    [Fact]
    public async Task A_cluster_is_founded_writes_and_removes_a_member()
    {
        TestScale.SkipIfQuick();
        RaftReplica[] replicas = [.. _members.Select(Start)];
        var removed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        replicas[2].Failed.Register(removed.SetResult);

        foreach (RaftReplica replica in replicas)
        {
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
            await client.CreateAsync("/a-", mode: CreateMode.PersistentSequential);
        }

        await replicas[0].RemoveMemberAsync(3, TestContext.Current.CancellationToken);
        await removed.Task.WaitAsync(TestContext.Current.CancellationToken);

        Assert.NotNull(replicas[2].Ensemble.Failure);
        _over.SetResult();
        foreach (RaftReplica replica in replicas)
            await replica.DisposeAsync();
    }

    // The lines of the ensemble about sessions are written on the threads of their clients.
    private RaftReplica Start(RaftPeer member) => RaftReplica.Start(new RaftReplicaOptions
    {
        Directory = Path.Combine(_directory, $"{member.Id}"),
        Replica = member.Id,
        Peers = _members,
        PeerSecret = "secret",
        LoggerFactory = new RecordingLogger
        {
            Told = id =>
            {
                if (id is >= EventIds.TornLog or Coordination.Ensemble.EventIds.EnsembleStarted)
                    _over.Task.Wait(TestContext.Current.CancellationToken);
            },
        },
    });
}
