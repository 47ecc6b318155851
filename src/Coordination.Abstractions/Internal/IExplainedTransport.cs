namespace Coordination.Internal;

/// <summary>A transport that can explain why a client has no connection.</summary>
internal interface IExplainedTransport
{
    /// <summary>
    /// The reason, as a clause that follows a colon; null if none is known. Any thread can read it at any time.
    /// </summary>
    string? Obstacle { get; }

    /// <summary>Whether the transport can never connect again.</summary>
    bool IsOver => false;

    /// <summary>
    /// Whether it leads to an ensemble of this process that has failed. <see cref="Obstacle"/> then has the reason.
    /// </summary>
    bool HasFailed => false;

    /// <summary>Whether it leads to a replica of this process. Its refusal costs almost nothing.</summary>
    bool IsReplica => false;

    /// <summary>Whether it leads to a replica of this process that was never seen to be a full member.</summary>
    bool IsStarting => false;

    /// <summary>Ends <see cref="IsStarting"/> for good if the replica is a full member now.</summary>
    void NoteReadiness()
    {
    }
}
