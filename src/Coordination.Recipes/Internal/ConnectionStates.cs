namespace Coordination.Recipes.Internal;

/// <summary>Follows the connection of a client in the background.</summary>
internal static class ConnectionStates
{
    /// <summary>Reports each state. It returns when the token is cancelled or the client is disposed.</summary>
    public static async Task FollowAsync(
        ICoordinationClient client, Action<ConnectionState> onState, CancellationToken stop)
    {
        try
        {
            await foreach (ConnectionChange change in client.WatchConnectionAsync(stop).ConfigureAwait(false))
                onState(change.State);
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
        {
            // The owner or the client was disposed.
        }
    }
}
