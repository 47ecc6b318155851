namespace Coordination.Transports.Raft.Replicas;

/// <summary>A command or a sync of this replica's clients on its way through the log.</summary>
/// <param name="Number">Identifies the command when its entry is committed: see <see cref="EntryOrigin"/>.</param>
/// <param name="Origin">See <see cref="Coordination.Ensemble.ICommandLog.TryOrder"/>.</param>
/// <param name="Payload">The payload of the entry; empty for a sync.</param>
internal readonly record struct Proposed(long Number, object? Origin, ReadOnlyMemory<byte> Payload);
