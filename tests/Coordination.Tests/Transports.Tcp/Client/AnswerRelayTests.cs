using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Transports.Tcp.Client;
using Coordination.Transports.Tcp.Streams;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Tcp.Client;

public sealed class AnswerRelayTests
{
    [Fact]
    public void Each_part_of_a_frame_but_the_last_is_reported()
    {
        using var writer = new JuteWriter();
        AnswerEncoder.WriteEvent(writer, new WatchEvent(WatchEventType.NodeCreated, "/a", new Zxid(1)));
        byte[] frame = writer.WrittenSpan.ToArray();
        var sink = new Sink();
        var intake = new AnswerIntake(WireDialect.Coordination, 1_000, new ProtocolLimits());
        var relay = new AnswerRelay(intake, new(new FakeTimeProvider()), new Lock(), sink, static () => false);
        using var received = new ReceiveBuffer();

        foreach (byte[] part in (byte[][])[frame[..2], frame[2..10], frame[10..], frame])
        {
            part.CopyTo(received.MakeRoom());
            received.Add(part.Length);
            Assert.Equal(DecodeFault.None, relay.Take(received));
        }

        Assert.Equal(["part", "part", "event", "event"], sink.Told);
    }

    private sealed class Sink : IConnectionSink
    {
        public List<string> Told { get; } = [];

        void IConnectionSink.OnPart() => Told.Add("part");

        public void OnEvent(WatchEvent change) => Told.Add("event");

        public void OnConnected(in ConnectResponse answer) => Told.Add("connected");

        public void OnAnswer(int xid, in Answer<Response> answer) => Told.Add("answer");

        public void OnClosed(CloseReason why) => Told.Add("closed");
    }
}
