using Coordination.Recipes.Pooling;
using Coordination.Recipes.Pooling.Claiming;
using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes.Pooling;

/// <summary>The events of a process are late, or it does not get its answers.</summary>
public sealed class ObstructedPoolTests : PoolFixture
{
    [Fact]
    public void A_slice_grows_back_before_the_event_of_its_shrinking_has_come()
    {
        Offer("h", 4);
        var server = new ObstructedTransport(World.Ensemble.Transport);
        Slice slice = Assert.IsType<Slice>(
            TryClaim(World.ConnectOver(server).ResourcePool(Path), BuiltPool.Request("a", 4)).Slice);
        server.KeepsEvents = true;

        Assert.Equal((ClaimRefusal.None, ClaimRefusal.None), (Resize(slice, 2), Resize(slice, 4)));

        Assert.Equal((4, 4), (slice.Resources.CpuMillis, Report().Used.CpuMillis));
    }

    [Fact]
    public void A_holder_is_asked_to_leave_although_its_read_was_given_up()
    {
        Offer("h", 4);
        var server = new ObstructedTransport(World.Ensemble.Transport);
        var link = new BreakableTransport(server, isReplayed: true);
        CoordinationClient client = World.ConnectOver(link);
        Slice slice = Assert.IsType<Slice>(TryClaim(client.ResourcePool(Path), BuiltPool.Request("a", 1)).Slice);
        server.LosesAnswer = static request => request is ExistsRequest;
        CancellationToken leave = slice.LeaveRequested;
        for (int connection = 1; connection <= 3; connection++)
        {
            Pass();
            server.LosesAnswer = connection < 3 ? server.LosesAnswer : null;
            link.Break();
        }

        _ = Pool.DrainAsync("h").AsTask();
        PassSeconds(2);

        Assert.True(leave.IsCancellationRequested);
    }

    [Fact]
    public void A_host_knows_its_offer_after_a_cancelled_update()
    {
        PoolHost host = Offer("h", 4);
        using var cancel = new CancellationTokenSource();
        Task update = host.UpdateAsync(new() { Name = "h", Capacity = BuiltPool.Cpu(8) }, cancel.Token).AsTask();

        cancel.Cancel();
        Pass();

        Assert.True(update.IsCanceled && Claim(8).IsHeld);
        Assert.Equal(8, host.Offer.Capacity.CpuMillis);
    }

    [Fact]
    public void A_slice_that_shrinks_by_its_last_attempt_says_so_although_the_answer_is_lost()
    {
        Offer("h", 4);
        var server = new ObstructedTransport(World.Ensemble.Transport);
        var link = new BreakableTransport(server, isReplayed: false);
        Slice slice = Assert.IsType<Slice>(
            TryClaim(World.ConnectOver(link).ResourcePool(Path), BuiltPool.Request("a", 4)).Slice);
        int left = PoolClaims.MostAttempts;
        server.LosesAnswer = request => request is SetDataRequest && --left == 0;
        server.Refuses = request => request is SetDataRequest && left > 0 ? ErrorCode.ThrottledOp : null;

        ValueTask<ClaimRefusal> resizing = slice.ResizeAsync(BuiltPool.Cpu(2));
        while (left > 0 && !resizing.IsCompleted)
            Pass();
        link.Break();
        PassSeconds(2);

        Assert.Equal((ClaimRefusal.None, 2), (World.Finish(resizing), Report().Used.CpuMillis));
    }

    [Fact]
    public void A_slice_does_not_grow_later_if_the_answer_to_its_last_attempt_is_lost()
    {
        Offer("h", 8);
        var options = new PoolOptions { UsesAllocator = true };
        var allocator = new ObstructedTransport(World.Ensemble.Transport);
        TryClaim(World.ConnectOver(allocator).ResourcePool(Path, options), BuiltPool.Request("a", 1));
        var server = new ObstructedTransport(World.Ensemble.Transport);
        var link = new BreakableTransport(server, isReplayed: false);
        Slice slice = Assert.IsType<Slice>(
            TryClaim(World.ConnectOver(link).ResourcePool(Path, options), BuiltPool.Request("a", 2)).Slice);
        allocator.Refuses = static request => request is MultiRequest ? ErrorCode.ThrottledOp : null;
        int left = PoolClaims.MostAttempts;
        server.LosesAnswer = request => request is SetDataRequest && --left == 0;
        server.Refuses = request => request is SetDataRequest && left > 0 ? ErrorCode.ThrottledOp : null;

        ValueTask<ClaimRefusal> resizing = slice.ResizeAsync(BuiltPool.Cpu(4));
        while (left > 0 && !resizing.IsCompleted)
            Pass();
        link.Break();
        Pass();
        Assert.Equal(ClaimRefusal.Conflict, World.Finish(resizing));
        allocator.Refuses = null;
        PassSeconds(2);

        Assert.Equal((2, 1 + 2), (slice.Resources.CpuMillis, Report().Used.CpuMillis));
    }

    [Theory, InlineData(2), InlineData(4)]
    public void A_resize_ends_if_the_server_stays_busy(int cpu)
    {
        Offer("h", 4);
        var server = new ObstructedTransport(World.Ensemble.Transport);
        Slice slice = Assert.IsType<Slice>(
            TryClaim(World.ConnectOver(server).ResourcePool(Path), BuiltPool.Request("a", 4)).Slice);
        server.Refuses = static request => request is SetDataRequest or GetDataRequest ? ErrorCode.ThrottledOp : null;

        ValueTask<ClaimRefusal> resizing = slice.ResizeAsync(BuiltPool.Cpu(cpu));
        PassSeconds(2 * PoolClaims.MostAttempts);

        Assert.Equal(ClaimRefusal.Conflict, World.Finish(resizing));
    }

    [Fact]
    public void An_allocator_that_cannot_answer_holds_direct_claims_up_only_briefly()
    {
        Offer("h", 8);
        var server = new ObstructedTransport(World.Ensemble.Transport);
        var options = new PoolOptions { UsesAllocator = true };
        TryClaim(World.ConnectOver(server).ResourcePool(Path, options), BuiltPool.Request("a", 1));
        ResourcePool stuck = World.ConnectOver(server).ResourcePool(Path, options);
        server.Refuses = static request => request is MultiRequest or DeleteRequest ? ErrorCode.ThrottledOp : null;
        Task unanswered = stuck.TryClaimAsync(BuiltPool.Request("a", 1)).AsTask();
        Pass();
        Assert.True(Claim(1).IsHeld);

        Task held = Pool.ClaimAsync(BuiltPool.Request("a", 1)).AsTask();
        Pass();
        Assert.False(held.IsCompleted);
        PassSeconds(2);

        Assert.True(held.IsCompletedSuccessfully && !unanswered.IsCompleted);
        _ = World.ConnectOver(server).ResourcePool(Path, options).TryClaimAsync(BuiltPool.Request("a", 1)).AsTask();
        Pass();
        Assert.True(Claim(1).IsHeld && Claim(1).IsHeld);
    }
}
