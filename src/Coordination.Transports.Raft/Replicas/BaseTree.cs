using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Snapshots;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>The content of a base, in memory.</summary>
/// <param name="Header">The header of its file.</param>
/// <param name="Image">Its tree, which shares all unchanged znodes with the present one.</param>
internal sealed record BaseTree(SnapshotHeader Header, TreeImage Image);
