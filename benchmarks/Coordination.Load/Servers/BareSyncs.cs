namespace Coordination.Load.Servers;

/// <summary>How a durable <see cref="BareServer"/> writes its log.</summary>
internal enum BareSyncs
{
    /// <summary>The server's thread receives and syncs in turn.</summary>
    InTurn,

    /// <summary>A second thread only writes and syncs.</summary>
    Apart,

    /// <summary>The same, and a third thread prepares new files: see <see cref="Disks.BareSegments"/>.</summary>
    WithSegments,

    /// <summary>As <see cref="InTurn"/>, and one of two <see cref="BareFollowers"/> must have synced too.</summary>
    Replicated,
}
