using Coordination.Internal;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Operations;

/// <summary>Decides which znodes the ensemble deletes by itself (<c>ContainerManager</c>).</summary>
internal static class Reaping
{
    /// <summary>
    /// Whether the znode is a container that has lost all its children. A container that never had a child is kept.
    /// </summary>
    public static bool IsEmptied(Znode znode) =>
        znode.Extension is { Kind: ZnodeKind.Container, Children: null } container
            && (container.Creates != 0 || PlantedBugs.IsOn(PlantedBugs.ReapsNewContainers));

    /// <summary>
    /// Whether the znode has no children and has outlived its time to live, counted from the last change of its data.
    /// </summary>
    public static bool IsExpired(Znode znode, long nowMs) =>
        znode.Extension is { Kind: ZnodeKind.Ttl, Children: null } ttl
            && nowMs - (PlantedBugs.IsOn(PlantedBugs.TimeToLiveFromCreation) ? znode.CtimeMs : znode.MtimeMs)
            > ttl.Owner;
}
