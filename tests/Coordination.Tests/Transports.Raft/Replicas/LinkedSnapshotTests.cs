using System.Runtime.InteropServices;
using Coordination.Testing;
using Coordination.Transports.Raft.Backups;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using static Coordination.Tests.Transports.Raft.Replicas.LinkedWorld;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The snapshots of a large tree have only its changes since a base.</summary>
public sealed class LinkedSnapshotTests
{
    [Fact]
    public Task They_are_small_and_use_two_copies_of_the_base_in_turn() => Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);

        BaseName newest = Assert.NotNull(world.Links[0]);
        Assert.Equal([newest, newest.OtherCopy], world.Links);
        byte[][] bases = [.. world.Disk.BaseNames().Select(name => world.Disk.Files[name].Bytes)];
        Assert.Equal([bases[0], bases[0]], bases);
        foreach (string name in world.Disk.SnapshotNames())
            Assert.InRange(world.Disk.Files[name].Length, DataBytes, 2 * DataBytes);
        await world.CheckAsync();
    });

    [Fact]
    public Task A_start_goes_on_with_the_files_that_it_finds() => Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);
        SimulatedFile[] before = BasesOf(world);

        for (int start = 0; start < 3; start++)
            await world.RunAsync(client => world.PassSnapshotsAsync(client, 1 + start));

        Assert.Equal(before, BasesOf(world));
        await world.CheckAsync();
    });

    [Theory, InlineData("sets"), InlineData("slow sets"), InlineData("creates"), InlineData("age")]
    public Task A_new_base_replaces_both_old_files(string cause) => Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);
        string[] before = world.Disk.BaseNames();

        await world.RunAsync(async client =>
        {
            if (cause == "age")
                await simulation.TimeProvider.DelayAsync(LinkedSnapshotWriter.LongestLife);
            for (int i = 1; cause != "age" && i <= Znodes / 6; i++)
            {
                await client.SetOrCreateAsync(cause == "creates" ? $"/1/{i}" : $"/{i}", new byte[DataBytes]);
                await world.PassSnapshotsAsync(client, cause == "slow sets" ? 1 : 0);
            }

            await world.PassSnapshotsAsync(client, 3);
        });

        Assert.Equal(2, world.Disk.BaseNames().Length);
        Assert.Empty(world.Disk.BaseNames().Intersect(before));
        await world.CheckAsync();
    });

    [Fact]
    public Task A_tree_that_has_become_small_has_no_base_any_more() => Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);

        await world.RunAsync(async client =>
        {
            for (int i = 1; i < Znodes; i++)
                await client.SetAsync($"/{i}", default);
            await world.PassSnapshotsAsync(client, 2);
        });

        Assert.Equal([null, null], world.Links);
        Assert.Empty(world.Disk.BaseNames());
        await world.CheckAsync();
    });

    [Theory, InlineData(1, true), InlineData(Znodes / 6, false)]
    public Task Replaced_data_stays_in_memory_only_while_there_is_little(int changed, bool stays) =>
        Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);

        await world.RunAsync(async client =>
        {
            await world.PassSnapshotsAsync(client);
            WeakReference record = await FindRecordAsync(client, "/1");
            string[] before = world.Disk.SnapshotNames();
            for (int i = 1; i <= changed; i++)
                await client.SetAsync($"/{i}", new byte[DataBytes]);
            await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
            GC.Collect();

            Assert.Equal(before, world.Disk.SnapshotNames());
            Assert.Equal(stays, record.IsAlive);
        });
    });

    [Theory, InlineData(-1, null), InlineData(0, 512L << 10)]
    public void A_tree_has_a_base_from_16_MiB_on(int more, long? mostChangedBytes) =>
        Assert.Equal(mostChangedBytes, SnapshotPolicy.Production.MostChangedBytes((16 << 20) + more));

    [Fact]
    public Task A_salvage_reads_them() => Simulation.RunAsync(1, async simulation =>
    {
        LinkedWorld world = await SettleAsync(simulation);
        var salvaged = new LinkedWorld(simulation);

        Salvage.Fill(salvaged.Disk, world.Disk);

        await salvaged.RunAsync(async client => Assert.Equal(world.Sets, (await client.GetAsync("/0")).Stat.Version));
    });

    [Fact]
    public Task A_member_gets_one_as_a_single_file_and_then_writes_its_own_bases() =>
        Simulation.SweepAsync(3, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, FeatureLevels.Newest);
        byte behind = (byte)((world.Leader % 3) + 1);
        string[] before = world.DiskOf(behind).BaseNames();
        await world.StopAsync(behind);
        await world.WriteAsync(200);
        Assert.DoesNotContain(null, LinksOf(world.DiskOf(world.Leader)));

        world.Start(behind, 1, 2, 3);
        await world.PassAsync(3_000);

        Assert.True(world.HasGotSnapshot(behind));
        Assert.Equal((2, 0), (before.Length, world.DiskOf(behind).BaseNames().Intersect(before).Count()));
        await world.StopAsync(behind);
        world.Start(behind, 1, 2, 3);
        await world.WriteAsync(200);
        await world.PassAsync(1_000);
        Assert.Equal(2, world.DiskOf(behind).BaseNames().Length);
        Assert.Single(world.Replicas.Values.DistinctBy(replica => replica.Ensemble.Digest));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_leader_whose_bases_are_damaged_writes_a_sound_one_for_a_member() =>
        Simulation.SweepAsync(3, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, FeatureLevels.Newest);
        (byte leader, byte behind) = (world.Leader, (byte)((world.Leader % 3) + 1));
        await world.StopAsync(behind);
        await world.WriteAsync(200);
        await world.PassAsync(1_000);
        foreach (string name in world.DiskOf(leader).BaseNames())
            world.DiskOf(leader).Files[name].Bytes[^100] ^= 1;

        world.Start(behind, 1, 2, 3);
        await world.PassAsync(30_000);

        Assert.Contains(world.LogOf(leader).Lines, line => line.Text.Contains("of its base", StringComparison.Ordinal));
        Assert.Single(world.Replicas.Values.DistinctBy(replica => replica.Ensemble.Digest));
        await world.StopAllAsync();
    });

    [Fact]
    public Task There_are_none_while_a_member_could_not_read_them() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, FeatureLevels.LinkedSnapshots - 1);
        world.FeatureLevel = FeatureLevels.LinkedSnapshots;
        foreach (byte id in (byte[])[1, 2, 3])
        {
            Assert.Empty(world.DiskOf(1).BaseNames());
            await world.StopAsync(id);
            world.Start(id, 1, 2, 3);
            await world.PassAsync(3_000);
            await world.WriteAsync(100);
        }

        Assert.NotEmpty(world.DiskOf(1).BaseNames());
        await world.StopAllAsync();
    });

    // Long data is not copied for a client in the same process.
    private static async Task<WeakReference> FindRecordAsync(CoordinationClient client, ZPath path)
    {
        Assert.True(MemoryMarshal.TryGetArray((await client.GetAsync(path)).Data, out ArraySegment<byte> data));
        return new WeakReference(data.Array);
    }

    private static SimulatedFile[] BasesOf(LinkedWorld world) =>
        [.. world.Disk.BaseNames().Select(name => world.Disk.Files[name])];

    private static async Task<MemberWorld> FoundAsync(Simulation simulation, byte level)
    {
        var world = new MemberWorld(simulation) { Snapshots = Policy, FeatureLevel = level };
        await world.StartThreeAsync();
        await using (CoordinationClient client = await world.ConnectAsync("founder", 1, 2, 3))
            await FillAsync(client);
        await world.WriteAsync(150);
        await world.PassAsync(1_000);
        return world;
    }
}
