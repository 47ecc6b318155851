using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Locks;

/// <summary>
/// A limited number of permits, granted in the order of entry. The limit is stored in the semaphore's znode and is the
/// same for all processes: the first one writes it, and <see cref="ResizeAsync"/> changes it. A process that asks for
/// another number gets the stored one and logs a warning.
/// </summary>
/// <remarks>
/// A release wakes the contender that gets the permit and at most two more, whatever the number of permits. After a
/// resize it can wake more, until the earlier contenders have left. If a contender is suspended, lost, cancelled or
/// paused, the same happens as with <see cref="DistributedMutex"/>. The znode is a container: the server removes it,
/// and the number with it, some time after the last contender has left.
/// </remarks>
public sealed class LeaseSemaphore
{
    /// <summary>The most permits that a semaphore can have.</summary>
    public const int MostPermits = 1_000;

    private readonly ICoordinationClient _client;
    private readonly SemaphoreSize _size;
    private readonly LockAcquirer _acquirer;

    internal LeaseSemaphore(ICoordinationClient client, ZPath path, int permits, LockOptions options)
    {
        _client = client;
        Path = path;
        var line = new ContenderLine(client, path);
        _size = new SemaphoreSize(
            client, path, permits, LoopLogger.Of<LeaseSemaphore>(client, options.LoggerFactory));
        _acquirer = new LockAcquirer(line, new SemaphoreRule(line, _size), LockKind.Permit, options);
    }

    /// <summary>The znode below which contenders stand. Its data is the number of permits.</summary>
    public ZPath Path { get; }

    /// <summary>Waits until a permit is granted.</summary>
    /// <exception cref="InvalidOperationException">The data of <see cref="Path"/> is not a number of
    /// permits.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public ValueTask<LockLease> AcquireAsync(CancellationToken cancellationToken = default) =>
        _acquirer.AcquireAsync(cancellationToken);

    /// <summary>As <see cref="AcquireAsync"/>, but waits for a limited time; null if that is over.</summary>
    public ValueTask<LockLease?> TryAcquireAsync(
        TimeSpan timeout = default, CancellationToken cancellationToken = default)
    {
        LockAcquirer.CheckTimeout(timeout);
        return _acquirer.TryAcquireAsync(timeout, cancellationToken);
    }

    /// <summary>
    /// Changes the number of permits for all processes. New permits are granted at once. If there are fewer, holders
    /// keep theirs until they dispose them. Processes that asked for another number follow the change.
    /// </summary>
    /// <remarks>
    /// The number belongs to no session. The write is repeated until it is known to be done, also in the next session,
    /// and so may undo what another process did in between.
    /// </remarks>
    /// <exception cref="OutcomeUnknownException">An answer was lost, and the next attempt was refused.</exception>
    public ValueTask ResizeAsync(int permits, CancellationToken cancellationToken = default)
    {
        CheckPermits(permits);
        return _size.ChangeAsync(permits, cancellationToken);
    }

    /// <summary>The holders of permits and the contenders that wait for one, in the order of the line.</summary>
    /// <remarks>
    /// <see cref="LockContender.IsHolder"/> is true for the first in line, as many as there are permits now. After the
    /// number of permits was reduced, it can be false for a contender that still holds one.
    /// </remarks>
    public async ValueTask<IReadOnlyList<LockContender>> GetContendersAsync(
        CancellationToken cancellationToken = default)
    {
        ZNode? znode = await _client.TryGetAsync(Path, options: null, cancellationToken).ConfigureAwait(false);
        int permits = znode is { } found ? SemaphoreSize.Read(found) ?? 0 : 0;
        return await LineReader.ReadAsync(
            _client, Path, LockKind.Permit, permits, cancellationToken).ConfigureAwait(false);
    }

    internal static void CheckPermits(int permits)
    {
        if (permits is < 1 or > MostPermits)
        {
            throw new ArgumentOutOfRangeException(
                nameof(permits), permits, $"A semaphore has from 1 to {MostPermits} permits.");
        }
    }
}
