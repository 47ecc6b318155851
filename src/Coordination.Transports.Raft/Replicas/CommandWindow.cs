namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The sizes in which a replica hands its commands on. A simulation shrinks them together, so that its short writes
/// behave like large ones.
/// </summary>
/// <param name="Bytes">The uncommitted bytes from which on there are <see cref="DeferredWrites"/>.</param>
internal readonly record struct CommandWindow(long Bytes)
{
    /// <summary>The window of a leader for one follower, so more would not be sent sooner.</summary>
    public const long DefaultBytes = 4 << 20;

    /// <summary>The smallest window. Its messages end after one byte.</summary>
    public const long LeastBytes = 64;

    public long Bytes { get; } = Bytes >= LeastBytes ? Bytes : throw new ArgumentOutOfRangeException(nameof(Bytes));

    /// <summary>The bytes after which the turn of a connection ends.</summary>
    public long TurnBytes => Bytes / 8;

    /// <summary>The bytes of small writes that may overtake the deferred ones, until there is room again.</summary>
    public long OvertakingBytes => Bytes / 16;

    /// <summary>The bytes after which a message to the leader ends. By default as many as the leader's have.</summary>
    public long MessageBytes => Bytes / LeastBytes;
}
