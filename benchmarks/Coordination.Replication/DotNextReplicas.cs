using System.Net;
using DotNext.Buffers;
using DotNext.IO;
using DotNext.Net;
using DotNext.Net.Cluster.Consensus.Raft;
using DotNext.Net.Cluster.Consensus.Raft.Membership;
using DotNext.Net.Cluster.Consensus.Raft.StateMachine;

namespace Coordination.Replication;

/// <summary>
/// DotNext's Raft over TCP with its write-ahead log, set up for a full load. The state machine does nothing.
/// </summary>
internal sealed class DotNextReplicas : IReplicated
{
    private readonly byte[] _data = new byte[100];
    private readonly List<RaftCluster> _replicas = [];
    private RaftCluster? _leader;

    public static async Task<DotNextReplicas> StartAsync(string folder, int[] ports, int inFlight)
    {
        var replicas = new DotNextReplicas();
        foreach (int port in ports)
        {
            var storage = new Members();
            var members = storage.CreateInitialConfigurationBuilder();
            foreach (int member in ports)
                members.Add(new IPEndPoint(IPAddress.Loopback, member));
            members.Build();
            var configuration = new RaftCluster.TcpConfiguration(new IPEndPoint(IPAddress.Loopback, port))
            {
                ConfigurationStorage = storage,
                // Long enough that a leader under full load on two cores keeps its followers.
                LowerElectionTimeout = 3_000,
                UpperElectionTimeout = 6_000,
                ColdStart = false,
            };

            string place = Path.Combine(folder, $"dotnext-{port}");
            var options = new WriteAheadLog.Options
            {
                Location = Path.Combine(place, "log"),
                ConcurrencyLevel = inFlight + 4,
                ChunkSize = 16 << 20, // Each chunk is an open file. With the default of one page they run out.
            };
            var log = new WriteAheadLog(options, new Nothing(Directory.CreateDirectory(Path.Combine(place, "state"))));
            await log.InitializeAsync();
            replicas._replicas.Add(new RaftCluster(configuration) { AuditTrail = log });
        }

        await Task.WhenAll(replicas._replicas.Select(replica => replica.StartAsync(default)));
        while (replicas._leader is null)
        {
            await Task.Delay(50);
            replicas._leader = replicas._replicas.Find(own => !own.LeadershipToken.IsCancellationRequested);
        }

        return replicas;
    }

    public async ValueTask ReplicateAsync()
    {
        await _leader!.ReplicateAsync(_data); // Not null: it has started.
    }

    private sealed class Members : InMemoryClusterConfigurationStorage<EndPoint>
    {
        protected override void Encode(EndPoint address, ref BufferWriterSlim<byte> output) =>
            output.WriteEndPoint(address);

        protected override EndPoint Decode(ref SequenceReader reader) => reader.ReadEndPoint();
    }

    private sealed class Nothing(DirectoryInfo location) : SimpleStateMachine(location)
    {
        protected override ValueTask RestoreAsync(FileInfo snapshotFile, CancellationToken token) => default;

        protected override ValueTask PersistAsync(IAsyncBinaryWriter writer, CancellationToken token) => default;

        // True asks for a snapshot.
        protected override ValueTask<bool> ApplyAsync(LogEntry entry, CancellationToken token) => new(false);
    }
}
