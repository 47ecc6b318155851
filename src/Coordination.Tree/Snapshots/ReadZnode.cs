using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>A znode from a snapshot that is not in the tree yet.</summary>
/// <param name="Znode">The znode. It lacks the number that its ACL has in the tree.</param>
/// <param name="ParentSlot">The slot of its parent. With it, siblings are counted without their records.</param>
/// <param name="AclNumber">The number of the ACL in the snapshot.</param>
/// <param name="NewAcl">The ACL, if no earlier znode has it.</param>
internal readonly record struct ReadZnode(Znode Znode, int ParentSlot, int AclNumber, IReadOnlyList<Acl>? NewAcl);
