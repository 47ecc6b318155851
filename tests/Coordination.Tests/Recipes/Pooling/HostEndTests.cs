using Coordination.Recipes.Pooling;

namespace Coordination.Tests.Recipes.Pooling;

/// <summary>A kept slice that has lost its holder, and uses the whole quota of its tenant.</summary>
public sealed class HostEndTests : PoolFixture
{
    private readonly CoordinationClient _machine;
    private readonly Slice _left;

    public HostEndTests()
    {
        SetTenant("a", quota: 4);
        _machine = World.Connect();
        World.Finish(_machine.ResourcePool(Path).OfferAsync(new HostOffer { Name = "h", Capacity = BuiltPool.Cpu(4) }));
        CoordinationClient holder = World.Connect();
        var request = new SliceRequest { Tenant = "a", Resources = BuiltPool.Cpu(4), KeepFor = TimeSpan.FromDays(1) };
        _left = Assert.IsType<Slice>(TryClaim(holder.ResourcePool(Path), request).Slice);
        World.Finish(holder.DisposeAsync());
    }

    [Theory]
    [InlineData("h")]
    [InlineData("other")]
    public void The_quota_is_free_when_the_host_has_gone(string nextHost)
    {
        World.Finish(_machine.DisposeAsync());
        Offer(nextHost, 4);

        Assert.Equal(ClaimRefusal.None, Refusal(BuiltPool.Request("a", 4)));
    }

    [Theory]
    [InlineData("h")]
    [InlineData("other")]
    public void The_slice_cannot_be_taken_over_when_the_host_has_gone(string nextHost)
    {
        World.Finish(_machine.DisposeAsync());
        Offer(nextHost, 4);

        Assert.Null(World.Finish(Pool.TakeOverAsync(_left.Id)));
    }

    [Fact]
    public void The_slice_stays_if_its_host_is_only_hidden()
    {
        Acl[] unreadable = [Acl.ReadOnly[0] with { Permissions = Permissions.Admin }];
        World.Finish(_machine.SetAclAsync(Path / "hosts/h/offer", unreadable));

        _ = Pool.ClaimAsync(BuiltPool.Request("a", 4)).AsTask();
        PassSeconds(5);

        Assert.NotNull(World.Finish(Pool.TakeOverAsync(_left.Id)));
    }
}
