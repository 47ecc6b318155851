namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The transfers that a sender may continue. Otherwise a large snapshot would never arrive over a link that breaks now
/// and then. Their files stay open, as newer snapshots may replace them meanwhile.
/// </summary>
/// <param name="time">The clock.</param>
internal sealed class InterruptedSnapshots(TimeProvider time)
{
    // A receiver of an older version has deleted its file, and does not say so.
    private const int MostVainAttempts = 4;

    /// <summary>How long both sides keep their files. The sender waits less long for an ordinary part.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly Dictionary<byte, OutgoingSnapshot> _kept = [];

    public bool IsEmpty => _kept.Count == 0;

    /// <summary>Takes over a transfer with its file. It is kept if the receiver may still have a part.</summary>
    public void Add(byte peer, OutgoingSnapshot sending)
    {
        if (sending is { ConfirmedBytes: > 0, VainAttempts: < MostVainAttempts })
            _kept.Add(peer, sending);
        else
            sending.File.Dispose();
    }

    /// <summary>Removes the transfer to a replica. Returns it if the leader still has the entries after it.</summary>
    public OutgoingSnapshot? Take(byte peer, long logStart)
    {
        if (_kept.Remove(peer, out OutgoingSnapshot? kept) && kept.Position.Index >= logStart)
            return kept;
        kept?.File.Dispose();
        return null;
    }

    public void CloseOld() => Close(kept => time.GetElapsedTime(kept.Asked) > Patience);

    public void CloseAll() => Close(static _ => true);

    private void Close(Func<OutgoingSnapshot, bool> isOver)
    {
        foreach ((byte peer, OutgoingSnapshot kept) in _kept.Where(one => isOver(one.Value)).ToArray())
        {
            _kept.Remove(peer);
            kept.File.Dispose();
        }
    }
}
