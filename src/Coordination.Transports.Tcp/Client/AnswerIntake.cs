using Coordination.Internal;
using Coordination.Protocol;
using Coordination.Requests;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// Reads the answers of one connection. If an answer cannot be read, only its call fails, and the error says why. The
/// same request would get the same answer again.
/// </summary>
/// <param name="dialect">The dialect of the connection.</param>
/// <param name="maxAnswerBytes">The longest answer that is accepted.</param>
/// <param name="limits">The limits for the content of an answer.</param>
internal readonly struct AnswerIntake(WireDialect dialect, int maxAnswerBytes, ProtocolLimits limits)
{
    /// <summary>
    /// The longest frame that is read, bytes. The limit for answers does not apply to events: an event that ended the
    /// connection would come again on the next one.
    /// </summary>
    public int MaxFrameBytes => Math.Max(maxAnswerBytes, TcpTransport.LongestEventBytes);

    public DecodeFault ReadEvent(ReadOnlySpan<byte> frame, out WatchEvent? change) =>
        AnswerDecoder.ReadEvent(frame, limits, out change);

    /// <param name="frame">The frame, or only its header if the frame is longer than is accepted.</param>
    /// <param name="length">Length of the whole frame, bytes.</param>
    /// <param name="header">Its header.</param>
    /// <param name="asked">The request that it answers.</param>
    public Answer<Response> Read(ReadOnlySpan<byte> frame, int length, in ReplyHeader header, in AskedRequest asked)
    {
        if (length > maxAnswerBytes && header.Code == ErrorCode.Ok)
            return CallFailures.Answer(header.Zxid, CallFailures.AnswerTooLong(length, maxAnswerBytes));
        if (header.Code != ErrorCode.Ok && dialect == WireDialect.Coordination
            && ErrorReason.Find(frame, header.Code) is { } reason)
        {
            bool isRefusal = header.Code != ErrorCode.MarshallingError; // With this code the answer is too long.
            return new(header.Zxid, header.Code, new CallFailure(reason, WasSent: true) { IsRefusal = isRefusal });
        }

        DecodeFault fault = AnswerDecoder.ReadAnswer(frame, dialect, limits, asked, out Answer<Response> answer);
        return fault == DecodeFault.None
            ? answer
            : CallFailures.Answer(header.Zxid, CallFailures.AnswerUnreadable(fault));
    }
}
