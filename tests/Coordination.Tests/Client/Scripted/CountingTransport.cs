using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Client.Scripted;

/// <summary>Counts what goes over it.</summary>
internal sealed class CountingTransport(ITransport inner) : ITransport
{
    public int Requests { get; private set; }

    /// <summary>Those of the requests that read the names of all children of a znode.</summary>
    public int Lists { get; private set; }

    public int Deletions { get; private set; }

    public int Events { get; private set; }

    public ITransportConnection Open(IConnectionSink sink) => new Connection(this, inner, sink);

    private sealed class Connection(CountingTransport counts, ITransport inner, IConnectionSink sink)
        : RelayedConnection(inner, sink)
    {
        public override void Send<T>(in RequestHeader header, in T request)
        {
            counts.Requests++;
            counts.Lists += request is GetChildrenRequest ? 1 : 0;
            counts.Deletions += request is DeleteRequest ? 1 : 0;
            Inner.Send(header, request);
        }

        public override void OnEvent(WatchEvent change)
        {
            counts.Events++;
            Sink.OnEvent(change);
        }
    }
}
