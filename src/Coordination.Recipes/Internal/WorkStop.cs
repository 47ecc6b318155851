using System.Collections.Concurrent;

namespace Coordination.Recipes.Internal;

/// <summary>
/// Stops all queue consumers, leader-elected work, registrations and virtual IPs of a host at the same time. The host
/// stops its services one after the other, so the last one would begin new work and have no time left to finish it.
/// </summary>
internal sealed class WorkStop : IDisposable
{
    private readonly CancellationTokenSource _source = new();
    private readonly ConcurrentQueue<Func<CancellationToken, Task>> _stops = [];

    public CancellationToken Token => _source.Token;

    public void Request() => _source.Cancel();

    /// <summary>Adds work that <see cref="StopAllAsync"/> waits for.</summary>
    /// <param name="stopping">Stops the work, and waits for it until the token is cancelled.</param>
    public void Add(Func<CancellationToken, Task> stopping) => _stops.Enqueue(stopping);

    /// <summary>Stops the added work in place of the host, and waits for it until the token is cancelled.</summary>
    public Task StopAllAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(_stops.Select(stopping => stopping(cancellationToken)));

    // The source is not disposed, because a disposed host can be stopped once more.
    public void Dispose() => Request();
}
