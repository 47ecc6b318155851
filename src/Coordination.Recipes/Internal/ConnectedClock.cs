namespace Coordination.Recipes.Internal;

/// <summary>
/// A clock for the absence of other processes. Its timestamps stand still while the client is not connected to a
/// quorum, because the others may be cut off too. It has no timers or time of day of its own: use the client's.
/// </summary>
/// <remarks>
/// If a grace began anew after each outage instead, a flapping connection could postpone its end for ever.
/// </remarks>
internal sealed class ConnectedClock(ICoordinationClient client) : TimeProvider
{
    private readonly Lock _sync = new();
    private long _counted;
    private long? _connectedAt;

    public override long TimestampFrequency => client.TimeProvider.TimestampFrequency;

    public override long GetTimestamp()
    {
        lock (_sync)
            return CountAt(client.TimeProvider.GetTimestamp());
    }

    /// <summary>Follows the connection until it is cancelled. The clock does not run before this call.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        try
        {
            await foreach (ConnectionChange change in client.WatchConnectionAsync(stop).ConfigureAwait(false))
                Note(change.State);
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
        {
            // The owner or the client was disposed.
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
