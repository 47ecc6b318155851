using Coordination.Calls;
using Coordination.Internal;
using Coordination.Transports;

namespace Coordination.Sessions;

/// <summary>
/// Asks an ensemble in this process whether the session stands, before the client gives up the session or its only
/// server. Used inside the client's gate only.
/// </summary>
internal sealed class DirectProof(
    SessionMachine machine, CurrentConnection current, RequestPipe pipe, TimeProvider clock,
    IReadOnlyList<ITransport> transports)
{
    // Only transports of this library. Another may pass the question on, and still have a connection that is stuck.
    private readonly bool _isOnlyServer = transports is [IExplainedTransport];

    /// <summary>Whether a caller was told that the session in force is overdue. Then nothing proves it.</summary>
    public bool WasDenied { get; set; }

    public void AskIfOverdue(long now)
    {
        if (machine.IsOverdue(now))
            Ask(now);
    }

    /// <summary>
    /// Keeps the only server while it is late, as a replica is that applies its log slowly. A new connection would wait
    /// just as long, and the client would lose its session meanwhile.
    /// </summary>
    public void AskIfSilent(long now)
    {
        if (_isOnlyServer && machine.IsSilent(now) && pipe.Unanswered is [var oldest, ..]
            && clock.GetElapsedTime(oldest.SentAt, now).TotalMilliseconds / LateAnswers.MostTimeouts
                < machine.Granted.TimeoutMs)
            Ask(now);
    }

    private void Ask(long now)
    {
        bool isBarred = WasDenied && machine.Session is not null;
        if (!isBarred && current.Connection?.TryProveAlive() == true)
            machine.Prove(now);
    }
}
