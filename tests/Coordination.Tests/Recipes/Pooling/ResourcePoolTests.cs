using Coordination.Recipes.Pooling;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Ensemble;

namespace Coordination.Tests.Recipes.Pooling;

public sealed class ResourcePoolTests : PoolFixture
{
    [Fact]
    public void A_claim_gets_a_slice_until_it_is_given_back()
    {
        Offer("h", 4);

        Slice slice = Claim(3);

        Assert.Equal(("h", "a", 3L), (slice.Host, slice.Tenant, slice.Resources.CpuMillis));
        Assert.Equal(slice.FencingToken, World.Finish(World.Connect().ExistsAsync(slice.Znode))?.Mzxid.Value);
        Assert.True(slice.IsHeld);
        Assert.Equal(ClaimRefusal.Capacity, Refusal(BuiltPool.Request("a", 2)));
        World.Finish(slice.DisposeAsync());
        World.Finish(slice.DisposeAsync());
        Assert.False(slice.IsHeld);
        Assert.True(Claim(4).FencingToken > slice.FencingToken);
    }

    [Fact]
    public void A_refusal_says_why()
    {
        Offer("h", 4);
        SetTenant("poor", quota: 1);

        Assert.Equal(ClaimRefusal.Tenant, Refusal(BuiltPool.Request("nobody", 1)));
        Assert.Equal(ClaimRefusal.Quota, Refusal(BuiltPool.Request("poor", 2)));
        Assert.Equal(ClaimRefusal.Capacity, Refusal(BuiltPool.Request("a", 5)));
        ValueTask<Slice> waiting = Pool.ClaimAsync(BuiltPool.Request("nobody", 1));
        Pass();
        Assert.Throws<InvalidOperationException>(() => waiting.GetAwaiter().GetResult());
        Assert.Throws<ArgumentException>(() => TryClaim(Pool, BuiltPool.Request("a", -1)));
    }

    [Fact]
    public void A_quota_that_names_what_a_tenant_may_have_gives_it_nothing_else()
    {
        var gpu = new PoolResources { Extras = new Dictionary<string, long> { ["gpu"] = 1 } };
        World.Finish(Pool.OfferAsync(new HostOffer { Name = "h", Capacity = gpu }));
        World.Finish(Pool.SetTenantAsync(new PoolTenant { Name = "b", Quota = BuiltPool.Cpu(4) }));

        Assert.Equal(ClaimRefusal.Quota, Refusal(new SliceRequest { Tenant = "b", Resources = gpu }));
        Assert.NotNull(TryClaim(Pool, new SliceRequest { Tenant = "a", Resources = gpu }).Slice);
    }

    [Fact]
    public void Claims_that_wait_get_the_room_that_comes_in_their_order()
    {
        Offer("h", 4);
        Slice first = Claim(4);
        ResourcePool other = World.Connect().ResourcePool(Path);
        ValueTask<Slice> second = other.ClaimAsync(BuiltPool.Request("a", 3));
        Pass();
        ValueTask<Slice> third = Pool.ClaimAsync(BuiltPool.Request("a", 3));
        Pass();
        Assert.False(second.IsCompleted || third.IsCompleted);

        World.Finish(first.DisposeAsync());
        Pass();
        Assert.True(second.IsCompleted);
        Assert.False(third.IsCompleted);
        World.Finish(InMemoryClient.Take(second).DisposeAsync());
        Pass();

        Assert.True(InMemoryClient.Take(third).IsHeld);
    }

    [Fact]
    public void A_long_wait_for_room_is_logged()
    {
        Offer("h", 4);
        var log = new RecordingLogger();
        ResourcePool pool = World.Connect().ResourcePool(Path, new PoolOptions { LoggerFactory = log });
        ValueTask<Slice> waiting = pool.ClaimAsync(BuiltPool.Request("a", 5));

        PassSeconds(10);

        Assert.False(waiting.IsCompleted);
        string text = Assert.Single(log.Lines, static line => line.Id == 7002).Text;
        Assert.Contains("has waited for a slice at /pool for", text);
    }

    [Fact]
    public void Who_gives_up_waiting_leaves_nothing_behind()
    {
        Offer("h", 4);
        using var sometime = new CancellationTokenSource();
        ValueTask<Slice> waiting = Pool.ClaimAsync(BuiltPool.Request("a", 5), sometime.Token);
        Pass();
        Assert.Equal(1, Report().Tenants[0].WaitingCount);

        sometime.Cancel();
        Pass();

        Assert.True(waiting.IsCanceled);
        Assert.Equal(0, Report().Tenants[0].WaitingCount);
    }

