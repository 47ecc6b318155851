using Coordination.Crush;

namespace Coordination.Tests.Crush;

/// <summary>The examples in the documentation of the package.</summary>
public sealed class CrushExampleTests
{
    [Fact]
    public void A_map_places_inputs_on_devices_in_different_racks()
    {
        CrushMap map = MakeMap();
        var mapper = new CrushMapper(map, ruleId: 0, replicas: 2);
        MapperScratch scratch = mapper.CreateScratch(); // One per thread.
        int[] devices = new int[mapper.Replicas];
        int count = mapper.Map(input: 17, devices, scratch);

        Assert.Equal(2, count);
        Assert.Equal(4, devices.Max()); // The only device of its rack.
    }

    [Fact]
    public void A_device_is_added_with_its_host()
    {
        CrushMap map = MakeMap();
        CrushMap larger = map.Edit()
            .AddDevice(5, 2.0, "osd.5", ("host", "h4"), ("rack", "r2"), ("root", "default"))
            .SetDeviceClass("osd.5", "ssd")
            .ToMap();

        Assert.Null(map.FindBucket("h4"));
        Assert.Equal([5], larger.FindBucket("h4")!.Items.ToArray()); // Not null: it was just added.
        Assert.Equal("ssd", larger.ClassOf(5));
    }

    [Fact]
    public void A_map_is_read_from_its_own_text()
    {
        CrushMap map = MakeMap();
        CrushMap copy = CrushText.Compile(CrushText.Decompile(map)); // Weights may change; CrushBinary keeps them.

        Assert.Equal(CrushText.Decompile(map), CrushText.Decompile(copy));
    }

    [Fact]
    public void Objects_are_placed_and_their_load_is_levelled()
    {
        CrushMap map = MakeMap();
        var cluster = new OsdMap(map);
        for (int device = 0; device < map.MaxDevices; device++)
            cluster[device] = DeviceState.Healthy;
        cluster.Pools.Add(1, new Pool { Id = 1, Size = 2, PgNum = 128, PgpNum = 128 });
        GroupPlacement placement = cluster.Place(cluster.Pools[1].GroupOf("picture-17"u8));

        Assert.Equal(2, placement.Acting.Count);

        BalancePlan plan = UpmapBalancer.Balance(cluster, poolId: 1);
        foreach (PlacementGroupId group in cluster.UpmapItems.Keys.Where(id => id.Pool == 1).ToList())
            cluster.UpmapItems.Remove(group); // The plan replaces all exchanges of the pool.
        foreach ((PlacementGroupId group, IReadOnlyList<(int From, int To)> exchanges) in plan.UpmapItems)
            cluster.UpmapItems[group] = exchanges;

        Assert.True(plan.DeviationAfter <= plan.DeviationBefore);
        Assert.Equal(plan.DeviationAfter, UpmapBalancer.Balance(cluster, poolId: 1).DeviationBefore);
    }

    private static CrushMap MakeMap()
    {
        CrushMap map = new CrushMapBuilder("host", "rack", "root")
            .Add("root", "default", root => root
                .Add("rack", "r1", rack => rack
                    .Add("host", "h1", host => host.Device(0).Device(1, 2.0))
                    .Add("host", "h2", host => host.Device(2).Device(3)))
                .Add("rack", "r2", rack => rack
                    .Add("host", "h3", host => host.Device(4, 1.5, deviceClass: "ssd"))))
            .ReplicatedRule("by-rack", "default", "rack")
            .Build();
        return map;
    }
}
