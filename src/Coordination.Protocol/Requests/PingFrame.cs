using Coordination.Requests;

namespace Coordination.Protocol;

/// <summary>
/// Recognizes a ping as <see cref="RequestEncoder"/> writes it in the dialect <see cref="WireDialect.Coordination"/>.
/// </summary>
internal static class PingFrame
{
    // The length, the xid and the operation.
    private static ReadOnlySpan<byte> Head => [0, 0, 0, 12, 0xff, 0xff, 0xff, 0xfe, 0, 0, 0, (byte)OpCode.Ping];

    /// <summary>Whether a ping may begin these bytes. They may be less or more than one frame.</summary>
    public static bool MayBegin(ReadOnlySpan<byte> received) =>
        Head.StartsWith(received[..Math.Min(received.Length, Head.Length)]);
}
