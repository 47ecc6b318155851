namespace Coordination.Load.Generators;

/// <summary>The client that makes the load.</summary>
internal enum GeneratorKind
{
    /// <summary>No client: frames over sockets on one thread, with the least overhead.</summary>
    Raw,

    /// <summary>Our client, <see cref="CoordinationClient"/>.</summary>
    Ours,

    /// <summary>The least asynchronous client: <see cref="BareClient"/>.</summary>
    Bare,

    /// <summary>Apache ZooKeeper's client for Java.</summary>
    Java,
}
