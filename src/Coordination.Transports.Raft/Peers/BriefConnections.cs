namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Finds out that another replica refuses this one after the handshake. The dialling side sends the last proof, so it
/// hears no verdict: its connection is only closed.
/// </summary>
internal sealed class BriefConnections(TimeProvider time)
{
    /// <summary>One or two may have met a restart of the other replica.</summary>
    private const int MostInRow = 3;

    private static readonly TimeSpan Brief = TimeSpan.FromSeconds(1);

    private long _connectedAt;
    private int _inRow;

    /// <summary>Whether the last connections were all closed soon.</summary>
    public bool AreRefusals => _inRow == MostInRow;

    private bool HasLasted => time.GetElapsedTime(_connectedAt) >= Brief;

    public void OnConnected() => _connectedAt = time.GetTimestamp();

    /// <summary>The other side has closed or broken the connection.</summary>
    public void OnClosed() => _inRow = HasLasted ? 0 : Math.Min(_inRow + 1, MostInRow);

    /// <summary>Call it after each send. Returns true once, if this connection has outlasted the refusals.</summary>
    public bool TakeAcceptance()
    {
        if (_inRow == 0 || !HasLasted)
            return false;
        bool wasRefused = AreRefusals;
        _inRow = 0;
        return wasRefused;
    }
}
