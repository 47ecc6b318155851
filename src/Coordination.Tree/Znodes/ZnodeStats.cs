using System.Runtime.CompilerServices;

namespace Coordination.Tree.Znodes;

/// <summary>Converts the stored fields of a znode into the stat that clients see.</summary>
internal static class ZnodeStats
{
    /// <summary>Returns the stat of a znode without an extension.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Stat Of(in ZnodeHeader header) => new(
        new Zxid(header.Czxid),
        new Zxid(header.Mzxid),
        header.CtimeMs,
        header.MtimeMs,
        header.Version,
        Cversion: 0,
        Aversion: 0,
        SessionId.None,
        header.DataBytes,
        NumChildren: 0,
        Pzxid: new Zxid(header.Czxid));

    public static Stat Of(in ZnodeHeader header, ZnodeExtension extension)
    {
        int children = extension.Children?.Count ?? 0;
        return Of(header) with
        {
            // The number of creations and deletions follows from the creations and the remaining children. It overflows
            // as Java's int does.
            Cversion = unchecked((extension.Creates * 2) - children),
            Aversion = extension.Aversion,
            // Clients do not see the owner of other kinds (DataNode.getClientEphemeralOwner).
            EphemeralOwner = extension.Kind == ZnodeKind.Ephemeral ? new SessionId(extension.Owner) : SessionId.None,
            NumChildren = children,
            Pzxid = new Zxid(extension.Pzxid),
        };
    }
}
