using Coordination.Crush;
using Coordination.Recipes.Placement;
using Coordination.Transports.InMemory;

namespace Coordination.Tests.Recipes.Placement.Maps;

public sealed class PlacementMapTests
{
    [Fact]
    public void A_device_that_goes_out_keeps_its_reweight_for_its_return()
    {
        PlacementMap map = Racks.Map().With(new DeviceStatus(DeviceStanding.In, Reweight: 0x8000), 3);

        PlacementMap without = map.With(DeviceStanding.Absent, 3, 4);
        PlacementMap again = without.With(DeviceStanding.In, 3, 4);

        Assert.Equal(0u, without.StatusOf(3).EffectiveReweight);
        Assert.Equal(0x8000u, again.StatusOf(3).EffectiveReweight);
        Assert.Equal([3], again.Statuses.Keys);
    }

    [Fact]
    public void What_is_said_of_a_device_goes_with_it()
    {
        PlacementMap map = Racks.Map().With(DeviceStanding.Out, 3);

        PlacementMap without = map.Edit(edit => edit.Remove("osd.3"));

        Assert.DoesNotContain(3, without.Devices);
        Assert.Empty(without.Statuses);
    }

    [Fact]
    public void Nothing_is_placed_on_a_device_that_is_out()
    {
        PlacementMap map = Racks.Map().Balanced().With(DeviceStanding.Absent, 5);
        var devices = new int[3];
        for (uint group = 0; group < map.Pool.PgNum; group++)
            Assert.DoesNotContain(5, devices[..map.Target(group, devices)]);
    }

    [Fact]
    public void A_balanced_map_is_within_one_group_of_its_targets()
    {
        DeviceLoads loads = DeviceLoads.Of(Racks.Map(groups: 512).Balanced());
        Assert.All(loads.Devices, one => Assert.InRange(one.Replicas, one.Target - 1, one.Target + 1));
    }

    [Fact]
    public void Why_a_rule_cannot_place_is_explained()
    {
        PlacementMap map = Racks.Map(racks: 3);
        Assert.Empty(map.Explain());
        Assert.Contains("rack", Assert.Single(map.Explain(replicas: 4)), StringComparison.Ordinal);
    }

    [Fact]
    public void Pools_that_do_not_fit_are_refused()
    {
        CrushMap crush = Racks.Crush(2, 1, 1);
        Assert.Throws<ArgumentException>(() => PlacementMap.Create(crush, "no-such-rule", 16));
        Assert.Throws<ArgumentException>(() => PlacementMap.Create(crush, Racks.Rule, 0));
        Assert.Throws<ArgumentException>(() => PlacementMap.Create(crush, Racks.Rule, 16, replicas: 0));
        Assert.Throws<ArgumentException>(() => PlacementMap.Create(crush, Racks.Rule, PlacementLimits.MaxGroups + 1));
        Assert.Throws<ArgumentException>(() => Racks.Map().With(DeviceStanding.Out, 999));
        Assert.Throws<ArgumentException>(
            () => Racks.Map().With(new DeviceStatus(DeviceStanding.In, Reweight: 0x10001), 1));
    }

    [Fact]
    public void A_class_in_a_uniform_bucket_is_refused_if_the_rule_would_lose_its_start()
    {
        CrushMap crush = new CrushMapBuilder("host", "root")
            .Add("root", "default", root => root
                .Add("host", "new", host => host.Device(0, deviceClass: "ssd"))
                .Add("host", "old", host => host.Device(1), BucketAlgorithm.Uniform))
            .ReplicatedRule("fast", "default", "host", "ssd").Build();
        PlacementMap map = PlacementMap.Create(crush, "fast", groups: 8, replicas: 1);
        Assert.Equal(1, map.Target(0, new int[1]));

        var refused = Assert.Throws<CrushEditException>(() => map.Edit(edit => edit.SetDeviceClass("osd.1", "ssd")));

        Assert.Contains("'default~ssd'", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_rule_that_ends_at_racks_does_not_replace_one_that_ends_at_devices()
    {
        CrushMap crush = ByRackAlone();
        PlacementMap good = PlacementMap.Create(crush, Racks.Rule, 16);
        crush.TryGetRuleId("racks", out int racks);

        Assert.Throws<ArgumentException>(() => good.With(good.Pool with { RuleId = racks }));
    }

    // Programs offer their map whenever they start, and earlier releases took any rule.
    [Fact]
    public async Task A_first_map_whose_rule_ends_at_racks_is_refused_with_what_to_do()
    {
        await using var ensemble = InMemoryEnsemble.Start();
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(ensemble.Transport);
        PlacementCluster cluster = client.Placement("/p");
        PlacementMap byRack = PlacementMap.Create(ByRackAlone(), "racks", 16);

        var refused = await Assert.ThrowsAsync<ArgumentException>(async () => await cluster.CreateAsync(byRack));
        Assert.Contains("('racks') does not end at devices", refused.Message, StringComparison.Ordinal);
        Assert.Contains("chooseleaf", refused.Message, StringComparison.Ordinal);

        Assert.True(await cluster.CreateAsync(Racks.Map()));
        Assert.False(await cluster.CreateAsync(byRack));
    }

    // Releases before this check took any rule: what they stored opens, and is changed as ever.
    [Fact]
    public void A_stored_map_opens_whatever_its_rule_ends_at()
    {
        CrushMap crush = ByRackAlone();
        crush.TryGetRuleId("racks", out int racks);
        var stored = new PlacementMap(
            crush, new Pool { Id = 1, RuleId = racks, PgNum = 16, PgpNum = 16 }, [], [], [], []);

        PlacementMap read = PlacementMapCodec.Decode(PlacementMapCodec.Encode(stored)).With(DeviceStanding.Out, 3);

        Assert.Equal(racks, read.Pool.RuleId);
        Assert.Equal(DeviceStanding.Out, read.StatusOf(3).Standing);
        int mended = read.With(read.Pool with { RuleId = 0 }).Pool.RuleId;
        Assert.Equal(0, mended);
    }

    private static CrushMap ByRackAlone()
    {
        CrushMap crush = Racks.Crush(4, 1, 2);
        crush.TypeNames.TryGetId("rack", out int rack);
        int root = crush.FindBucket("default")!.Id; // Not null: Racks makes it.
        var rule = new Rule(
            RuleKind.Replicated, new(RuleOp.Take, root), new(RuleOp.ChooseFirstn, 0, rack), new(RuleOp.Emit));
        return crush.Edit().AddRule("racks", rule).ToMap();
    }
}
