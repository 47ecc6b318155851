namespace Coordination.Protocol;

/// <summary>The variant of the protocol that a connection uses. The handshake decides it.</summary>
public enum WireDialect
{
    /// <summary>ZooKeeper's protocol without additions.</summary>
    Apache,

    /// <summary>ZooKeeper's protocol with additions, between a client and a server of this library.</summary>
    /// <remarks>
    /// The header of a request ends with the xid up to which the client has all answers. The answer to setWatches2
    /// tells whether all missed changes were replayed. A multi-read lists children with the stat of their parent. The
    /// last header of its request has the code 1 if the client can repeat it in parts. An error can have a reason.
    /// </remarks>
    Coordination,
}
