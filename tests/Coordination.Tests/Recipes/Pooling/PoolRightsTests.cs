using Coordination.Recipes.Pooling;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Ensemble;

namespace Coordination.Tests.Recipes.Pooling;

/// <summary>A pool of which another client lets nobody else write some znodes.</summary>
public sealed class PoolRightsTests : PoolFixture
{
    private readonly ResourcePool _owner;

    public PoolRightsTests()
    {
        CoordinationClient client = World.Connect(static options =>
        {
            options.Auth.Add(new AuthCredentials("digest", "owner:secret"u8.ToArray()));
            options.DefaultAcl = [.. Acl.CreatorAll, .. Acl.ReadOnly];
        });
        _owner = client.ResourcePool(Path);
    }

    [Fact]
    public void A_claim_gets_another_host_if_the_first_one_may_not_be_written()
    {
        Offer("open", 4);
        World.Finish(_owner.OfferAsync(new HostOffer { Name = "barred", Capacity = BuiltPool.Cpu(4) }));

        Assert.Equal("open", Claim(3).Host);
        Assert.Equal(ClaimRefusal.Capacity, Refusal(BuiltPool.Request("a", 3)));
    }

    [Fact]
    public void A_tenant_that_may_not_be_written_holds_up_no_other_one()
    {
        Offer("h", 4);
        World.Finish(_owner.SetTenantAsync(new PoolTenant { Name = "barred", Quota = BuiltPool.Cpu(4) }));

        ValueTask<ClaimResult> barred = Pool.TryClaimAsync(BuiltPool.Request("barred", 1));
        ValueTask<ClaimResult> other = Pool.TryClaimAsync(BuiltPool.Request("a", 1));
        Pass();

        Assert.Equal(ErrorCode.NoAuth, World.Rejects(barred).Code);
        Assert.NotNull(InMemoryClient.Take(other).Slice);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void A_waiting_claim_is_refused_if_the_allocator_may_not_write_its_tenant(bool isAllocator)
    {
        Offer("h", 4);
        World.Finish(_owner.SetTenantAsync(new PoolTenant { Name = "barred", Quota = BuiltPool.Cpu(4) }));
        ResourcePool allocator = World.Connect().ResourcePool(Path, new PoolOptions { UsesAllocator = true });
        Slice first = Assert.IsType<Slice>(TryClaim(allocator, BuiltPool.Request("a", 4)).Slice);
        ValueTask<Slice> barred = (isAllocator ? allocator : Pool).ClaimAsync(BuiltPool.Request("barred", 3));
        Pass();
        ValueTask<Slice> other = Pool.ClaimAsync(BuiltPool.Request("a", 3));
        Pass();

        World.Finish(first.DisposeAsync());
        Pass();

        Assert.True(barred.IsCompleted);
        RequestRejectedException refusal = World.Rejects(barred);
        Assert.Equal((ErrorCode.NoAuth, Path / "tenants/barred"), (refusal.Code, refusal.Path));
        Assert.Contains("the allocator", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(InMemoryClient.Take(other).Id, Assert.Single(World.Finish(Pool.GetViewAsync()).Slices).Id);
    }

    [Fact]
    public void An_allocator_that_may_write_no_tenant_warns_and_leaves_the_claims_to_one_that_may()
    {
        Offer("h", 4);
        World.Finish(_owner.SetTenantAsync(new PoolTenant { Name = "barred", Quota = BuiltPool.Cpu(4) }));
        World.Finish(Pool.RemoveTenantAsync("a"));
        var log = new RecordingLogger();
        ValueTask<Slice> waiting = World.Connect()
            .ResourcePool(Path, new PoolOptions { UsesAllocator = true, LoggerFactory = log })
            .ClaimAsync(BuiltPool.Request("barred", 1));
        PassSeconds(10);
        Assert.False(waiting.IsCompleted);
        Assert.Contains(log.Lines, static line => line.Id == 7800);

        _ = _owner.ClaimAsync(BuiltPool.Request("barred", 5)).AsTask(); // It waits, so the owner stands for allocator.
        PassSeconds(60);

        Assert.True(InMemoryClient.Take(waiting).IsHeld);
    }

    [Fact]
    public void One_failed_transaction_refuses_all_waiting_claims_of_a_tenant()
    {
        Offer("h", 5);
        World.Finish(_owner.SetTenantAsync(new PoolTenant { Name = "barred", Quota = BuiltPool.Cpu(4) }));
        var server = new ObstructedTransport(World.Ensemble.Transport);
        ResourcePool allocator = World.ConnectOver(server).ResourcePool(Path, new PoolOptions { UsesAllocator = true });
        Assert.NotNull(TryClaim(allocator, BuiltPool.Request("a", 1)).Slice);
        Slice first = Claim(4);
        Task<Slice>[] barred =
            [.. Enumerable.Range(0, 50).Select(_ => Pool.ClaimAsync(BuiltPool.Request("barred", 3)).AsTask())];
        ValueTask<Slice> other = Pool.ClaimAsync(BuiltPool.Request("a", 1));
        ValueTask<Slice> tooLarge = Pool.ClaimAsync(BuiltPool.Request("a", 5));
        Pass();
        int transactions = 0;
        server.Refuses = request =>
        {
            transactions += request is MultiRequest ? 1 : 0;
            return null;
        };

        World.Finish(first.DisposeAsync());
        Pass();

        Assert.Equal(2, transactions); // The second one has the refusals and the grant.
        Assert.All(barred, claim => Assert.Equal(ErrorCode.NoAuth, World.Rejects(new ValueTask<Slice>(claim)).Code));
        Assert.True(InMemoryClient.Take(other).IsHeld);
        Assert.False(tooLarge.IsCompleted);
    }

    [Fact]
    public void A_waiting_claim_is_granted_as_soon_as_the_allocator_has_got_the_right()
    {
        Offer("h", 4);
        SetTenant("b", quota: 4);
        CoordinationClient client = World.Connect();
        ResourcePool allocator = client.ResourcePool(Path, new PoolOptions { UsesAllocator = true });
        Assert.NotNull(TryClaim(allocator, BuiltPool.Request("a", 1)).Slice);
        ResourcePool pool = World.Connect().ResourcePool(Path, new PoolOptions { UsesAllocator = true });
        Acl[] unwritable = [Acl.ReadOnly[0] with { Permissions = Permissions.Read | Permissions.Admin }];
        World.Finish(client.SetAclAsync(Path / "tenants/b", unwritable));
        ValueTask<Slice> refused = pool.ClaimAsync(BuiltPool.Request("b", 1));
        Pass();
        Assert.True(refused.IsCompleted);
        Assert.Equal(ErrorCode.NoAuth, World.Rejects(refused).Code);

        World.Finish(client.SetAclAsync(Path / "tenants/b", Acl.Open));
        ValueTask<Slice> granted = pool.ClaimAsync(BuiltPool.Request("b", 1));
        Pass();

        Assert.True(InMemoryClient.Take(granted).IsHeld);
    }

    [Fact]
    public void A_claim_that_the_allocator_may_not_write_waits_for_another_one_and_is_logged_once()
    {
        Offer("h", 4);
        var log = new RecordingLogger();
        ResourcePool allocator = World.Connect().ResourcePool(
            Path, new PoolOptions { UsesAllocator = true, LoggerFactory = log });
        Slice first = Assert.IsType<Slice>(TryClaim(allocator, BuiltPool.Request("a", 4)).Slice);
        ValueTask<Slice> waiting = _owner.ClaimAsync(BuiltPool.Request("a", 3));
        Pass();

        World.Finish(first.DisposeAsync());
        PassSeconds(3);

        Assert.False(waiting.IsCompleted);
        Assert.Single(log.Lines, static line => line.Id == 7803);
        World.Finish(allocator.DisposeAsync());
        Pass();
        Assert.True(InMemoryClient.Take(waiting).IsHeld);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void A_slice_that_cannot_be_read_is_not_granted_again(bool followsBefore)
    {
        Offer("h", 5);
        Claim(1); // So the parent of all slices is open to all.
        CoordinationClient hidden = World.Connect(static options =>
        {
            options.Auth.Add(new AuthCredentials("digest", "hidden:secret"u8.ToArray()));
            options.DefaultAcl = Acl.CreatorAll;
        });
        Assert.NotNull(TryClaim(hidden.ResourcePool(Path), BuiltPool.Request("a", 4)).Slice);
        ResourcePool pool = followsBefore ? Pool : World.Connect().ResourcePool(Path);

        ValueTask<ClaimResult> claim = pool.TryClaimAsync(BuiltPool.Request("a", 4));
        PassSeconds(15);

        Assert.Equal(ErrorCode.NoAuth, World.Rejects(claim).Code);
    }
}