    [Fact]
    public void The_allocator_answers_the_claims_of_all()
    {
        Offer("h", 4);
        var options = new PoolOptions { UsesAllocator = true };
        ResourcePool one = World.Connect().ResourcePool(Path, options);
        ResourcePool other = World.Connect().ResourcePool(Path, options);

        ClaimResult first = TryClaim(one, BuiltPool.Request("a", 3));
        ClaimResult second = TryClaim(other, BuiltPool.Request("a", 3));
        ClaimResult third = TryClaim(other, BuiltPool.Request("a", 1));

        Slice held = Assert.IsType<Slice>(first.Slice);
        Assert.Equal(ClaimRefusal.Capacity, second.Refusal);
        Slice grown = Assert.IsType<Slice>(third.Slice);
        Assert.Equal(ClaimRefusal.Capacity, Resize(grown, 2));
        Assert.Equal(1, grown.Resources.CpuMillis);
        World.Finish(held.DisposeAsync());
        Assert.Equal(ClaimRefusal.None, Resize(grown, 4));
        Assert.Equal(4, Report().Used.CpuMillis);
    }

    [Fact]
    public void An_allocator_that_may_not_read_the_pool_makes_way_for_another()
    {
        Offer("h", 4);
        var transport = new ObstructedTransport(World.Ensemble.Transport);
        ResourcePool blind = World.ConnectOver(transport)
            .ResourcePool(Path, new PoolOptions { UsesAllocator = true });
        Slice slice = Assert.IsType<Slice>(TryClaim(blind, BuiltPool.Request("a", 4)).Slice);
        transport.Refuses = static request => request is MultiReadRequest ? ErrorCode.NoAuth : null;

        ValueTask<Slice> waiting = Pool.ClaimAsync(BuiltPool.Request("a", 4));
        Pass();
        World.Finish(slice.DisposeAsync());
        Pass();

        Assert.True(InMemoryClient.Take(waiting).IsHeld);
    }

    [Fact]
    public void A_slice_grows_and_shrinks_and_stays_as_it_is_when_that_is_refused()
    {
        Offer("h", 4);
        Slice slice = Claim(2);

        Assert.Equal(ClaimRefusal.Capacity, Resize(slice, 5));
        Assert.Equal(2, slice.Resources.CpuMillis);
        Assert.Equal(ClaimRefusal.None, Resize(slice, 4));
        Assert.Equal(4, Report().Used.CpuMillis);
        Assert.Equal(ClaimRefusal.None, Resize(slice, 1));
        Assert.Equal(1, Report().Used.CpuMillis);
        Assert.Equal(3, Claim(3).Resources.CpuMillis);
    }

    [Fact]
    public void A_slice_of_less_priority_makes_room_and_its_holder_is_told()
    {
        Offer("h", 4);
        Slice victim = Claim(2);
        Slice spared = Claim(2, priority: 1);
        CancellationToken lost = victim.Lost;

        ClaimResult result = TryClaim(
            World.Connect().ResourcePool(Path), BuiltPool.Request("a", 1, priority: 2, preempts: true));
        Pass();

        Assert.Equal([victim.Id], result.Slice?.Preempted);
        Assert.True(lost.IsCancellationRequested);
        Assert.False(victim.IsHeld);
        Assert.True(spared.IsHeld);
        Assert.Throws<InvalidOperationException>(() => { Resize(victim, 1); });
    }

    [Fact]
    public void A_slice_that_may_not_be_ended_holds_up_no_other_claim()
    {
        Offer("h", 5);
        Claim(1); // So the parent of all slices is open to all.
        CoordinationClient owner = World.Connect(static options =>
        {
            options.Auth.Add(new AuthCredentials("digest", "owner:secret"u8.ToArray()));
            options.DefaultAcl = [.. Acl.CreatorAll, .. Acl.ReadOnly];
        });
        ClaimResult spared = TryClaim(owner.ResourcePool(Path), BuiltPool.Request("a", 3));

        ValueTask<ClaimResult> greedy = Pool.TryClaimAsync(BuiltPool.Request("a", 3, priority: 1, preempts: true));
        ValueTask<ClaimResult> modest = Pool.TryClaimAsync(BuiltPool.Request("a", 1));
        Pass();

        Assert.Equal(ErrorCode.NoAuth, World.Rejects(greedy).Code);
        Assert.NotNull(InMemoryClient.Take(modest).Slice);
        Assert.True(spared.Slice?.IsHeld);
    }

