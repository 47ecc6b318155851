using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Protocol;

public sealed class PingFrameTests
{
    [Fact]
    public void An_encoded_ping_is_recognized_however_many_bytes_have_arrived()
    {
        using var writer = new JuteWriter();
        RequestEncoder.Write(writer, WireDialect.Coordination, new RequestHeader(7, 6), new PingRequest());
        int next = writer.Length;
        RequestEncoder.Write(writer, WireDialect.Coordination, new RequestHeader(8, 6), new WhoAmIRequest());

        for (int arrived = 0; arrived <= writer.Length; arrived++)
            Assert.True(PingFrame.MayBegin(writer.WrittenSpan[..arrived]));
        Assert.False(PingFrame.MayBegin(writer.WrittenSpan[next..]));
    }
}
