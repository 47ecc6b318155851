using Coordination.Recipes.Pooling;
using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes.Pooling;

/// <summary>A slice is written, the answer is lost, and then the client loses its rights.</summary>
public sealed class LateSliceRefusalTests : PoolFixture
{
    private readonly ObstructedTransport _server;
    private readonly BreakableTransport _link;
    private readonly ResourcePool _pool;

    public LateSliceRefusalTests()
    {
        Offer("h", 8);
        _server = new ObstructedTransport(World.Ensemble.Transport);
        _link = new BreakableTransport(_server, isReplayed: false);
        _pool = World.ConnectOver(_link).ResourcePool(Path);
    }

    [Theory, InlineData(2, false), InlineData(2, true), InlineData(6, false)]
    public void The_new_size_is_unknown(int cpu, bool mayRead)
    {
        Slice slice = Assert.IsType<Slice>(TryClaim(_pool, BuiltPool.Request("a", 4)).Slice);

        AssertUnknown(() => slice.ResizeAsync(BuiltPool.Cpu(cpu)).AsTask(), mayRead);

        Assert.Equal(cpu, Report().Used.CpuMillis);
    }

    // After 2 s the caller stops waiting for the allocator, and so for the answer to its write.
    [Theory, InlineData(0, false), InlineData(0, true), InlineData(2, false), InlineData(2, true)]
    public void The_size_that_the_allocator_was_asked_for_is_unknown(int silentSeconds, bool mayRead)
    {
        var options = new PoolOptions { UsesAllocator = true };
        Assert.NotNull(TryClaim(World.Connect().ResourcePool(Path, options), BuiltPool.Request("a", 1)).Slice);
        ResourcePool pool = World.ConnectOver(_link).ResourcePool(Path, options);
        Slice slice = Assert.IsType<Slice>(TryClaim(pool, BuiltPool.Request("a", 4)).Slice);

        AssertUnknown(() => slice.ResizeAsync(BuiltPool.Cpu(6)).AsTask(), mayRead, silentSeconds);

        Assert.Equal(1 + 6, Report().Used.CpuMillis);
    }

    [Theory, InlineData(2), InlineData(6)]
    public void A_refusal_of_the_first_write_of_a_resize_stays_a_refusal(int cpu)
    {
        Slice slice = Assert.IsType<Slice>(TryClaim(_pool, BuiltPool.Request("a", 4)).Slice);
        Assert.Equal(ClaimRefusal.None, Resize(slice, 3));
        _server.Refuses = static request => IsWrite(request) ? ErrorCode.NoAuth : null;

        ValueTask<ClaimRefusal> resizing = slice.ResizeAsync(BuiltPool.Cpu(cpu));
        Pass();

        Assert.Equal(ErrorCode.NoAuth, World.Rejects(resizing).Code);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void The_takeover_is_unknown(bool mayRead)
    {
        var kept = new SliceRequest { Tenant = "a", Resources = BuiltPool.Cpu(1), KeepFor = TimeSpan.FromHours(1) };
        Slice slice = Assert.IsType<Slice>(TryClaim(Pool, kept).Slice);

        AssertUnknown(() => _pool.TakeOverAsync(slice.Id).AsTask(), mayRead);
    }

    private static bool IsWrite(IRequest request) => request is SetDataRequest or MultiRequest;

    private void AssertUnknown(Func<Task> begin, bool mayRead, int silentSeconds = 0)
    {
        _server.LosesAnswer = IsWrite;
        _server.KeepsEvents = true;
        Task call = begin();
        Pass();
        PassSeconds(silentSeconds);
        Assert.False(call.IsCompleted);
        _server.LosesAnswer = null;
        _server.Refuses = request => IsWrite(request) || (!mayRead && request is GetDataRequest or MultiReadRequest)
            ? ErrorCode.NoAuth : null;
        _link.Break();
        PassSeconds(3);

        Exception failure = World.Fails(new ValueTask(call));
        Assert.Equal(ErrorCode.NoAuth, Assert.IsType<OutcomeUnknownException>(failure).Code);
    }
}
