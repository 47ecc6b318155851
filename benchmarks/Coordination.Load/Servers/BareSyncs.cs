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
}
