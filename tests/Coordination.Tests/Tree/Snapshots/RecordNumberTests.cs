using Coordination.Tree.Snapshots;

namespace Coordination.Tests.Tree.Snapshots;

/// <summary>Numbers have seven bits in each byte, the lowest first.</summary>
public sealed class RecordNumberTests
{
    [Theory]
    [InlineData(0UL, "00")]
    [InlineData(0x7fUL, "7F")]
    [InlineData(0x80UL, "8001")]
    [InlineData(0x3fffUL, "FF7F")]
    [InlineData(0x4000UL, "808001")]
    [InlineData(0xffff_ffffUL, "FFFFFFFF0F")]
    [InlineData((ulong)long.MaxValue, "FFFFFFFFFFFFFFFF7F")]
    [InlineData(ulong.MaxValue, "FFFFFFFFFFFFFFFFFF01")]
    public void A_number_has_these_bytes_and_needs_all_of_them(ulong number, string hex)
    {
        var writer = new RecordWriter(capacity: 1);
        writer.Number(number);
        byte[] bytes = writer.Take(writer.Length).ToArray();
        var whole = new RecordReader([.. bytes, 0xff]);
        var cut = new RecordReader(bytes.AsSpan(..^1));

        Assert.Equal(hex, Convert.ToHexString(bytes));
        Assert.Equal((number, bytes.Length, false), (whole.Number(), whole.Position, whole.IsBad));
        Assert.Equal((0UL, true), (cut.Number(), cut.IsShort));
    }

    [Theory, InlineData(10), InlineData(11)]
    public void An_eleventh_byte_is_refused(int bytes)
    {
        var reader = new RecordReader(Enumerable.Repeat((byte)0x80, bytes).ToArray());

        Assert.Equal((0UL, "a number has more than ten bytes"), (reader.Number(), reader.Fault));
    }
}
