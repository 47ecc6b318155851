namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Tells which commands of this replica's clients are dropped for a snapshot from the leader. The snapshot may contain
/// some of them, but no answers. So all are dropped, until the applier has disconnected these clients. A client may
/// lose its last writes, but none between two others. The core never waits for the ensemble, which may be busy.
/// </summary>
internal sealed class OvertakenCommands
{
    private long _latestSnapshot;
    private volatile Cut _cut = new(Snapshot: 0, LastNumber: 0);

    /// <summary>The index of the last snapshot that the core has taken from a leader; 0 for none.</summary>
    public long LatestSnapshot => Volatile.Read(ref _latestSnapshot);

    /// <summary>Drops all commands from now on. Only the core's thread may call this.</summary>
    public void Begin(long snapshot) => Volatile.Write(ref _latestSnapshot, snapshot);

    /// <summary>Lets later commands pass, unless there is a later snapshot. Call it before one can be made.</summary>
    /// <param name="snapshot">The index of the snapshot that the applier installs.</param>
    /// <param name="lastNumber">A number that no command of a disconnected client exceeds.</param>
    public void End(long snapshot, long lastNumber) => _cut = new Cut(snapshot, lastNumber);

    /// <summary>Whether the command with this number is dropped. Only the core's thread may call this.</summary>
    public bool Has(long number) => _cut is var cut && (cut.Snapshot < _latestSnapshot || number <= cut.LastNumber);

    private sealed record Cut(long Snapshot, long LastNumber);
}
