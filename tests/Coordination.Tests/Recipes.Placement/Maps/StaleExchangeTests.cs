using Coordination.Crush;
using Coordination.Recipes.Placement;

namespace Coordination.Tests.Recipes.Placement.Maps;

/// <summary>A balanced map changes. Its exchanges were made for what the rule drew before.</summary>
public sealed class StaleExchangeTests
{
    private static readonly PlacementMap Balanced = Racks.Map().Balanced();

    public static TheoryData<string> Kinds => [.. Changes.Keys];

    private static Dictionary<string, Func<PlacementMap, int, PlacementMap>> Changes { get; } = new()
    {
        ["out"] = (map, device) => map.With(DeviceStanding.Absent, device),
        ["out by a member"] = (map, device) => Verdict.CarryOut(
            Snapshots.Of(map), [new Verdict(device, VerdictKind.Out, 1)], (_, problem) => throw problem),
        ["out and in"] = (map, device) => map.With(DeviceStanding.Absent, device).With(DeviceStanding.In, device),
        ["no weight"] = (map, device) => map.Edit(edit => edit.Reweight($"osd.{device}", Weight.Zero)),
        ["removed"] = (map, device) => map.Edit(edit => edit.Remove($"osd.{device}")),
        ["another rack"] = (map, device) =>
            map.Edit(edit => edit.Move($"host{device / 2}", ("rack", $"rack{(device / 6 + 1) % 4}"))),
        ["more replicas"] = (map, _) => map.With(map.Pool with { Size = 4 }),
    };

    [Theory, MemberData(nameof(Kinds))]
    public void Replicas_stay_in_different_racks_and_on_devices_with_weight(string kind)
    {
        PlacementMap coded = Racks.Map().With(Balanced.Pool with { IsErasureCoded = true }).Balanced();
        foreach (int device in Balanced.Devices)
        {
            CheckRule(Changes[kind](Balanced, device));
            CheckRule(Changes[kind](coded, device));
        }
    }

    [Fact]
    public void A_group_that_gets_other_exchanges_keeps_its_remaining_replicas()
    {
        int mended = 0;
        foreach (int device in Balanced.Devices)
        {
            PlacementMap map = Balanced.With(DeviceStanding.Absent, device);
            foreach (uint group in Balanced.Exchanges.Keys
                .Where(group => !Balanced.Exchanges[group].SequenceEqual(map.Exchanges.GetValueOrDefault(group, []))))
            {
                Assert.Empty(TargetOf(Balanced, group).Except([device, .. TargetOf(map, group)]));
                mended++;
            }
        }

        Assert.NotEqual(0, mended);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void When_all_devices_are_back_in_any_order_every_group_is_where_it_was(bool isErasureCoded)
    {
        PlacementMap first = Racks.Map().With(Balanced.Pool with { IsErasureCoded = isErasureCoded }).Balanced();
        PlacementMap map = first;
        var random = new Random(1);
        for (int outage = 0; outage < TestScale.Cases(20, quick: 12); outage++)
        {
            int[] devices = outage % 2 == 0
                ? [.. first.Devices.Skip(6 * random.Next(4)).Take(6)]
                : random.GetItems<int>([.. first.Devices], 4);
            foreach (DeviceStanding standing in new[] { DeviceStanding.Absent, DeviceStanding.In })
            {
                random.Shuffle(devices);
                foreach (int[] some in devices.Chunk(random.Next(1, 7)))
                    CheckRule(map = map.With(standing, some));
            }

            Assert.All(first.Exchanges.Keys, group => Assert.Equal(TargetOf(first, group), TargetOf(map, group)));
        }

        Assert.All(map.Exchanges.Values, exchanges => Assert.InRange(exchanges.Count, 1, 2 * map.Pool.Size));
    }

    // Earlier releases kept all exchanges.
    [Fact]
    public void Balancing_mends_a_map_that_was_stored_with_stale_exchanges() =>
        CheckRule(Balanced.With(DeviceStanding.Absent, 0, 7, 14).WithExchanges(Balanced.Exchanges).Balanced());

    [Fact]
    public void The_tools_count_no_replica_on_a_removed_device()
    {
        int first = TargetOf(Racks.Map(racks: 3), 0)[0];
        PlacementMap map = Racks.Map(racks: 3)
            .WithExchanges(new Dictionary<uint, IReadOnlyList<(int, int)>> { [0] = [(first, 23)] });

        Assert.Equal(TargetOf(map, 0), map.ToOsdMap().Place(new PlacementGroupId(map.Pool.Id, 0)).Up);
    }

    private static void CheckRule(PlacementMap map)
    {
        Assert.NotEmpty(map.Exchanges);
        RuleTargets targets = Assert.IsType<RuleTargets>(RuleTargets.Of(map.Crush, map.Pool.RuleId, map.Reweights));
        foreach (uint group in map.Exchanges.Keys)
        {
            int[] devices = TargetOf(map, group);
            Assert.Empty(devices.Except(targets.Weights.Keys));
            Assert.Equal(map.Pool.Size, devices.DistinctBy(targets.DomainOf).Count());
        }
    }

    private static int[] TargetOf(PlacementMap map, uint group)
    {
        var devices = new int[map.Pool.Size];
        return devices[..map.Target(group, devices)];
    }
}
