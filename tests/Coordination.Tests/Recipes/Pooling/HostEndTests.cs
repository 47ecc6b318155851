using Coordination.Recipes.Pooling;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Claiming;
using Coordination.Recipes.Pooling.Records;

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

    [Fact]
    public void The_slice_ends_with_a_host_that_the_book_once_lacked()
    {
        CoordinationClient client = World.Connect();
        var book = new PoolBook(new PoolPaths(Path));
        var follower = new PoolFollower(client, book, wake: static () => { }, CancellationToken.None);
        var reaper = new KeptReaper(client);
        ZPath offer = book.Paths.Offer("h");
        Look();
        book.Take(offer, znode: null); // As if its events were left out for lack of a right.
        Look();
        follower.Distrust(offer);
        Look();
        ZPath slice = Assert.Single(book.Kept).Path;

        World.Finish(_machine.DisposeAsync());
        Look();

        Assert.Null(World.Finish(client.ExistsAsync(slice)));
        World.Finish(follower.DisposeAsync());

        void Look()
        {
            PassSeconds(2);
            Assert.True(World.Finish(follower.CatchUpAsync()));
            World.Finish(reaper.ReapAsync(book, follower, CancellationToken.None));
        }
    }
}
