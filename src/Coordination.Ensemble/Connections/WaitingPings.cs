using Coordination.Internal;

namespace Coordination.Ensemble.Connections;

/// <summary>Gives receipts for pings that wait behind other requests. Guarded by the ensemble's exclusion.</summary>
/// <remarks>
/// Answers keep their order, so a client hears nothing while its write waits for a busy log. It would take the server
/// for dead, and send the write again on a new connection. That adds to the load, until sessions are lost. A receipt
/// proves the session as the answer would. It is given when the log hands back a command of this replica, or if no
/// other replica could do better. So clients still leave a replica that is stuck by itself.
/// </remarks>
internal sealed class WaitingPings(ServingState state)
{
    /// <summary>The most receipts between two answers.</summary>
    public const int MostReceipts = LateAnswers.MostTimeouts * PingsPerTimeout;

    private const int PingsPerTimeout = 6; // Of this library's client.

    // A client has one heartbeat on its way, so the newest ping of each connection is enough.
    private readonly Dictionary<EnsembleConnection, int> _xids = [];

    public bool IsEmpty => _xids.Count == 0;

    /// <summary>Notes a ping that has counted as a sign of life.</summary>
    public void Add(EnsembleConnection connection, int xid) => _xids[connection] = xid;

    /// <summary>Forgets a closed connection.</summary>
    public void Remove(EnsembleConnection connection) => _xids.Remove(connection);

    /// <summary>Gives the receipts if the clients would gain nothing by leaving.</summary>
    public void Tick()
    {
        if (!IsEmpty && state.Log.HoldsUpAll)
            Confirm();
    }

    /// <summary>Gives the receipts for all pings that wait.</summary>
    public void Confirm()
    {
        if (!state.MayAnswer)
            return;
        foreach ((EnsembleConnection connection, int xid) in _xids)
            connection.Requests.Confirm(xid);
        _xids.Clear();
    }
}
