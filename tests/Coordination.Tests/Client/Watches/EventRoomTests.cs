using Coordination.Watches;

namespace Coordination.Tests.Client.Watches;

public sealed class EventRoomTests
{
    [Theory, InlineData(100, true), InlineData(int.MaxValue - 1, false)] // No heap has room for the second.
    public void A_buffer_keeps_its_events_whether_or_not_it_can_grow(int more, bool fits)
    {
        (List<long> list, Queue<long> queue) = ([7], new([7]));

        Assert.Equal((fits, fits), (list.TryReserve(more), queue.TryReserve(more)));

        Assert.Equal((fits, fits), (list.Capacity > more, queue.Capacity > more));
        Assert.Equal([7, 7], list.Concat(queue));
    }
}
