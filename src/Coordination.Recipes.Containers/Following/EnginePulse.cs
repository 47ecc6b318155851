using Coordination.Recipes.Containers.Engines;
using Coordination.Work;

namespace Coordination.Recipes.Containers.Following;

/// <summary>
/// Notices that an engine is frozen. Its connections stay open then, and its event stream just says nothing, as it does
/// when nothing happens.
/// </summary>
internal static class EnginePulse
{
    /// <summary>The parts of the time-out after which the pulse is taken.</summary>
    private const int Ticks = 4;

    /// <summary>Asks again and again. Cancels the connection when the engine does not answer, and then ends.</summary>
    /// <param name="engine">The engine.</param>
    /// <param name="timeout">
    /// The time without an answer after which the engine counts as frozen. It is counted in ticks, so a pause of this
    /// process does not look like one of the engine.
    /// </param>
    /// <param name="clock">The clock.</param>
    /// <param name="connection">Cancelled when the engine is frozen. A cancellation ends the pulse.</param>
    public static async Task WatchAsync(
        IContainerEngine engine, TimeSpan timeout, TimeProvider clock, CancellationTokenSource connection)
    {
        Task<bool> ping = Task.FromResult(true);
        int silentTicks = 0;
        try
        {
            // An answer in the last tick counts too: other requests may have succeeded since.
            while (ping.IsCompleted ? await ping.ConfigureAwait(false) : silentTicks < Ticks)
            {
                silentTicks = ping.IsCompleted ? 0 : silentTicks + 1;
                if (ping.IsCompleted)
                    ping = TryPingAsync(engine, connection.Token);
                await clock.DelayAsync(timeout / Ticks, connection.Token).ConfigureAwait(false);
            }

            connection.Cancel();
        }
        catch (OperationCanceledException)
        {
            // The connection has ended for another reason.
        }

        await ping.ConfigureAwait(false);
    }

    private static async Task<bool> TryPingAsync(IContainerEngine engine, CancellationToken cancellationToken)
    {
        try
        {
            await engine.PingAsync(cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (ContainerEngineException answer) when (answer.Error != ContainerEngineError.Unreachable)
        {
            return true; // An engine that refuses is there.
        }
        catch (Exception)
        {
            return false; // The next attempt to subscribe tells the reason.
        }
    }
}
