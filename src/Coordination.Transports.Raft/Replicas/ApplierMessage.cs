using Coordination.Raft;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>A message to the <see cref="ApplierActor"/>: one of the records below.</summary>
internal abstract record ApplierMessage
{
    private ApplierMessage()
    {
    }

    /// <summary>Committed entries, in order, and their size in the <see cref="Backlog"/>.</summary>
    public sealed record Committed(CommittedRun Run, long Bytes) : ApplierMessage;

    /// <summary>
    /// Commands of this replica for which no client waits any more. A leader may still commit some of them.
    /// </summary>
    public sealed record Dropped(int Commands, long Bytes) : ApplierMessage;

    /// <summary>A sync. It is complete as soon as this index is applied.</summary>
    public sealed record Synced(object? Origin, long Index) : ApplierMessage;

    /// <summary>The role of this replica, the term, and the leader; 0 for none.</summary>
    public sealed record Led(RaftRole Role, long Term, byte Leader) : ApplierMessage;

    /// <summary>Replaces the tree by a snapshot on the disk.</summary>
    public sealed record Install(LogPosition Position) : ApplierMessage;

    /// <summary>Requests a snapshot, however little the log has grown.</summary>
    public sealed record TakeSnapshot : ApplierMessage
    {
        private TakeSnapshot()
        {
        }

        public static TakeSnapshot Instance { get; } = new();
    }

    /// <summary>The last snapshot is on the disk, or a <see cref="Lull"/> has begun. Another may be due.</summary>
    public sealed record SnapshotMayBeDue : ApplierMessage
    {
        private SnapshotMayBeDue()
        {
        }

        public static SnapshotMayBeDue Instance { get; } = new();
    }

    /// <summary>A tick of the clock.</summary>
    public sealed record Tick : ApplierMessage
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
