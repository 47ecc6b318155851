using Coordination.Diagnostics;
using Coordination.Internal;
using Coordination.Transports;
using Microsoft.Extensions.Logging;

namespace Coordination.Sessions;

/// <summary>
/// Knows why no server serves the client, and logs it: once after a while, and at once if it will never end. Any thread
/// can read the properties. The methods are used inside the client's gate only.
/// </summary>
internal sealed partial class Outage(LongWaits waits, IReadOnlyList<ITransport> transports, ILogger logger)
{
    private LongWait? _wait;
    private CloseReason _last;

    /// <summary>Why, as a clause that can follow a colon.</summary>
    public string Reason => Obstacle ?? Describe(_last);

    /// <summary>The explanation of the transports; null if none has any.</summary>
    public string? Obstacle
    {
        get
        {
            string[] obstacles =
            [
                .. transports.Select(static transport => (transport as IExplainedTransport)?.Obstacle)
                    .OfType<string>().Distinct(),
            ];
            return obstacles.Length > 0 ? string.Join("; ", obstacles) : null;
        }
    }

    /// <summary>Whether no transport will ever lead to a server again.</summary>
    public bool IsForGood => transports.All(static transport => transport is IExplainedTransport { IsOver: true });

    /// <summary>Whether every transport leads to an ensemble of this process that has failed.</summary>
    public bool IsByFailure => transports.All(static transport => transport is IExplainedTransport { HasFailed: true });

    /// <summary>Whether a transport leads to a replica of this process that has not caught up yet.</summary>
    public bool AwaitsReplica =>
        transports.Any(static transport => transport is IExplainedTransport { IsStarting: true });

    /// <summary>Whether such a replica has failed, so that it will never catch up.</summary>
    public bool AwaitsFailedReplica =>
        transports.Any(static transport => transport is IExplainedTransport { IsStarting: true, HasFailed: true });

    /// <summary>Notes which replicas of this process have caught up. They are never awaited again.</summary>
    public void NoteReadiness()
    {
        foreach (IExplainedTransport transport in transports.OfType<IExplainedTransport>())
            transport.NoteReadiness();
    }

    /// <summary>A connection has ended, or could not be made.</summary>
    public void Closed(CloseReason why) => _last = why;

    /// <summary>The state of the client has changed, or is its first.</summary>
    public void Follow(ConnectionState state)
    {
        if (state is ConnectionState.Connecting or ConnectionState.Suspended or ConnectionState.Lost)
        {
            _wait ??= waits.Begin(() => Log.NotServed(logger, LongWaits.Patience.TotalSeconds, Reason));
            return;
        }

        _wait?.Dispose();
        _wait = null;
    }

    public void TellForGood()
    {
        _wait?.Dispose(); // The field stays set, so that no other wait begins.
        Log.ForGood(logger, Reason);
    }

    private static string Describe(CloseReason why) => why switch
    {
        CloseReason.Refused => "the server refuses the connection, as a limit is reached or its data is older than "
            + "what this client has seen",
        CloseReason.Disconnected => "the connection broke",
        _ => "no server can be reached",
    };
}
