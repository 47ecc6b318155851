using Coordination.Requests;
using Coordination.Testing;
using Coordination.Transports;
using Coordination.Tree.Operations;
using Coordination.Work;

namespace Coordination.Tests.Client.Scripted;

/// <summary>Passes everything on in order, each answer after the time that its bytes need.</summary>
internal sealed class SlowLink(ITransport inner, SimulatedTimeProvider time, double bytesPerSecond) : ITransport
{
    private const int PartBytes = 16 << 10;

    /// <summary>How many connections were opened.</summary>
    public int Connections { get; private set; }

    /// <summary>The time that answers and events need beside that of their bytes.</summary>
    public TimeSpan Latency { get; init; }

    /// <summary>Whether nothing arrives any more, as from a server that has lost its power.</summary>
    public bool IsDead { get; set; }

    /// <summary>Whether receipts for pings arrive. An older server sends none.</summary>
    public bool PassesReceipts { get; init; }

    public ITransportConnection Open(IConnectionSink sink)
    {
        Connections++;
        return new Connection(inner, sink, time, bytesPerSecond, this);
    }

    private sealed class Connection(
        ITransport transport, IConnectionSink sink, SimulatedTimeProvider time, double bytesPerSecond, SlowLink link)
        : RelayedConnection(transport, sink), IConnectionSink
    {
        private readonly long _began = time.GetTimestamp();
        private TimeSpan _busyUntil;

        public override void Send<T>(in RequestHeader header, in T request) => Inner.Send(header, request);

        public override bool TryProveAlive() => false;

        public override void OnConnected(in ConnectResponse answer)
        {
            if (!link.IsDead)
                Sink.OnConnected(answer);
        }

        public override void OnAnswer(int xid, in Answer<Response> answer)
        {
            Answer<Response> kept = answer;
            long bytes = ResponseSize.Of(answer.Body);
            for (; bytes > PartBytes; bytes -= PartBytes)
                Pass(PartBytes, Sink.OnPart);
            Pass(bytes, () => Sink.OnAnswer(xid, kept));
        }

        public override void OnEvent(WatchEvent change) => Pass(100, () => Sink.OnEvent(change));

        void IConnectionSink.OnReceipt(int xid)
        {
            if (link.PassesReceipts)
                Pass(20, () => Sink.OnReceipt(xid));
        }

        private void Pass(long bytes, Action tell)
        {
            TimeSpan now = time.GetElapsedTime(_began);
            _busyUntil = (_busyUntil > now ? _busyUntil : now) + TimeSpan.FromSeconds(bytes / bytesPerSecond);
            time.Post(new ActionWorkItem(() => Arrive(tell)), _busyUntil - now + link.Latency);
        }

        private void Arrive(Action tell)
        {
            if (!link.IsDead)
                tell();
        }
    }
}
