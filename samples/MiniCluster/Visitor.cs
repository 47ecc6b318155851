using System.Diagnostics;

namespace MiniCluster;

/// <summary>A client of a service.</summary>
internal static class Visitor
{
    private static readonly TimeSpan LongWait = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    // Each request has a connection of its own, so that the balancer can choose a container for each.
    private static readonly HttpClient Http = new(new SocketsHttpHandler
    {
        PooledConnectionLifetime = TimeSpan.Zero,
        UseProxy = false,
    });

    /// <summary>Sends requests until a number of containers has answered. Returns their names.</summary>
    /// <param name="count">The number of containers.</param>
    /// <param name="findAsync">Returns the address for the next request.</param>
    public static async Task<string> VisitAsync(int count, Func<ValueTask<Uri>> findAsync)
    {
        var names = new SortedSet<string>(StringComparer.Ordinal);
        var waiting = Stopwatch.StartNew();
        while (names.Count < count)
        {
            Uri address = await findAsync();
            try
            {
                names.Add(await Http.GetStringAsync(address));
            }
            catch (HttpRequestException failure)
            {
                if (waiting.Elapsed > LongWait)
                {
                    Console.Error.WriteLine($"{address} does not answer. {failure.GetBaseException().Message}");
                    waiting.Restart();
                }

                await Task.Delay(Pause); // The next request may go to another container.
            }
        }

        return string.Join(", ", names);
    }
}
