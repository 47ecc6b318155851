namespace Coordination.Recipes.Internal;

/// <summary>
/// A clock for the absence of other processes. It stands still while the client is not connected to a
/// quorum, because the others may be cut off too.
/// </summary>
/// <remarks>
/// If a grace began anew after each outage instead, a flapping connection could postpone its end for ever.
/// </remarks>
internal sealed class ConnectedClock(ICoordinationClient client)
{
    private readonly Lock _sync = new();
    private long _counted;
    private long? _connectedAt;

    /// <summary>Returns the time that has been counted so far.</summary>
    public TimeSpan Read()
    {
        lock (_sync)
            return client.TimeProvider.GetElapsedTime(0, CountAt(client.TimeProvider.GetTimestamp()));
    }

    /// <summary>Follows the connection until it is cancelled. The clock does not run before this call.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        try
        {
            await ConnectionStates.FollowAsync(client, Note, stop).ConfigureAwait(false);
        }
        finally
        {
            Note(ConnectionState.Connected); // Without news of the connection, all time counts.
        }
    }

    private void Note(ConnectionState state)
    {
        lock (_sync)
        {
            long now = client.TimeProvider.GetTimestamp();
            _counted = CountAt(now);
            _connectedAt = state == ConnectionState.Connected ? now : null;
        }
    }

    private long CountAt(long now) => _counted + (now - (_connectedAt ?? now));
}
