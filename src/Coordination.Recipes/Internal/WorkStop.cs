namespace Coordination.Recipes.Internal;

/// <summary>
/// Stops all queue consumers, leader-elected work, registrations and virtual IPs of a host at the same time. The host
/// stops its services one after the other, so the last one would begin new work and have no time left to finish it.
/// </summary>
internal sealed class WorkStop : IDisposable
{
    private readonly CancellationTokenSource _source = new();

    public CancellationToken Token => _source.Token;

    public void Request() => _source.Cancel();

    // The source is not disposed, because a disposed host can be stopped once more.
    public void Dispose() => Request();
}
