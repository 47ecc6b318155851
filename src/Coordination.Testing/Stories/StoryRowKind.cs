namespace Coordination.Testing;

/// <summary>The kind of a <see cref="StoryRow"/>. It decides the look of the row.</summary>
internal enum StoryRowKind
{
    /// <summary>A call of a client, with its result.</summary>
    Call,

    /// <summary>A process begins to hold something, gives it back or loses it.</summary>
    Hold,

    /// <summary>A fault strikes.</summary>
    Fault,

    /// <summary>A connection or a session begins or ends.</summary>
    Connection,

    /// <summary>A line that the test has logged, or an exception that was only logged.</summary>
    Note,

    /// <summary>The run fails.</summary>
    Failure,
}
