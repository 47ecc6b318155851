namespace Coordination.Raft;

/// <summary>
/// The kind of a log entry. The numbers are written to disk and sent to other members, so they never change.
/// </summary>
internal enum EntryKind : byte
{
    /// <summary>Starts a leader's term, or probes the disks of the other members. It has no content.</summary>
    Noop = 0,

    /// <summary>A command for the state machine.</summary>
    Command = 1,

    /// <summary>The members of the cluster from this entry on.</summary>
    Members = 2,

    /// <summary>The digest that the state must have at this entry.</summary>
    Digest = 3,
}
