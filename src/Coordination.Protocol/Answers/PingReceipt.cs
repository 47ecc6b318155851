namespace Coordination.Protocol;

/// <summary>
/// The frame by which a server confirms a ping before it answers it: a <see cref="ReplyHeader"/> with
/// <see cref="Xid"/>, and the number of the ping in four bytes. The first ping of a connection has the number 1, and
/// the numbers may overflow. Only a client with the feature <see cref="WireExtension.PingReceipts"/> gets this frame.
/// </summary>
internal static class PingReceipt
{
    /// <summary>No <see cref="SpecialXid"/> of ZooKeeper has this value.</summary>
    public const int Xid = -16;

    /// <summary>Returns the length of the frame in bytes, without the four bytes of its length.</summary>
    public static int Write(JuteWriter writer, int number)
    {
        int start = writer.BeginFrame();
        new ReplyHeader(Xid, Zxid.None, ErrorCode.Ok).Write(writer);
        writer.WriteInt32(number);
        return writer.EndFrame(start);
    }

    /// <param name="frame">The frame without its length.</param>
    /// <param name="number">The number of the ping.</param>
    public static DecodeFault Read(ReadOnlySpan<byte> frame, out int number)
    {
        var reader = new JuteReader(frame);
        _ = ReplyHeader.Read(ref reader);
        number = reader.ReadInt32();
        return reader.Fault;
    }
}