    [Fact]
    public void Slices_end_with_their_host()
    {
        PoolHost host = Offer("h", 4);
        Slice slice = Claim(4);
        CancellationToken lost = slice.Lost;

        World.Finish(host.DisposeAsync());
        Pass();

        Assert.False(slice.IsHeld);
        Assert.True(lost.IsCancellationRequested);
        Assert.Equal(ClaimRefusal.Capacity, Refusal(BuiltPool.Request("a", 1)));
        Offer("h", 4);
        Assert.True(Claim(4).IsHeld);
    }

    [Fact]
    public void Slices_end_with_their_host_though_its_end_could_not_be_seen_at_once()
    {
        PoolHost host = Offer("h", 4);
        var transport = new ObstructedTransport(World.Ensemble.Transport);
        Slice slice = Assert.IsType<Slice>(
            TryClaim(World.ConnectOver(transport).ResourcePool(Path), BuiltPool.Request("a", 4)).Slice);
        transport.Refuses = static request => request is ExistsRequest ? ErrorCode.NoAuth : null;
        World.Finish(host.DisposeAsync());
        Pass();
        Assert.True(slice.IsHeld);

        transport.Refuses = null;
        PassSeconds(5);

        Assert.False(slice.IsHeld);
    }

    [Fact]
    public void A_host_that_gets_smaller_ends_what_no_longer_fits()
    {
        PoolHost host = Offer("h", 4);
        Slice important = Claim(2, priority: 1);
        Slice other = Claim(2);

        World.Finish(host.UpdateAsync(new HostOffer { Name = "h", Capacity = BuiltPool.Cpu(3) }));
        Pass();

        Assert.True(important.IsHeld);
        Assert.False(other.IsHeld);
        Assert.Equal((3L, 2L), (Report().Capacity.CpuMillis, Report().Used.CpuMillis));
    }

    [Fact]
    public void A_holder_is_asked_to_leave_although_the_server_has_refused_its_watch()
    {
        Offer("h", 4);
        var server = new ObstructedTransport(World.Ensemble.Transport);
        Slice? slice = TryClaim(World.ConnectOver(server).ResourcePool(Path), BuiltPool.Request("a", 1)).Slice;
        server.Refuses = static request => request is AddWatchRequest ? ErrorCode.ThrottledOp : null;
        CancellationToken leave = Assert.IsType<Slice>(slice).LeaveRequested;
        Pass();
        server.Refuses = null;
        _ = Pool.DrainAsync("h").AsTask();
        PassSeconds(1);
        Assert.True(leave.IsCancellationRequested);
    }

    [Fact]
    public void A_host_out_of_service_gets_no_slice_and_asks_its_holders_to_leave()
    {
        Offer("h", 4);
        Slice slice = Claim(1);
        CancellationToken leave = slice.LeaveRequested;

        ValueTask draining = Pool.DrainAsync("h");
        Pass();

        Assert.True(leave.IsCancellationRequested);
        Assert.True(slice.IsHeld);
        Assert.Equal(ClaimRefusal.Capacity, Refusal(BuiltPool.Request("a", 1)));
        Assert.False(draining.IsCompleted);
        World.Finish(slice.DisposeAsync());
        World.Finish(draining);
        World.Finish(Pool.ReopenAsync("h"));
        Assert.True(Claim(4).IsHeld);
    }

    [Fact]
    public void Views_tell_every_change()
    {
        PoolView before = World.Finish(Pool.GetViewAsync());
        PoolHost host = Offer("h", 4);
        Slice slice = Claim(1);
        PoolView full = World.Finish(Pool.GetViewAsync());
        World.Finish(host.DisposeAsync());
        PoolView after = World.Finish(Pool.GetViewAsync());

        Assert.Equal(["Added h", $"Added {slice.Id}"], Text(full, before));
        Assert.Equal(["Removed h", $"Removed {slice.Id}"], Text(after, full));
        Assert.Equal(["a"], after.Tenants.Select(static tenant => tenant.Name));
        Assert.True(after.Zxid > full.Zxid);
    }

