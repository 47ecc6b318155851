using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft;

/// <summary>Bases on the machine's disk, which has spare files and real threads.</summary>
public sealed class BasesOnDiskTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-bases-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Every_start_has_all_writes_while_bases_replace_each_other()
    {
        const int Starts = 4;
        const int MostSets = 200_000;
        var files = new SnapshotFiles(new DiskStorage(_directory));
        long lastBase = 0;
        int sets = 0;
        for (int start = 0; start < Starts; start++)
        {
            await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions
            {
                Directory = _directory,
                Snapshots = LinkedWorld.Policy,
                RefuseDamagedSnapshot = true,
                ShutdownTimeout = TimeSpan.FromMinutes(1),
            });
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
            if (start == 0)
                await LinkedWorld.FillAsync(client);
            Assert.Equal(sets, (await client.GetAsync("/0")).Stat.Version);
            for (int i = 1; i < LinkedWorld.Znodes; i++)
                Assert.Equal(start + 1, (await client.SetAsync($"/{i}", new byte[LinkedWorld.DataBytes])).Version);

            // Only a snapshot with changes has the second copy.
            for (; NewestBase() is not { Copy: 1, Position.Index: var index } || index <= lastBase; sets++)
            {
                Assert.True(sets < MostSets, "No snapshot uses a second copy.");
                await client.SetAsync("/0", new byte[LinkedWorld.DataBytes]);
            }

            lastBase = files.List()[0].Index;
        }

        BaseName? NewestBase() => files.List() is [var newest, ..] ? files.BaseOf(newest) : null;
    }
}
