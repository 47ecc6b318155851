using Coordination.Work;

namespace Coordination.Transports.Tcp.Streams;

/// <summary>Tells when a socket that was full may take bytes again.</summary>
internal interface IRoomSignal
{
    /// <summary>The thread that gives the signal.</summary>
    IWorkScheduler Scheduler { get; }

    /// <summary>
    /// Completes when there may be room. Call it before the send that may find none, so that no signal is missed.
    /// </summary>
    Task WaitForRoomAsync();
}
