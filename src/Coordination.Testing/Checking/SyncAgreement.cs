using Coordination.Requests;

namespace Coordination.Testing;

/// <summary>
/// Checks every sync: afterwards its server has at least everything that any client had seen, on any server, before the
/// sync was sent.
/// </summary>
internal static class SyncAgreement
{
    public static void Check(IReadOnlyList<ObservedConnection> connections)
    {
        var syncs = new Dictionary<(ObservedConnection, int Xid), (Zxid Told, string? By)>();
        (Zxid Told, string? By) newest = default;
        foreach ((ObservedConnection connection, Observation observed) in InOrder(connections))
        {
            if (observed is { Kind: ObservationKind.Sent, Request: SyncRequest })
                syncs[(connection, observed.Xid)] = newest;
            if (observed.Kind != ObservationKind.Answered)
                continue;
            Zxid zxid = observed.Answer.Zxid;
            if (syncs.Remove((connection, observed.Xid), out (Zxid Told, string? By) before)
                && observed.Answer.Code == ErrorCode.Ok && zxid < before.Told)
                throw new CheckFailedException(
                    $"A sync of {connection.Process} was answered at {zxid}, "
                    + $"when {before.By} had been told of {before.Told} before it was asked.");
            if (zxid > newest.Told)
                newest = (zxid, connection.Process);
        }
    }

    // The messages of each connection are in order already, so they are merged.
    private static IEnumerable<(ObservedConnection, Observation)> InOrder(IReadOnlyList<ObservedConnection> connections)
    {
        var next = new PriorityQueue<(ObservedConnection Connection, int Place), long>(
            connections.Where(connection => connection.Observations.Count > 0)
                .Select(connection => ((connection, 0), connection.Observations[0].Index)));
        while (next.TryDequeue(out (ObservedConnection Connection, int Place) first, out _))
        {
            (ObservedConnection connection, int place) = first;
            yield return (connection, connection.Observations[place]);
            if (place + 1 < connection.Observations.Count)
                next.Enqueue((connection, place + 1), connection.Observations[place + 1].Index);
        }
    }
}
