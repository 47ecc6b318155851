using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica without a cluster. Its tree is large enough for a base.</summary>
internal sealed class LinkedWorld
{
    public const int Znodes = 40;
    public const int DataBytes = 500;

    public static readonly SnapshotPolicy Policy = new(Entries: 20, EntriesKept: 5)
    {
        LeastBaseBytes = Znodes * DataBytes,
        ShareOfChanges = 0.125,
    };

    private readonly Simulation _simulation;

    public LinkedWorld(Simulation simulation)
    {
        _simulation = simulation;
        Machine = new ReplicaUnderTest(simulation)
        {
            Configure = options => (options.Snapshots, options.RefuseDamagedSnapshot) = (Policy, IsStrict),
        };
    }

    public ReplicaUnderTest Machine { get; }

    public SimulatedDisk Disk => Machine.Disk;

    /// <summary>See <see cref="RaftReplicaOptions.RefuseDamagedSnapshot"/>.</summary>
    public bool IsStrict { get; set; } = true;

    /// <summary>The number of sets of <c>/0</c> that were answered.</summary>
    public int Sets { get; private set; }

    /// <summary>The bases of the snapshots, the newest first.</summary>
    public BaseName?[] Links => LinksOf(Disk);

    public static BaseName?[] LinksOf(SimulatedDisk disk)
    {
        var files = new SnapshotFiles(disk);
        return [.. files.List().Select(files.BaseOf)];
    }

    public static async Task FillAsync(CoordinationClient client)
    {
        for (int i = 0; i < Znodes; i++)
            await client.CreateAsync($"/{i}", new byte[DataBytes]);
    }

    /// <summary>Returns a stopped replica. Both of its snapshots have changes since the same base.</summary>
    public static async Task<LinkedWorld> SettleAsync(Simulation simulation)
    {
        var world = new LinkedWorld(simulation);
        await world.RunAsync(async client =>
        {
            await FillAsync(client);
            await world.PassSnapshotsAsync(client, 6);
        });
        return world;
    }

    /// <summary>Starts the replica, uses it, and stops it.</summary>
    public async Task RunAsync(Func<CoordinationClient, Task> use)
    {
        await using (RunningReplica replica = Machine.Start())
        {
            await using (CoordinationClient client = await _simulation.ConnectAsync(replica))
                await use(client);
            await RestAsync();
        }

        Assert.Equal(0, Disk.OpenFiles);
    }

    /// <summary>Sets <c>/0</c> until this number of further snapshots was taken.</summary>
    public async Task PassSnapshotsAsync(CoordinationClient client, int count = 1)
    {
        var files = new SnapshotFiles(Disk);
        await RestAsync();
        for (int i = 0; i < count; i++)
        {
            for (LogPosition last = Newest(); Newest() == last; Sets++)
            {
                await client.SetAsync("/0", new byte[DataBytes]);
                await RestAsync();
            }
        }

        LogPosition Newest() => files.List() is [var newest, ..] ? newest : default;
    }

    /// <summary>Starts the replica, and checks that it has all znodes and all sets.</summary>
    public Task CheckAsync() => RunAsync(async client =>
    {
        Assert.Equal(Sets, (await client.GetAsync("/0")).Stat.Version);
        Assert.Equal(Znodes + 1, (await client.GetChildrenAsync("/")).Names.Count);
    });

    private ValueTask RestAsync() => _simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(10));
}
