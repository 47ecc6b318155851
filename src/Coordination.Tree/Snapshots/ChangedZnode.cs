using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>A new or changed znode from a snapshot that is not in the tree yet.</summary>
/// <param name="Path">Its path.</param>
/// <param name="Data">Its data; null if it has none.</param>
/// <param name="Header">Its fields, without those that depend on the tree.</param>
/// <param name="Acl">Its ACL.</param>
/// <param name="More">Its rare fields, without children; null for a plain znode.</param>
internal readonly record struct ChangedZnode(
    ZPath Path, byte[]? Data, ZnodeHeader Header, IReadOnlyList<Acl> Acl, ZnodeExtension? More);
