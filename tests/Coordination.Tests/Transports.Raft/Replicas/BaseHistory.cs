using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// The life of a replica whose snapshots have bases. It ends at drawn operations of its disk, beside a model of its
/// tree. After each end, its directory must also open with any one snapshot or base damaged.
/// </summary>
internal sealed class BaseHistory
{
    private const int Crashes = 8;
    private const int Znodes = 24;
    private const int MostStepsAfterFault = 10_000; // On a full disk, it goes on until its segment ends.

    // About every third snapshot has a new base.
    private static readonly SnapshotPolicy Policy =
        new(Entries: 10, EntriesKept: 3) { LeastBaseBytes = 0, ShareOfChanges = 0.4 };

    private readonly Simulation _simulation;
    private readonly SeededRandom _random;
    private readonly ReplicaUnderTest _machine;
    private readonly SortedDictionary<string, int> _versions = new(StringComparer.Ordinal);
    private SimulatedFile? _rotten;
    private bool _isOver;

    private BaseHistory(Simulation simulation)
    {
        (_simulation, _random) = (simulation, simulation.Random.Fork("history"));
        _machine = MachineWith(new SimulatedDisk(_random.Fork("disk")));
    }

    public static Task LiveAsync(Simulation simulation) => new BaseHistory(simulation).LiveAsync();

    private static async Task<KeyValuePair<string, int>[]> ReadVersionsAsync(CoordinationClient client)
    {
        var versions = new SortedDictionary<string, int>(StringComparer.Ordinal);
        foreach (string name in (await client.GetChildrenAsync("/tree")).Names)
            versions[name] = (await client.GetAsync($"/tree/{name}")).Stat.Version;
        return [.. versions];
    }

    private async Task LiveAsync()
    {
        await using var replica = new CrashingReplica(_simulation, _machine);
        await using CoordinationClient client = await replica.ConnectAsync("writer");
        await client.CreateAsync("/tree");
        for (int i = 0; i < Znodes; i++)
            await WriteAsync(client, $"{i}");
        Task writing = KeepWritingAsync(client);

        for (int crash = 0; crash < Crashes; crash++)
        {
            await replica.CrashAsync(mostSteps: 150);
            if (!_machine.Disk.Files.Values.Contains(_rotten))
                await LoseEachFileAsync();
            if (_random.Chance(0.3))
                DamageOlderBase();
            replica.Restart();
        }

        _isOver = true;
        await writing;
        Assert.Equal([.. _versions], await ReadVersionsAsync(client));
        Assert.DoesNotContain(_machine.Log.Lines, line => line.Id == EventIds.SnapshotLeftOut);
    }

    private async Task KeepWritingAsync(CoordinationClient client)
    {
        while (!_isOver)
        {
            (int step, DiskFault fault) = _machine.Disk.Plan;
            if (fault != DiskFault.None && _machine.Disk.Steps > step + MostStepsAfterFault)
                _simulation.Fail($"The replica goes on after this fault of its disk: {fault}.");
            string name = _random.Chance(0.7) ? "0" : $"{_random.Next(Znodes)}";
            if (_random.Chance(0.2) && _versions.Remove(name))
                await client.DeleteAsync($"/tree/{name}");
            else
                await WriteAsync(client, name);
        }
    }

    private async Task WriteAsync(CoordinationClient client, string name)
    {
        byte[] data = new byte[200];
        if (_versions.TryAdd(name, 0))
            await client.CreateAsync($"/tree/{name}", data);
        else
            await client.SetAsync($"/tree/{name}", data, _versions[name]++);
    }

    private async Task LoseEachFileAsync()
    {
        KeyValuePair<string, int>[] whole = await OpenAsync(_machine.Disk.Copy());
        foreach (string name in _machine.Disk.SnapshotNames().Concat(_machine.Disk.BaseNames()))
        {
            SimulatedDisk copy = _machine.Disk.Copy();
            Flip(copy.Files[name]);
            Assert.Equal(whole, await OpenAsync(copy));
        }
    }

    // No start reads this file. So the replica must notice the damage before a new snapshot builds on it.
    private void DamageOlderBase()
    {
        var files = new SnapshotFiles(_machine.Disk);
        if (files.List().Select(files.BaseOf).ToArray() is [var newest, { } older, ..] && older != newest)
            Flip(_rotten = _machine.Disk.Files[older.Path]);
    }

    private void Flip(SimulatedFile file) => file.Flip(_random.Next(8 * file.Length));

    private async Task<KeyValuePair<string, int>[]> OpenAsync(SimulatedDisk disk)
    {
        await using RunningReplica replica = MachineWith(disk).Start();
        await using CoordinationClient client = await _simulation.ConnectAsync(replica);
        return await ReadVersionsAsync(client);
    }

    private ReplicaUnderTest MachineWith(SimulatedDisk disk) => new(_simulation)
    {
        Disk = disk,
        Configure = static options => (options.Snapshots, options.RefuseDamagedSnapshot) = (Policy, false),
    };
}
