namespace Coordination.Recipes.Internal;

/// <summary>
/// Waits a short time for the last requests of a stopping process. If no server answers, the process continues to stop.
/// The end of its session has the same effect as these requests.
/// </summary>
internal static class Farewell
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    public static async Task WaitAsync(Task leaving, TimeProvider clock, CancellationToken cancellationToken)
    {
        try
        {
            await leaving.WaitAsync(Patience, clock, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception end) when (end is TimeoutException or OperationCanceledException)
        {
            // The request continues until the client is disposed.
        }
    }
}
