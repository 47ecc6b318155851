using Coordination.Ensemble;
using Coordination.Ensemble.Connections;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Ensemble;

/// <summary>Each answer fills a sink, but its socket takes all of it at once. So the delivery never waits.</summary>
public sealed class FastReaderTests
{
    private const int TimeoutMs = 1_000;
    private const int Answers = 200;

    [Fact]
    public void A_client_that_takes_answers_for_longer_than_its_time_out_keeps_its_session()
    {
        var ensemble = new EnsembleUnderTest();
        var sink = new FastSink(ensemble.Time);
        using ITransportConnection connection = ensemble.Ensemble.Accept(sink, ConnectionOrigin.InProcess);
        connection.Connect(new ConnectRequest(SessionId.None, default, TimeoutMs, Zxid.None, AcceptsReadOnly: false));
        for (int xid = 1; xid <= Answers; xid++)
            connection.Send(new RequestHeader(xid, 0), new ExistsRequest("/"));

        ensemble.Time.RunPosted();

        Assert.Equal((Answers, null, null), (sink.Taken, sink.Closed, sink.CutOffAt));
    }

    [Fact]
    public void A_sink_that_throws_in_the_middle_of_an_answer_is_cut_off()
    {
        var ensemble = new EnsembleUnderTest();
        var sink = new FastSink(ensemble.Time) { Failure = new InsufficientMemoryException() };
        using ITransportConnection connection = ensemble.Ensemble.Accept(sink, ConnectionOrigin.InProcess);
        connection.Connect(new ConnectRequest(SessionId.None, default, TimeoutMs, Zxid.None, AcceptsReadOnly: false));
        connection.Send(new RequestHeader(1, 0), new ExistsRequest("/"));

        ensemble.Time.RunPosted();

        Assert.Equal(0, sink.CutOffAt);
    }

    private sealed class FastSink(SteppedTime time) : IPacedSink
    {
        public int Taken { get; private set; }

        public CloseReason? Closed { get; private set; }

        public int? CutOffAt { get; private set; }

        public Exception? Failure { get; init; }

        public int MostWaitingBytes => 1 << 20;

        public int MostAnswerBytes => MostWaitingBytes;

        public bool IsFull { get; private set; }

        public int OnAnswers(ReadOnlySpan<OutboundItem> items)
        {
            (Taken, IsFull) = (Taken + 1, true);
            return Failure is null ? 1 : throw Failure;
        }

        public void OnBatchEnd()
        {
            time.Advance(TimeSpan.FromMilliseconds(10));
            IsFull = false;
        }

        public bool WillResume() => IsFull;

        public void OnClosed(CloseReason why) => Closed = why;

        public void OnConnected(in ConnectResponse answer) => Assert.Equal(TimeoutMs, answer.TimeoutMs);

        public void OnAnswer(int xid, in Answer<Response> answer) => Assert.Fail("It takes answers in batches.");

        public void OnEvent(WatchEvent change) => Assert.Fail("It watches nothing.");

        public void OnCutOff(int bytes) => CutOffAt = bytes;
    }
}
