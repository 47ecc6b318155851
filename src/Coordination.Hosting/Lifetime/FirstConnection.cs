using System.Globalization;

namespace Coordination.Hosting;

/// <summary>Waits for the first session of a client.</summary>
internal static class FirstConnection
{
    private static readonly TimeSpan Look = TimeSpan.FromSeconds(1);

    /// <exception cref="TimeoutException">The client got no session in time.</exception>
    /// <exception cref="InvalidOperationException">The client's ensemble in this process has failed.</exception>
    /// <exception cref="RequestRejectedException">The server refused the credentials, and the client has
    /// stopped.</exception>
    public static async Task WaitAsync(
        ICoordinationClient client, string name, TimeSpan atMost, CancellationToken cancellationToken)
    {
        using var over = new CancellationTokenSource(atMost, client.TimeProvider);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(over.Token, cancellationToken);
        ITimer looks = client.TimeProvider.CreateTimer(_ => EndIfFailed(client, over), null, Look, Look);
        try
        {
            await using (looks.ConfigureAwait(false))
                await WaitAsync(client, either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
            when (over.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            if (client is CoordinationClient { Outage: { IsByFailure: true } outage })
                throw new InvalidOperationException($"The {name} will get no session: {outage.Reason}.");
            string seconds = atMost.TotalSeconds.ToString(CultureInfo.InvariantCulture);
            string reason = client is CoordinationClient { Outage.Obstacle: { } obstacle } ? $": {obstacle}" : "";
            throw new TimeoutException(
                $"The {name} found no ensemble within {seconds} s, its StartTimeout; it is {client.State}{reason}.");
        }
    }

    // A failed ensemble never serves again, and the client's state does not show that.
    private static void EndIfFailed(ICoordinationClient client, CancellationTokenSource over)
    {
        if (client is CoordinationClient { Outage.IsByFailure: true })
            over.Cancel();
    }

    private static async Task WaitAsync(ICoordinationClient client, CancellationToken cancellationToken)
    {
        await foreach (ConnectionChange change in client.WatchConnectionAsync(cancellationToken).ConfigureAwait(false))
        {
            switch (change.State)
            {
                case ConnectionState.Connected or ConnectionState.ConnectedReadOnly:
                    return;
                case ConnectionState.AuthFailed:
                    throw CoordinationException.For(ErrorCode.AuthFailed);
            }
        }

        throw new ObjectDisposedException(client.GetType().Name);
    }
}
