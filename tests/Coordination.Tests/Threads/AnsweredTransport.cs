using Coordination.Requests;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;

namespace Coordination.Tests.Threads;

/// <summary>Tells when a client has got answers; its requests and their answers travel as over TCP.</summary>
internal sealed class AnsweredTransport(ITransport inner) : ITransport
{
    private CountdownEvent? _expected;

    /// <summary>Set when the client has ended a connection.</summary>
    public ManualResetEventSlim Ended { get; } = new();

    /// <summary>Set after as many answers from now on.</summary>
    public CountdownEvent Expect(int answers)
    {
        var expected = new CountdownEvent(answers);
        Volatile.Write(ref _expected, expected);
        return expected;
    }

    public ITransportConnection Open(IConnectionSink sink) => new Connection(this, inner, sink);

    private void Count()
    {
        if (Volatile.Read(ref _expected) is { IsSet: false } expected)
            expected.Signal();
    }

    private sealed class Connection(AnsweredTransport counts, ITransport inner, IConnectionSink sink)
        : RelayedConnection(inner, sink)
    {
        public override void Send<T>(in RequestHeader header, in T request) => Inner.Send(header, request);

        public override void OnAnswer(int xid, in Answer<Response> answer)
        {
            Sink.OnAnswer(xid, answer);
            counts.Count();
        }

        public override void OnEvent(WatchEvent change) => Sink.OnEvent(change);

        public override void Dispose()
        {
            base.Dispose();
            counts.Ended.Set();
        }
    }
}
