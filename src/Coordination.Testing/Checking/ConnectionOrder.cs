using Coordination.Requests;

namespace Coordination.Testing;

/// <summary>
/// Checks the promises for every connection: answers come in the order of the requests, a read shows all that its
/// session was told before, the zxids of events never decrease, and an event comes before every answer that shows its
/// change.
/// </summary>
/// <param name="connection">The connection.</param>
/// <param name="toldBefore">The newest zxid that its process was told in this session on earlier connections.</param>
internal sealed class ConnectionOrder(ObservedConnection connection, Zxid toldBefore)
{
    private readonly Queue<Observation> _unanswered = new();
    private Zxid _told = toldBefore; // By any answer or event.
    private Zxid _lastEvent;
    private Zxid _shown;
    private int _replays;
    private bool _wasReplayed;

    /// <param name="connections">All connections, in the order in which they were opened.</param>
    public static void Check(IReadOnlyList<ObservedConnection> connections)
    {
        var latest = new Dictionary<(string Process, SessionId), (ObservedConnection Connection, Zxid ToldBefore)>();
        foreach (ObservedConnection next in connections)
        {
            Zxid told = Zxid.None;
            if (latest.TryGetValue((next.Process, next.Session), out (ObservedConnection, Zxid) before))
            {
                (ObservedConnection earlier, told) = before;
                foreach (Observation observed in earlier.Observations.TakeWhile(one => one.Index < next.OpenedIndex))
                    told = Newer(told, ZxidOf(observed));
            }

            latest[(next.Process, next.Session)] = (next, told);
            new ConnectionOrder(next, told).Check();
        }
    }

    private void Check()
    {
        foreach (Observation observed in connection.Observations)
        {
            switch (observed.Kind)
            {
                case ObservationKind.Sent:
                    _unanswered.Enqueue(observed);
                    _replays += observed.Request is SetWatchesRequest ? 1 : 0;
                    break;
                case ObservationKind.Answered:
                    CheckAnswer(observed);
                    break;
                case ObservationKind.Event when observed.Event is { Zxid: { } zxid } change:
                    CheckEvent(change, zxid);
                    break;
            }

            _told = Newer(_told, ZxidOf(observed));
        }
    }

    private void CheckAnswer(in Observation answered)
    {
        if (!_unanswered.TryDequeue(out Observation sent) || sent.Xid != answered.Xid)
            throw Broken($"the answer to request {answered.Xid} came out of turn");
        Zxid zxid = answered.Answer.Zxid;
        _replays -= sent.Request is SetWatchesRequest ? 1 : 0;
        _wasReplayed |= sent.Request is SetWatchesRequest;

        // A write that was sent again gets its first answer again. So only reads show how far the server has come,
        // and only those that it was not too busy for.
        bool isRead = sent.Request is not null && IsRead(sent.Request);
        if (isRead && answered.Answer.Code != ErrorCode.ThrottledOp && zxid < _told)
            throw Broken($"time went back: {_told} was told, then {zxid} to request {answered.Xid}");
        _shown = Newer(_shown, zxid);
    }

    private void CheckEvent(WatchEvent change, Zxid zxid)
    {
        if (change.Coalesced)
            return; // It replaces an event that a one-shot watch missed, at any earlier time.
        if (change.Type is not (WatchEventType.NodeCreated or WatchEventType.NodeDeleted
            or WatchEventType.NodeDataChanged or WatchEventType.NodeChildrenChanged))
            return;
        bool mayBeginAnew = _replays > 0 && _wasReplayed; // Each re-arming request replays from a zxid of its own.
        if (zxid < _lastEvent && !mayBeginAnew)
            throw Broken($"events went back: {_lastEvent}, then {change}");
        if (zxid <= _shown && _replays == 0)
            throw Broken($"an answer of {_shown} came before {change}");
        _lastEvent = zxid;
    }

    private static Zxid ZxidOf(in Observation observed) => observed.Event?.Zxid ?? observed.Answer.Zxid;

    private static Zxid Newer(Zxid one, Zxid other) => one > other ? one : other;

    private static bool IsRead(IRequest request) =>
        request is GetDataRequest or ExistsRequest or GetChildrenRequest or GetAclRequest or MultiReadRequest
            or GetEphemeralsRequest or GetAllChildrenNumberRequest;

    private CheckFailedException Broken(string how) =>
        new($"On a connection of {connection.Process}, session {connection.Session}, {how}.");
}
