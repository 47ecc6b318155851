using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Snapshots;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>A snapshot that the <see cref="SnapshotTaker"/> is to write.</summary>
/// <param name="Header">Its header.</param>
/// <param name="Image">The tree.</param>
/// <param name="Bytes">Its size by <see cref="SnapshotPolicy.SizeOf"/>, which is an estimate.</param>
/// <param name="Growth">How far the log has grown since the last attempt: from 0, to 1 at the usual limit.</param>
/// <param name="MostChangedBytes">See <see cref="SnapshotPolicy.MostChangedBytes"/>.</param>
internal readonly record struct DueSnapshot(
    SnapshotHeader Header, TreeImage Image, long Bytes, double Growth, long? MostChangedBytes);
