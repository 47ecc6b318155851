namespace Coordination.Testing;

/// <summary>What a replica can lack for a while. If that ends it, it is started again as after a crash.</summary>
internal enum Shortage
{
    /// <summary>No file can grow.</summary>
    Room,

    /// <summary>No file or directory can be opened.</summary>
    Handles,

    /// <summary>The heap has no room for the writing of a snapshot.</summary>
    Memory,
}
