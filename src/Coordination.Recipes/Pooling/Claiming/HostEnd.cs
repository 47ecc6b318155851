using Coordination.Recipes.Internal;
using Coordination.Recipes.Pooling.Records;
using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>Tells when a host has left the pool.</summary>
internal static class HostEnd
{
    /// <summary>Asks whether the host of a slice has gone. False if the client has no right to see that.</summary>
    public static async ValueTask<bool> IsGoneAsync(
        ICoordinationClient client, PoolPaths paths, SliceRecord slice, CancellationToken stop)
    {
        if (slice is not { Host: { } host, HostSince: { } since })
            return false;
        try
        {
            Stat? found = await client.ExistsAsync(paths.Offer(host), options: null, stop).ConfigureAwait(false);
            return found?.Czxid.Value != since;
        }
        catch (RequestRejectedException hidden) when (hidden.Code == ErrorCode.NoAuth)
        {
            return false;
        }
    }

    /// <summary>Returns null when the host has gone, or the refusal for which that cannot be seen.</summary>
    /// <param name="client">The client.</param>
    /// <param name="offer">The znode of the host's offer.</param>
    /// <param name="since">The zxid at which the host came. A later host of the same name is another one.</param>
    /// <param name="stop">Ends the wait.</param>
    public static async ValueTask<CoordinationException?> WaitAsync(
        ICoordinationClient client, ZPath offer, long since, CancellationToken stop)
    {
        try
        {
            await foreach (WatchEvent _ in client.WatchAsync(offer, options: null, stop).ConfigureAwait(false))
            {
                Stat? found = await RepeatedCall.UntilAnsweredAsync(
                    client, token => client.ExistsAsync(offer, options: null, token), PassingRefusal.IsOfCall, stop)
                    .ConfigureAwait(false);
                if (found?.Czxid.Value != since)
                    break;
            }

            return null;
        }
        catch (CoordinationException refused)
        {
            return refused;
        }
    }
}
