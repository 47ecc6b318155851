namespace Coordination.Sessions;

/// <summary>What a <see cref="SessionMachine"/> asks its client to do.</summary>
internal enum SessionOutputKind
{
    /// <summary>Open a connection and ask for a session on it.</summary>
    Dial,

    /// <summary>Close the connection.</summary>
    HangUp,

    /// <summary>A new session is in force.</summary>
    Begin,

    /// <summary>The session in force is served again.</summary>
    Resume,

    /// <summary>No server serves the session any more: leave the connection.</summary>
    Suspend,

    /// <summary>Dial the same server next. It is alive, and no time is left for one that may not be.</summary>
    Stay,

    /// <summary>The session in force is over.</summary>
    Lose,

    /// <summary>Send a heartbeat.</summary>
    Ping,

    /// <summary>Send a heartbeat that goes to the leader and back.</summary>
    Sync,

    /// <summary>Have a write committed, because the session holds leases.</summary>
    Commit,

    /// <summary>Look for a server that has a quorum.</summary>
    Seek,

    /// <summary>Prepare the granted session, and report when that is done.</summary>
    Prepare,

    /// <summary>Nothing more will come.</summary>
    Stop,
}
