using System.Net;
using Coordination.Ensemble;
using Coordination.Tests.Transports.Tcp;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Tcp.Client;
using Coordination.Transports.Tcp.Server;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft;

/// <summary>A busy replica without a cluster works on the thread of its server, if that has only one.</summary>
public sealed class RequestThreadTests : IDisposable
{
    private const int Writes = 1_000;
    private const int MostRounds = 200; // Usually one is enough. A run that the machine has delayed spoils a round.

    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-thread-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task The_thread_applies_the_writes_of_a_busy_client()
    {
        int applied = 0;
        await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions
        {
            Directory = _directory,
            Applied = (_, _) => applied += RequestThread.Current is null ? 0 : 1,
        });
        await using CoordinationServer server = CoordinationServer.Start(
            replica.Ensemble, new() { EndPoint = new(IPAddress.Loopback, 0), UsesOwnThreads = true });
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse($"{server.EndPoint}")), TcpWorld.Patient);
        await client.CreateAsync("/a");

        for (int round = 0; round < (RequestThreads.HasOne ? MostRounds : 1) && applied == 0; round++)
            await WriteAsync(client, static begin => begin());

        Assert.Equal(RequestThreads.HasOne, applied > 0);
    }

    [Fact]
    public async Task A_request_thread_runs_the_core_and_applies_a_long_batch_in_parts()
    {
        (bool, int) expected = (true, CoordinationEnsemble.LargestBatch);
        var thread = new CountingThread();
        await using RaftReplica replica = RaftReplica.Start(
            new RaftReplicaOptions { Directory = _directory, Applied = (_, _) => thread.Count() });
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(replica.Transport, TcpWorld.Patient);
        await client.CreateAsync("/a");

        for (int round = 0; round < MostRounds && (thread.HasCore, thread.MostInRun) != expected; round++)
            await WriteAsync(client, thread.Run);

        Assert.Equal(expected, (thread.HasCore, thread.MostInRun));
    }

    /// <summary>Makes many sets at once, each of which needs the one before it.</summary>
    private static async Task WriteAsync(CoordinationClient client, Action<Action> run)
    {
        // After a slow run, an actor stays away from its thread until it has had some quick ones.
        int last = 0;
        for (int i = 0; i < 16; i++)
            last = (await client.SetAsync("/a", new byte[1])).Version;

        List<Task<Stat>> sets = [];
        run(() => sets.AddRange(
            Enumerable.Range(last, Writes).Select(version => client.SetAsync("/a", new byte[1], version).AsTask())));

        Assert.Equal(Enumerable.Range(last + 1, Writes), (await Task.WhenAll(sets)).Select(stat => stat.Version));
    }

    /// <summary>Runs one item at a time, and counts the commands that each applies.</summary>
    private sealed class CountingThread : IWorkScheduler
    {
        private readonly Lock _gate = new();
        private int _inRun;

        public bool HasCore { get; private set; }

        public int MostInRun { get; private set; }

        public void Count()
        {
            if (RequestThread.Current == this)
                MostInRun = Math.Max(MostInRun, ++_inRun);
        }

        public void Post(IThreadPoolWorkItem item)
        {
            if (item is CoreActor)
                HasCore = true;
            WorkScheduler.ThreadPool.PostApart(new ActionWorkItem(() => Run(item.Execute)));
        }

        public void Run(Action work)
        {
            lock (_gate)
            {
                _inRun = 0;
                RequestThreads.Run(this, work);
            }
        }
    }
}
