using Coordination.Internal;
using Coordination.Protocol;
using Coordination.Requests;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// The unanswered requests of one <see cref="ClientConnection"/>. Servers answer in the order of the requests, except
/// for credentials, which ZooKeeper answers as soon as it reads them (<c>ZooKeeperServer.processPacket</c>). Guarded by
/// the connection's gate.
/// </summary>
/// <param name="time">The clock.</param>
internal sealed class ClientConnectionRequests(TimeProvider time)
{
    // The callers of a burst make their next requests within this time after its last answer.
    private static readonly TimeSpan LongestGap = TimeSpan.FromMilliseconds(1);

    private readonly Queue<Entry> _requests = new();
    private readonly Queue<Entry> _credentials = new();

    // Whether no other request was unanswered when the last one was made.
    private bool _wasAlone = true;
    private long _burstEndedAt;
    private (int Number, int? Xid) _lastPing; // It has no xid if the connection itself has made it.

    /// <summary>Requests that are not answered, credentials not counted.</summary>
    public int Count => _requests.Count;

    /// <summary>
    /// Whether the next request will probably have no company: none is unanswered, and no burst has just ended. After a
    /// burst its callers usually make the next one, and a send of its first request alone would double the sends.
    /// </summary>
    public bool ComeOneByOne => Count == 0 && (_wasAlone || time.GetElapsedTime(_burstEndedAt) > LongestGap);

    /// <summary>Whether the oldest request was refused here.</summary>
    public bool IsRefusedNext => _requests.TryPeek(out Entry next) && next.Refusal is not null;

    /// <summary>A request that was sent.</summary>
    /// <param name="Xid">The client's xid.</param>
    /// <param name="Asked">What is needed to read its answer.</param>
    /// <param name="Refusal">Why it was not sent at all; null if the server answers.</param>
    /// <param name="IsOwn">Whether the connection itself made it, so that the client is not told of its answer.</param>
    public readonly record struct Entry(int Xid, AskedRequest Asked, CallFailure? Refusal = null, bool IsOwn = false);

    public void Add(in Entry entry)
    {
        _wasAlone = Count == 0;
        if (entry.Asked.WireOp == OpCode.Ping && entry.Refusal is null)
            _lastPing = (unchecked(_lastPing.Number + 1), entry.IsOwn ? null : entry.Xid);
        if (entry.Asked.WireOp == OpCode.Auth && entry.Refusal is null)
            _credentials.Enqueue(entry);
        else
            _requests.Enqueue(entry);
    }

    /// <summary>
    /// Refuses a request without sending it. The client is told in the turn of the request, by the loop that reads
    /// answers. If there is no other unanswered request, a ping is sent, and its answer makes the loop run.
    /// </summary>
    public void Refuse(in Entry entry, CallFailure why, JuteWriter writer, WireDialect dialect)
    {
        if (Count == 0)
        {
            RequestEncoder.Write(writer, dialect, default, new PingRequest());
            Add(new Entry(0, new AskedRequest(OpCode.Ping), IsOwn: true));
        }

        Add(entry with { Refusal = why });
    }

    /// <summary>Takes out the request that an answer with this xid belongs to; false if there is none.</summary>
    public bool TryTake(int wireXid, out Entry entry)
    {
        Queue<Entry> line = wireXid == SpecialXid.Auth ? _credentials : _requests;
        if (Count == 1 && !_wasAlone)
            _burstEndedAt = time.GetTimestamp();
        return line.TryDequeue(out entry) && RequestEncoder.WireXidOf(entry.Xid, entry.Asked.WireOp) == wireXid;
    }

    /// <summary>The xid of the ping that a <see cref="PingReceipt"/> names; null unless it is the last one.</summary>
    public int? FindPing(int number) => number == _lastPing.Number ? _lastPing.Xid : null;

    /// <summary>Takes out the oldest request, if it was refused here.</summary>
    public bool TryTakeRefused(out Entry entry) =>
        _requests.TryPeek(out entry) && entry.Refusal is not null && _requests.TryDequeue(out entry);
}
