namespace Coordination.Testing;

/// <summary>
/// Checks that no session expired before its time-out had passed since the last sign of its client, and none while its
/// client still took it for valid.
/// </summary>
internal sealed class SessionTimes(IReadOnlyList<AppliedCommand> applied, IReadOnlyList<Expiry> expiries, int driftPpm)
{
    public void Check(IReadOnlyList<ObservedConnection> connections)
    {
        ILookup<SessionId, ObservedConnection> bySession = connections.ToLookup(connection => connection.Session);
        foreach (Expiry expiry in expiries)
        {
            // An expiry was refused if the client had attached again before it.
            if (applied[expiry.CommandIndex].Answer.Code != ErrorCode.Ok)
                continue;
            if (expiry.ClientThatBelieves is { } believer)
                throw new CheckFailedException(
                    $"Session {expiry.Session} was expired at {expiry.At} while {believer} took it for proven.");

            // A read-only server cannot reach the leader. It neither reports a sign of life nor learns of an expiry.
            foreach (ObservedConnection connection in bySession[expiry.Session].Where(known => !known.IsReadOnly))
                CheckNotEarly(expiry, connection);
        }
    }

    private void CheckNotEarly(in Expiry expiry, ObservedConnection connection)
    {
        const double Million = 1e6;
        TimeSpan least = connection.Timeout * (1 - (2 * driftPpm / Million));
        var sent = new Dictionary<int, TimeSpan>();
        foreach (Observation observed in connection.Observations)
        {
            if (observed.Kind == ObservationKind.Sent)
                sent[observed.Xid] = observed.At;
            if (observed.Kind != ObservationKind.Answered || !sent.TryGetValue(observed.Xid, out TimeSpan heard))
                continue;
            if (heard > expiry.At && observed.Answer.Code == ErrorCode.Ok)
                throw new CheckFailedException(
                    $"Request {observed.Xid} of {connection.Process} was served at {heard}, after its session "
                    + $"{expiry.Session} had expired at {expiry.At}.");
            if (heard <= expiry.At && expiry.At < heard + least)
                throw new CheckFailedException(
                    $"Session {expiry.Session} of {connection.Process} was expired at {expiry.At}, although its "
                    + $"request {observed.Xid} of {heard} was heard and its time-out is {connection.Timeout}.");
        }
    }
}
