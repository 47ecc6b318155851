using System.Threading.Channels;
using Coordination.Recipes.Internal;
using Coordination.Work;

namespace Coordination.Recipes.ConfigSubscriptions;

/// <summary>
/// The watches of a subscription. They say after every event, and after every new beginning, that there may be
/// something new to read.
/// </summary>
internal sealed class ConfigWatches(
    ICoordinationClient client, bool isSubtree, ChannelWriter<bool> dirty, CancellationToken stop)
{
    public async Task FollowAsync(ZPath path)
    {
        try
        {
            await FollowToTheEndAsync(path).ConfigureAwait(false);
        }
        catch (Exception end) when (end is OperationCanceledException or ObjectDisposedException)
        {
            // Disposed, the subscription or the client.
            dirty.TryComplete();
        }
        catch (Exception failure)
        {
            dirty.TryComplete(failure);
        }
    }

    private async Task FollowToTheEndAsync(ZPath path)
    {
        var options = new WatchOptions { Recursive = isSubtree };
        var retry = new RetryPause(client);
        while (true)
        {
            try
            {
                await foreach (WatchEvent _ in client.WatchAsync(path, options, stop).ConfigureAwait(false))
                {
                    retry.Reset();
                    dirty.TryWrite(true);
                }

                return;
            }
            catch (CoordinationException)
            {
                // It may not be watched, and so not be read, which the reading reports. Rights can be given later. Or
                // the server has failed, and the next attempt may succeed.
                dirty.TryWrite(true);
                await client.TimeProvider.DelayAsync(retry.Next(), stop).ConfigureAwait(false);
            }
        }
    }
}
