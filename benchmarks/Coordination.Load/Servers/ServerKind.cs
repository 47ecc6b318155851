namespace Coordination.Load.Servers;

/// <summary>The kind of server for a load.</summary>
internal enum ServerKind
{
    /// <summary>Our server, <c>samples/Server</c>, without a directory.</summary>
    Ours,

    /// <summary>Our server with its data on disk, in the same place as ZooKeeper's.</summary>
    OursDurable,

    /// <summary>Our server without a directory, as native code.</summary>
    OursAot,

    /// <summary>Our server with its data on disk, as native code.</summary>
    OursDurableAot,

    /// <summary>The limit of the sockets: <see cref="BareServer"/>.</summary>
    Bare,

    /// <summary>A <see cref="BareServer"/> that syncs all writes to a disk before it answers them.</summary>
    BareDurable,

    /// <summary>The same, with a second thread that only writes and syncs.</summary>
    BareDurableApart,

    /// <summary>The same, and it fills new files with zeros as fast as its log grows.</summary>
    BareDurableWithSegments,

    /// <summary>A durable <see cref="BareServer"/> with two <see cref="BareFollowers"/> in its process.</summary>
    BareCluster,

    /// <summary>A single Apache ZooKeeper, with its data on the file system of temporary files.</summary>
    ZooKeeper,

    /// <summary>A single Apache ZooKeeper with its data in memory (tmpfs), so that it waits for no disk.</summary>
    ZooKeeperInMemory,

    /// <summary>Three of our replicas, each a process with its data on disk.</summary>
    OursCluster,

    /// <summary>An ensemble of three ZooKeepers on the same disk.</summary>
    ZooKeeperCluster,

    /// <summary>Three members of etcd on the same disk.</summary>
    EtcdCluster,
}
