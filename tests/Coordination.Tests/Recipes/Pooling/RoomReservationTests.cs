using Coordination.Recipes.Pooling;

namespace Coordination.Tests.Recipes.Pooling;

/// <summary>A host of 4 with a slice of 2, reserved for a claim of 4 with priority 0.</summary>
public sealed class RoomReservationTests : PoolFixture
{
    public RoomReservationTests()
    {
        Offer("h", 4);
        Claim(2);
        WaitForWholeHost(priority: 0);
    }

    [Theory]
    [InlineData(1, 1, false, ClaimRefusal.None)]
    [InlineData(3, 1, true, ClaimRefusal.None)]
    [InlineData(1, 0, false, ClaimRefusal.Capacity)]
    [InlineData(1, -1, false, ClaimRefusal.Capacity)]
    public void Only_a_greater_priority_gets_room_on_a_reserved_host(
        long cpu, int priority, bool preempts, ClaimRefusal expected) =>
        Assert.Equal(expected, Refusal(BuiltPool.Request("a", cpu, priority, preempts)));

    [Fact]
    public void A_waiting_claim_of_greater_priority_takes_the_reservation_over()
    {
        WaitForWholeHost(priority: 100);

        Assert.Equal(ClaimRefusal.Capacity, Refusal(BuiltPool.Request("a", 1, priority: 50)));
        Assert.Equal(ClaimRefusal.None, Refusal(BuiltPool.Request("a", 1, priority: 101)));
    }

    private void WaitForWholeHost(int priority)
    {
        Task waiting = Pool.ClaimAsync(BuiltPool.Request("a", 4, priority)).AsTask();
        PassSeconds(2);
        Assert.False(waiting.IsCompleted);
    }
}
