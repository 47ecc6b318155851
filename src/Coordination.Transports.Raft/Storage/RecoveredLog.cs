using Coordination.Raft;

namespace Coordination.Transports.Raft.Storage;

/// <summary>The content of a log when it was opened. All of it is durable.</summary>
/// <param name="HardState">The last hard state.</param>
/// <param name="Start">
/// The position before the entries: the older of the two kept snapshots, or 0 if there is none. It is a later one if
/// the first entries were not needed.
/// </param>
/// <param name="Snapshot">The newest snapshot that the log knows; 0 if there is none.</param>
/// <param name="Entries">All entries after the start, without a gap.</param>
/// <param name="Warning">A warning about an incomplete batch that was left out; null if there was none.</param>
internal sealed record RecoveredLog(
    HardState HardState, LogPosition Start, LogPosition Snapshot, ArraySegment<Entry> Entries, string? Warning)
{
    /// <summary>The last position of the log.</summary>
    public LogPosition Last => Entries.Count > 0 ? Entries[^1].Position : Start;

    /// <summary>Whether the log has a position, so that its entries continue a snapshot at this position.</summary>
    public bool Holds(LogPosition position)
    {
        long place = position.Index - Start.Index - 1;
        return position == Start
            || (place >= 0 && place < Entries.Count && Entries[(int)place].Term == position.Term);
    }

    /// <summary>The entries after a position that the log holds.</summary>
    public ReadOnlyMemory<Entry> After(LogPosition position) => Entries.AsMemory((int)(position.Index - Start.Index));
}
