using Coordination.Raft;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Creates the core with which a replica starts, from its snapshot and its log.</summary>
internal static class FirstCore
{
    /// <exception cref="StorageException">A later version wrote the members of an entry.</exception>
    public static RaftCore Create(
        RaftReplicaOptions options, ReplicaIdentity own, RestoredTree restored, RecoveredLog recovered, Random random)
    {
        bool isAlone = options.Peers.Count == 0;
        LogPosition start = isAlone ? restored.Header.Position : recovered.Start;
        var config = new RaftConfig
        {
            Id = options.Replica,
            Incarnation = own.Incarnation,
            EntriesKeptBehindSnapshot = isAlone ? 0 : options.Snapshots.EntriesKept,
            MostBytesKeptBehindSnapshot = options.Snapshots.BytesKept,
            MostBytesKeptForMembers = options.Snapshots.BytesKeptForMembers,
            RoomForMembersBytes = options.Snapshots.RoomForMembersBytes,
            MostUnwrittenBytes = options.UnwrittenBytes,
            IsAlone = isAlone,

            // ReplicaLog limits the pending commands of each replica's own clients instead. See CommitStall too.
            // A leader must refuse none, as that would leave a gap among the writes of a session.
            MostUncommittedEntries = int.MaxValue,
            MostUncommittedBytes = long.MaxValue,
        };

        MembersEntry.RequireKnown(recovered.After(start).Span);
        var state = new RestoredState(
            recovered.HardState,
            restored.Header.Position,
            recovered.Last.Index > 0 && restored.Header.Position.Index == 0 ? null : restored.Header.Members,
            start,
            recovered.After(start));
        return new RaftCore(config, state, (ulong)random.NextInt64());
    }
}
