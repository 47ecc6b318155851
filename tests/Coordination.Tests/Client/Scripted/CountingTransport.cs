using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Client.Scripted;

/// <summary>Counts what goes over it.</summary>
internal sealed class CountingTransport(ITransport inner) : ITransport
{
    public int Requests { get; private set; }

    /// <summary>Those of the requests that read the names of all children of a znode.</summary>
    public int Lists { get; private set; }

    /// <summary>The names in the answers to all listings, including those in a multi-read.</summary>
    public int ListedNames { get; private set; }

    public int Deletions { get; private set; }

    public int Events { get; private set; }

    public ITransportConnection Open(IConnectionSink sink) => new Connection(this, inner, sink);

    private static int NamesIn(Response? body) => body switch
    {
        GetChildrenResponse listed => listed.Children.Count,
        MultiResponse many => many.Results.Sum(static result => NamesIn(result.Body)),
        _ => 0,
    };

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

        public override void OnAnswer(int xid, in Answer<Response> answer)
        {
            counts.ListedNames += NamesIn(answer.Body);
            Sink.OnAnswer(xid, answer);
        }

        public override void OnEvent(WatchEvent change)
        {
            counts.Events++;
            Sink.OnEvent(change);
        }
    }
}
