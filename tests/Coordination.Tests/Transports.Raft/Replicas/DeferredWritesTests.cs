using Coordination.Ensemble;
using Coordination.Ensemble.Connections;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class DeferredWritesTests
{
    private const long Full = CommandWindow.DefaultBytes;
    private const int Small = EnsembleLimits.SmallWriteBytes;
    private const int Large = 1_000_000;

    private readonly DeferredWrites _deferred = new(new CommandWindow(Full));
    private readonly EnsembleConnection _a;
    private readonly EnsembleConnection _b;
    private long _number;

    public DeferredWritesTests()
    {
        var world = new EnsembleUnderTest();
        (_a, _b) = ((EnsembleConnection)world.Connect().Connection, (EnsembleConnection)world.Connect().Connection);
    }

    [Fact]
    public void Large_writes_wait_for_room_and_their_connections_take_turns()
    {
        Assert.False(Defers(_a, Large, Full - 1));
        Assert.True(Defers(_a, Large));
        Assert.True(Defers(_a, Large));
        Assert.True(Defers(_b, Large, uncommitted: 0));

        Assert.False(_deferred.TryTake(Full, out _));
        Assert.Equal([2, 4, 3], TakeAll());
    }

    [Fact]
    public void A_turn_has_room_for_many_small_writes()
    {
        foreach (int bytes in (int[])[Small + 1, 100, 100])
            Assert.True(Defers(_a, Large) && Defers(_b, bytes));

        Assert.Equal([1, 2, 4, 6, 3, 5], TakeAll());
    }

    [Fact]
    public void A_small_write_overtakes_only_those_of_other_connections()
    {
        Assert.Equal([true, true, false], [Defers(_a, Small + 1), Defers(_a, Small), Defers(_b, Small)]);
        Assert.Equal([1, 2], TakeAll());
        Assert.False(Defers(_a, Small));
    }

    [Fact]
    public void A_flood_of_small_writes_waits_too_but_a_handshake_never_does()
    {
        Defers(_a, Large);

        Assert.Equal(16, Enumerable.Range(0, 20).Count(_ => !Defers(_b, Small)));
        Assert.False(_deferred.TryDefer(new Proposed(++_number, _a, new byte[50]), Full));
        Assert.Equal([1, 18, 19, 20, 21], TakeAll());
        Assert.False(Defers(_b, Small));
    }

    [Fact]
    public void The_writes_of_a_closed_connection_are_removed()
    {
        foreach (EnsembleConnection writer in (EnsembleConnection[])[_a, _b, _a, _b, _a])
            Defers(writer, Large);
        _b.Dispose();

        var removed = new List<long>();
        _deferred.RemoveAbandoned(write => removed.Add(write.Number));

        Assert.Equal([2, 4], removed);
        Assert.Equal([1, 3, 5], TakeAll());
    }

    private bool Defers(EnsembleConnection writer, int bytes, long uncommitted = Full)
    {
        var write = new LoggedWrite(writer, xid: 1, endsSession: false) { Bytes = bytes };
        return _deferred.TryDefer(new Proposed(++_number, write, new byte[bytes]), uncommitted);
    }

    private List<long> TakeAll()
    {
        var numbers = new List<long>();
        while (_deferred.TryTake(Full - 1, out Proposed write))
            numbers.Add(write.Number);
        return numbers;
    }
}
