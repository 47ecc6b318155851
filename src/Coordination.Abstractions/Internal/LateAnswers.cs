namespace Coordination.Internal;

/// <summary>How long a client stays with a server that lives, and does not answer its oldest request.</summary>
internal static class LateAnswers
{
    /// <summary>That time, in session time-outs. Then the client tries another connection.</summary>
    public const int MostTimeouts = 5;
}
