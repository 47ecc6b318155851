using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>
/// Crashes a replica with bases again and again, and compares its tree with a model. After each crash, its directory
/// must also open with any one snapshot or base damaged, unless one is already.
/// </summary>
internal sealed class BaseHistory
{
    private const int Crashes = 8;
    private const int Znodes = 24;
    private const int MostStepsAfterFault = 10_000; // On a full disk, it goes on until its segment ends.

    // The share lets some snapshots keep their base, and makes others write a new one.
    private static readonly SnapshotPolicy Policy =
        new(Entries: 10, EntriesKept: 3) { LeastBaseBytes = 0, ShareOfChanges = 0.4 };

    private readonly Coordination.Testing.Simulation _simulation;
    private readonly SeededRandom _random;
    private readonly ReplicaUnderTest _machine;
    private readonly SortedDictionary<string, Content> _model = new(StringComparer.Ordinal);
    private SimulatedFile? _rotten;
    private int _writes;
    private bool _isOver;

    private BaseHistory(Coordination.Testing.Simulation simulation)
    {
        (_simulation, _random) = (simulation, simulation.Random.Fork("history"));
        _machine = MachineWith(new SimulatedDisk(_random.Fork("disk")));
    }

    public static Task LiveAsync(Coordination.Testing.Simulation simulation) => new BaseHistory(simulation).LiveAsync();

    private static async Task<Content[]> ReadAsync(CoordinationClient client)
    {
        List<Content> found = [];
        foreach (string name in (await client.GetChildrenAsync("/tree")).Names.Order(StringComparer.Ordinal))
        {
            ZNode znode = await client.GetAsync($"/tree/{name}");
            found.Add(new Content(name, znode.Stat.Version, BitConverter.ToInt32(znode.Data.Span)));
        }

        return [.. found];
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
            await await Task.WhenAny(writing, replica.CrashAsync(mostSteps: 150)); // The writer ends only by an error.
            if (!_machine.Disk.Files.Values.Contains(_rotten))
                await LoseEachFileAsync();
            if (_random.Chance(0.3))
                DamageOlderBase();
            replica.Restart();
        }

        _isOver = true;
        await writing;
        Assert.Equal(_model.Values, await ReadAsync(client));
        if (_machine.Log.Lines.FirstOrDefault(line => line.Id == EventIds.SnapshotLeftOut).Text is { } warning)
            Assert.Fail(warning);
    }

    private async Task KeepWritingAsync(CoordinationClient client)
    {
        while (!_isOver)
        {
            (int step, DiskFault fault) = _machine.Disk.Plan;
            if (fault != DiskFault.None && _machine.Disk.Steps > step + MostStepsAfterFault)
                Assert.Fail($"The replica goes on after this fault of its disk: {fault}.");
            string name = _random.Chance(0.7) ? "0" : $"{_random.Next(Znodes)}";
            if (_random.Chance(0.2) && _model.Remove(name))
                await client.DeleteAsync($"/tree/{name}");
            else
                await WriteAsync(client, name);
        }
    }

    private async Task WriteAsync(CoordinationClient client, string name)
    {
        byte[] data = [.. BitConverter.GetBytes(++_writes), .. new byte[200]];
        int? version = _model.GetValueOrDefault(name)?.Version;
        _model[name] = new Content(name, (version + 1) ?? 0, _writes);
        if (version is { } known)
            await client.SetAsync($"/tree/{name}", data, known);
        else
            await client.CreateAsync($"/tree/{name}", data);
    }

    private async Task LoseEachFileAsync()
    {
        Content[] whole = await OpenAsync(_machine.Disk.Copy());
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
        // Otherwise a power cut could undo the newest snapshot's name, and the damaged base would be the newest.
        _machine.Disk.SyncDirectory(SnapshotFiles.Directory);
        var files = new SnapshotFiles(_machine.Disk);
        if (files.List().Select(files.BaseOf).ToArray() is [var newest, { } older, ..] && older != newest)
            Flip(_rotten = _machine.Disk.Files[older.Path]);
    }

    private void Flip(SimulatedFile file) => file.Flip(_random.Next(8 * file.Length));

    private async Task<Content[]> OpenAsync(SimulatedDisk disk)
    {
        await using RunningReplica replica = MachineWith(disk).Start();
        await using CoordinationClient client = await _simulation.ConnectAsync(replica);
        return await ReadAsync(client);
    }

    private ReplicaUnderTest MachineWith(SimulatedDisk disk) => new(_simulation)
    {
        Disk = disk,
        Configure = static options => (options.Snapshots, options.RefuseDamagedSnapshot) = (Policy, false),
    };

    /// <summary>A znode, with the number of the write that has set its data.</summary>
    private sealed record Content(string Name, int Version, int Write);
}
