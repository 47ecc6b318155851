using Coordination.Testing;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Replicas.LinkedWorld;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The loss of any one file among the snapshots and their bases loses no data.</summary>
public sealed class DamagedBaseTests
{
    public static MatrixTheoryData<string, string> Damages => new(
        ["newest", "older", "newest base", "older base"],
        ["header", "middle", "end", "cut", "only header", "empty", "missing", "unreadable"]);

    [Theory, MemberData(nameof(Damages))]
    public Task A_start_does_without_it(string which, string damage) => Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);
        Damage(world.Disk, NameOf(world, which), damage);
        world.IsStrict = false;

        await world.CheckAsync();

        bool isNoticed = which == "newest base" || (which == "newest" && damage != "missing");
        Assert.Equal(isNoticed, world.Machine.Log.Lines.Any(line => line.Id == EventIds.SnapshotLeftOut));
    });

    [Theory, MemberData(nameof(Damages))]
    public Task Later_snapshots_do_not_build_on_it(string which, string damage) =>
        Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);
        Damage(world.Disk, NameOf(world, which), damage);
        world.IsStrict = false;

        await world.RunAsync(client => world.PassSnapshotsAsync(client, 4));

        Assert.Equal(which == "older base", world.Machine.Log.Lines.Any(line => line.Id == EventIds.BaseDamaged));
        world.IsStrict = true;
        await world.CheckAsync();
    });

    [Theory, MemberData(nameof(Damages))]
    public Task A_strict_start_names_the_file(string which, string damage) => Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);
        string name = NameOf(world, which);
        Damage(world.Disk, name, damage);

        Exception? refusal = await Record.ExceptionAsync(world.CheckAsync);

        if (damage == "missing" && !which.EndsWith("base", StringComparison.Ordinal))
            Assert.Null(refusal); // That is how an operator accepts damage.
        else
            Assert.Contains($"disk:{name}", Assert.IsType<StorageException>(refusal).Message);
    });

    [Fact]
    public Task The_offset_of_damage_is_that_in_the_base() => Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);
        string name = NameOf(world, "newest base");
        Damage(world.Disk, name, "middle");

        StorageException refused = await Assert.ThrowsAsync<StorageException>(world.CheckAsync);

        Assert.Contains($"at offset {world.Disk.Files[name].Length} of its base disk:{name}: ", refused.Message);
    });

    [Fact]
    public Task The_base_of_another_cluster_is_refused() => Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);
        using (IStorageFile file = world.Disk.Open(NameOf(world, "newest base"))!) // Not null: it is linked.
        {
            Assert.True(SnapshotHeader.TryRead(file, out SnapshotHeader? header, out _));
            file.Write(0, (header with { Cluster = new Guid(5, 0, 0, new byte[8]) }).ToBytes());
        }

        StorageException refused = await Assert.ThrowsAsync<StorageException>(world.CheckAsync);

        Assert.Contains("has the tree of another entry or cluster", refused.Message);
    });

    [Fact]
    public Task A_start_without_any_snapshot_deletes_no_base() => Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);
        await world.RunAsync(client => world.PassSnapshotsAsync(client, 4));
        string[] bases = world.Disk.BaseNames();
        Array.ForEach(world.Disk.SnapshotNames(), world.Disk.Delete);

        StorageException refused = await Assert.ThrowsAsync<StorageException>(world.CheckAsync);

        Assert.Contains("holds no complete snapshot", refused.Message);
        Assert.Equal(bases, world.Disk.BaseNames());
    });

    private static string NameOf(LinkedWorld world, string which) => which switch
    {
        "newest" => world.Disk.SnapshotNames()[^1],
        "older" => world.Disk.SnapshotNames()[0],
        _ => Assert.NotNull(world.Links[which == "newest base" ? 0 : 1]).Path,
    };

    private static void Damage(SimulatedDisk disk, string name, string damage)
    {
        SimulatedFile file = disk.Files[name];
        using IStorageFile open = disk.Open(name)!; // Not null: it is listed.
        Assert.True(SnapshotHeader.TryRead(open, out _, out int headerBytes));
        switch (damage)
        {
            case "header" or "middle" or "end":
                file.Bytes[damage == "header" ? 30 : damage == "middle" ? file.Length / 2 : file.Length - 1] ^= 1;
                break;
            case "cut" or "only header" or "empty":
                file.Resize(damage == "cut" ? file.Length - 1 : damage == "empty" ? 0 : headerBytes);
                break;
            case "missing":
                disk.Delete(name);
                break;
            default:
                file.IsUnreadable = true;
                break;
        }
    }
}
