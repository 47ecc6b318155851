using Coordination.Requests;
using Coordination.Transports.Raft.Replicas;
using Coordination.Tree.Commands;
using Coordination.Tree.Security;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class PayloadBufferTests
{
    /// <summary>Some commands are longer than the buffer in which they are written.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void No_command_changes_an_earlier_payload(bool stays)
    {
        int[] lengths = [1, 100, 200_000, 0, 30_000, 5];
        var payloads = new PayloadBuffer();

        ReadOnlyMemory<byte>[] written =
            [.. lengths.Select((length, i) => payloads.Write(new EntryOrigin(1, i), SetOf(length, (byte)i), stays))];

        for (int i = 0; i < lengths.Length; i++)
        {
            Assert.True(EntryOrigin.TryRead(written[i].Span, out EntryOrigin origin));
            Assert.True(CommandCodec.TryRead(written[i][EntryOrigin.Length..], out Command command, out _));
            ReadOnlyMemory<byte> data = Assert.IsType<SetDataRequest>(command.Body).Data;
            Assert.Equal(new EntryOrigin(1, i), origin);
            Assert.Equal(lengths[i], data.Length);
            Assert.Equal(-1, data.Span.IndexOfAnyExcept((byte)i));
        }
    }

    [Fact]
    public void A_command_that_cannot_be_written_leaves_nothing_in_the_next_payload()
    {
        var payloads = new PayloadBuffer();
        var origin = new EntryOrigin(1, 1);
        Command broken = SetOf(1, 1) with { Caller = Identities.Anonymous.With(default) };
        Assert.Throws<ArgumentNullException>(() => payloads.Write(origin, broken));

        Assert.Equal(
            new PayloadBuffer().Write(origin, SetOf(5, 2)).ToArray(), payloads.Write(origin, SetOf(5, 2)).ToArray());
    }

    private static Command SetOf(int length, byte value)
    {
        byte[] data = new byte[length];
        data.AsSpan().Fill(value);
        return new Command(
            default, 0, SessionId.None, 0, 0, 0, Identities.Anonymous, new SetDataRequest("/a", data, -1));
    }
}
