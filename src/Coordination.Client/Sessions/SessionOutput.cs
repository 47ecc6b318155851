namespace Coordination.Sessions;

/// <summary>One thing for a client to do. The outputs are carried out in order.</summary>
/// <param name="Kind">What to do.</param>
/// <param name="Transport">With <see cref="SessionOutputKind.Dial"/>, <see cref="SessionOutputKind.Stay"/> and
/// <see cref="SessionOutputKind.Seek"/>: over which transport.</param>
/// <param name="Ticket">With <see cref="SessionOutputKind.Dial"/>: which session; that of <see cref="SessionId.None"/>
/// for a new one.</param>
/// <param name="FromZero">
/// With <see cref="SessionOutputKind.Dial"/>: whether the client accepts a server that is behind the changes it has
/// seen.
/// </param>
/// <param name="NeedsQuorum">
/// With <see cref="SessionOutputKind.Dial"/>: whether the server must have a quorum, whatever the application accepts.
/// </param>
internal readonly record struct SessionOutput(
    SessionOutputKind Kind,
    int Transport = 0,
    SessionTicket Ticket = default,
    bool FromZero = false,
    bool NeedsQuorum = false);