    [Fact]
    public void A_view_shows_no_slice_of_a_host_that_was_replaced()
    {
        PoolHost host = Offer("h", 4);
        var transport = new ObstructedTransport(World.Ensemble.Transport);
        ClaimResult claim = TryClaim(
            World.ConnectOver(transport).ResourcePool(Path), BuiltPool.Request("a", 1));
        PoolView before = World.Finish(Pool.GetViewAsync());

        transport.KeepsEvents = true; // So the holder does not delete its slice.
        World.Finish(host.DisposeAsync());
        Offer("h", 4);
        PoolView after = World.Finish(Pool.GetViewAsync());

        Assert.Empty(after.Slices);
        Assert.Equal(["Removed h", $"Removed {claim.Slice?.Id}", "Added h"], Text(after, before));
    }

    [Fact]
    public void A_claim_goes_on_when_its_transaction_is_not_answered()
    {
        Offer("h", 4);
        var transport = new ObstructedTransport(World.Ensemble.Transport);
        ResourcePool pool = World.ConnectOver(transport).ResourcePool(Path);
        int lost = 0;
        transport.Refuses = request => request is MultiRequest && lost++ < 2 ? ErrorCode.ConnectionLoss : null;

        ClaimResult result = TryClaim(pool, BuiltPool.Request("a", 3));

        Assert.True(lost > 1);
        Assert.True(result.Slice?.IsHeld);
        Assert.Equal(3, Report().Used.CpuMillis);
    }

    [Fact]
    public void A_claim_on_its_way_while_its_tenant_is_replaced_counts_against_the_new_quota()
    {
        Offer("h", 4);
        var transport = new ObstructedTransport(World.Ensemble.Transport);
        ResourcePool pool = World.ConnectOver(transport).ResourcePool(Path);
        Assert.NotNull(TryClaim(pool, BuiltPool.Request("a", 1)).Slice);
        transport.Holds = static request => request is MultiRequest;
        ValueTask<ClaimResult> claim = pool.TryClaimAsync(BuiltPool.Request("a", 2));
        Pass();

        World.Finish(Pool.RemoveTenantAsync("a"));
        SetTenant("a", quota: 2);
        transport.Release();
        Pass();

        Assert.NotNull(InMemoryClient.Take(claim).Slice);
        Assert.Equal(ClaimRefusal.Quota, Refusal(BuiltPool.Request("a", 1)));
    }

    [Fact]
    public void A_slice_gets_its_size_though_an_earlier_change_comes_late()
    {
        Offer("h", 4);
        var transport = new ObstructedTransport(World.Ensemble.Transport);
        Slice slice = Assert.IsType<Slice>(
            TryClaim(World.ConnectOver(transport).ResourcePool(Path), BuiltPool.Request("a", 2)).Slice);
        using var sometime = new CancellationTokenSource();
        transport.Holds = request => request is MultiRequest;
        ValueTask<ClaimRefusal> given = slice.ResizeAsync(BuiltPool.Cpu(4), sometime.Token);
        Pass();

        sometime.Cancel();
        Pass();
        transport.Release();
        Pass();

        Assert.True(given.IsCanceled);
        Assert.Equal(4, Report().Used.CpuMillis);
        Assert.Equal(ClaimRefusal.None, Resize(slice, 2));
        Assert.Equal(2, Report().Used.CpuMillis);
    }

    [Fact]
    public void A_pool_that_is_disposed_gives_its_slices_back()
    {
        Offer("h", 4);
        ResourcePool other = World.Connect().ResourcePool(Path);
        TryClaim(other, BuiltPool.Request("a", 2));
        TryClaim(other, BuiltPool.Request("a", 2));
        ValueTask<Slice> waiting = other.ClaimAsync(BuiltPool.Request("a", 2));
        Pass();

        World.Finish(other.DisposeAsync());

        Assert.IsType<ObjectDisposedException>(Assert.ThrowsAny<Exception>(() => World.Finish(waiting)));
        Assert.Equal(0, Report().SliceCount);
        Assert.Throws<ObjectDisposedException>(() => TryClaim(other, BuiltPool.Request("a", 2)));
    }

    private static IEnumerable<string> Text(PoolView view, PoolView earlier) => view.ChangesSince(earlier)
        .Select(static change => $"{change.Type} {change.Host?.Name ?? change.Tenant?.Name ?? change.Slice?.Id}");
}
