using Coordination.Protocol;
using Coordination.Transports.Tcp.Streams;

namespace Coordination.Tests.Transports.Tcp.Streams;

public sealed class ReceiveBufferTests
{
    [Theory, InlineData(60_000, 1_500, 0), InlineData(300_000, 1_500, 3), InlineData(300_000, 100_000, 3)]
    public void Each_long_frame_is_noticed_once(int frameBytes, int mostAtOnce, int expected)
    {
        using var sent = new JuteWriter();
        for (int i = 0; i < 3; i++)
            sent.WriteBuffer(new byte[frameBytes]);
        using var buffer = new ReceiveBuffer();
        int noticed = 0;

        for (ReadOnlySpan<byte> left = sent.WrittenSpan; !left.IsEmpty;)
        {
            Span<byte> room = buffer.MakeRoom().Span;
            int count = Math.Min(mostAtOnce, Math.Min(room.Length, left.Length));
            left[..count].CopyTo(room);
            left = left[count..];
            buffer.Add(count);
            buffer.TryTake(frameBytes, out _);
            noticed += buffer.HasBegunLongFrame(count) ? 1 : 0;
        }

        Assert.Equal(expected, noticed);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(1_000)]
    public void Of_a_frame_that_is_too_long_the_head_is_taken_and_no_room_is_made_for_the_rest(int atATime)
    {
        using var buffer = new ReceiveBuffer();
        byte[] received = [0, 3, 0, 0, 1, 2, 3, 4, .. new byte[(3 << 16) - 4], 0, 0, 0, 2, 8, 9];
        var taken = new List<(byte[] Frame, int Length)>();
        int most = 0;

        for (int at = 0; at < received.Length; at += atATime)
        {
            Memory<byte> room = buffer.MakeRoom();
            most = Math.Max(most, room.Length);
            ReadOnlySpan<byte> here = received.AsSpan(at, Math.Min(atATime, received.Length - at));
            here.CopyTo(room.Span);
            buffer.Add(here.Length);
            while (buffer.TryTakeHead(100, 4, out ReadOnlySpan<byte> frame, out int length) == FrameStatus.Complete)
                taken.Add((frame.ToArray(), length));
        }

        Assert.Equal([3 << 16, 2], taken.Select(frame => frame.Length));
        Assert.Equal([1, 2, 3, 4], taken[0].Frame);
        Assert.Equal([8, 9], taken[1].Frame);
        Assert.InRange(most, 1, 4_096);
    }

    [Theory]
    [InlineData("ffffffff")]
    [InlineData("00000003")]
    public void A_length_that_holds_no_head_ends_it(string prefix)
    {
        using var buffer = new ReceiveBuffer();
        Convert.FromHexString(prefix).CopyTo(buffer.MakeRoom());
        buffer.Add(4);

        Assert.Equal(FrameStatus.Malformed, buffer.TryTakeHead(2, 4, out _, out _));
    }

    [Fact]
    public void It_grows_until_it_holds_what_a_peer_sends_at_a_time()
    {
        const int Frames = 20;
        byte[] frame = [0, 0, 0, 150, .. new byte[150]];
        byte[] sent = [.. Enumerable.Repeat(frame, Frames).SelectMany(bytes => bytes)];
        using var buffer = new ReceiveBuffer();
        var receives = new List<int>();

        for (int round = 0; round < 3; round++)
        {
            int taken = 0;
            int count = 0;
            for (int at = 0; at < sent.Length; count++)
            {
                Memory<byte> room = buffer.MakeRoom();
                ReadOnlySpan<byte> here = sent.AsSpan(at, Math.Min(room.Length, sent.Length - at));
                here.CopyTo(room.Span);
                buffer.Add(here.Length);
                at += here.Length;
                while (buffer.TryTake(1_000, out _) == FrameStatus.Complete)
                    taken++;
            }

            Assert.Equal(Frames, taken);
            receives.Add(count);
        }

        Assert.Equal([2, 1, 1], receives);
    }
}
