using System.Runtime.InteropServices;
using Coordination.Transports.Raft.Internal;

namespace Coordination.Tests.Transports.Raft.Internal;

public sealed class KeptBytesTests
{
    /// <summary>Some share an array, some begin another one, and the long ones have their own.</summary>
    [Fact]
    public void No_place_is_given_out_twice()
    {
        var kept = new KeptBytes(arrayBytes: 100);
        Memory<byte>[] pieces = [.. Enumerable.Range(0, 60).Select(kept.Take)];

        for (int i = 0; i < pieces.Length; i++)
            pieces[i].Span.Fill((byte)i);

        Assert.All(
            Enumerable.Range(0, pieces.Length),
            i => Assert.Equal(Enumerable.Repeat((byte)i, i), pieces[i].ToArray()));
    }

    [Fact]
    public void Arrays_grow_up_to_their_limit()
    {
        var kept = new KeptBytes(arrayBytes: 100, mostArrayBytes: 300);

        int[] lengths = [.. Enumerable.Range(0, 50).Select(_ => LengthOfArray(kept.Take(25))).Distinct()];

        Assert.Equal([100, 200, 300], lengths);
    }

    [Fact]
    public void Arrays_may_begin_short_and_always_hold_their_piece()
    {
        var kept = new KeptBytes(arrayBytes: 400, mostArrayBytes: 800) { FirstBytes = 10 };
        int[] pieces = [5, 5, 5, 100, 100, 100, 100];

        Assert.Equal([10, 10, 20, 100, 200, 200, 400], pieces.Select(length => LengthOfArray(kept.Take(length))));
    }

    private static int LengthOfArray(Memory<byte> piece) =>
        MemoryMarshal.TryGetArray<byte>(piece, out ArraySegment<byte> place) && place.Array is { } array
            ? array.Length
            : 0;

    [Theory, InlineData(10), InlineData(KeptBytes.ForMoments + 1)]
    public void A_piece_is_given_although_the_heap_has_no_room_for_a_whole_array(int length) =>
        Assert.Equal(length, new KeptBytes(arrayBytes: int.MaxValue).Take(length).Length);
}
