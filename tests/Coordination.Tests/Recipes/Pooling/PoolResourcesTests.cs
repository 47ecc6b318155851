using System.Text.Json;
using Coordination.Recipes.Pooling;

namespace Coordination.Tests.Recipes.Pooling;

public sealed class PoolResourcesTests
{
    private static readonly PoolResources Large = new()
    {
        CpuMillis = 8_000,
        MemoryMiB = 4_096,
        DiskMiB = 100,
        Extras = new Dictionary<string, long> { ["gpu"] = 2 },
    };

    [Fact]
    public void A_quota_keeps_its_meaning_in_JSON() => Assert.All(
        [Large, PoolResources.Unlimited with { CpuMillis = 8_000 }],
        quota => Assert.Equal(quota, JsonSerializer.Deserialize<PoolResources>(JsonSerializer.Serialize(quota))));

    [Fact]
    public void What_is_added_can_be_taken_away()
    {
        var small = new PoolResources { CpuMillis = 1, Extras = new Dictionary<string, long> { ["fpga"] = 1 } };

        Assert.Equal(Large, Large.Plus(small).Minus(small));
        Assert.Equal(PoolResources.None, small.Minus(small));
        Assert.NotEqual(Large, Large with { NetworkMbps = 1 });
    }

    [Fact]
    public void A_resource_that_a_host_does_not_name_is_not_there_and_one_that_a_quota_does_not_name_is_not_limited()
    {
        var gpu = new PoolResources { Extras = new Dictionary<string, long> { ["gpu"] = 1 } };

        Assert.True(Large.Covers(gpu));
        Assert.False((Large with { Extras = PoolResources.None.Extras }).Covers(gpu));
        Assert.True((PoolResources.Unlimited with { CpuMillis = 0 }).Covers(gpu));
        Assert.False((PoolResources.Unlimited with { CpuMillis = 0 }).Covers(Large));
    }

    [Fact]
    public void Parts_are_told_for_each_resource_that_there_is()
    {
        var used = new PoolResources { CpuMillis = 2_000, Extras = new Dictionary<string, long> { ["gpu"] = 2 } };

        IReadOnlyDictionary<string, double> parts = used.PartsOf(Large);

        Assert.Equal(["cpu", "disk", "gpu", "mem"], parts.Keys.Order());
        Assert.Equal((0.25, 1.0, 0.0), (parts["cpu"], parts["gpu"], parts["disk"]));
        Assert.Equal(1.0, used.ShareOf(Large));
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(PoolResources.MaxAmount + 1)]
    public void Amounts_have_limits(long amount) => Assert.Throws<ArgumentException>(
        () => new PoolResources { DiskMiB = amount }.Validate("resources"));

    [Theory]
    [InlineData(1 << 16, false)]
    [InlineData((1 << 16) + 1, true)]
    public void Texts_have_limits(int length, bool isTooLong)
    {
        string text = new('x', length);
        var resources = new PoolResources { Extras = new Dictionary<string, long> { [text] = 1 } };
        var request = new SliceRequest { Tenant = "a", Resources = PoolResources.None, Group = text };

        Assert.Equal(isTooLong, Record.Exception(() => resources.Validate("resources")) is ArgumentException);
        Assert.Equal(isTooLong, Record.Exception(request.Validate) is ArgumentException);
    }
}
