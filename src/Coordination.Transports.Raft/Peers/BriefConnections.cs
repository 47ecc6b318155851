namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Finds out that another replica refuses this one after the handshake. The dialling side sends the last proof, so it
/// hears no verdict: its connection is only closed.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="tick">The time of a tick. A link notices the end of its connection only with its next message.</param>
internal sealed class BriefConnections(TimeProvider time, TimeSpan tick)
{
    /// <summary>One or two may have met a restart of the other replica.</summary>
    private const int MostInRow = 3;

    private readonly TimeSpan _brief = TimeSpan.FromSeconds(Math.Max(1, 3 * tick.TotalSeconds));
    private long _connectedAt;
    private int _inRow;

    /// <summary>Whether the last connections were all closed soon.</summary>
    public bool AreRefusals => _inRow == MostInRow;

    private bool HasLasted => time.GetElapsedTime(_connectedAt) >= _brief;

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
