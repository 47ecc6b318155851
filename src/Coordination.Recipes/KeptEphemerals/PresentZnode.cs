using Coordination.Internal;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.KeptEphemerals;

/// <summary>
/// Keeps an ephemeral znode in its place until it is disposed: it creates the znode again after a lost session or a
/// deletion by hand. It owns the loop that takes the <see cref="PresenceSteps"/>, and pauses after a refusal.
/// </summary>
internal sealed partial class PresentZnode : IAsyncDisposable
{
    private readonly ICoordinationClient _client;
    private readonly OwnZnode _own;
    private readonly PresenceWishes _wishes;
    private readonly PresenceSteps _steps;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _stop = new();
    private readonly CancellationTokenSource _replaced = new();
    private Task _loop = Task.CompletedTask;

    private PresentZnode(
        ICoordinationClient client, ZPath path, ReadOnlyMemory<byte> data, PresenceTerms terms, ILogger logger)
    {
        _client = client;
        _own = new OwnZnode(client, path, terms);
        _wishes = new PresenceWishes(
            WorkScheduler.For(client.TimeProvider), data, failure => Log.ChangeFailed(logger, failure, path));
        _steps = new PresenceSteps(this, client, _own, _wishes, logger, _replaced, _stop.Token);
        _logger = logger;
    }

    public ZPath Path => _own.Path;

    /// <inheritdoc cref="PresenceSteps.Lease" />
    public PresenceLease? Lease => _steps.Lease;

    /// <summary>Cancelled when a later incarnation has taken the name. Then nothing is done any more.</summary>
    public CancellationToken Replaced => _replaced.Token;

    /// <summary>The newest data that was asked for and not refused.</summary>
    public PresenceWishes.Wish Wanted => _wishes.Newest;

    /// <summary>Answers once the znode is there. The latest to come has the znode.</summary>
    public static ValueTask<PresentZnode> StartAsync(
        ICoordinationClient client, ZPath path, ReadOnlyMemory<byte> data, ILogger logger,
        CancellationToken cancellationToken) =>
        StartAsync(client, path, data, new PresenceTerms(), logger, cancellationToken);

    /// <summary>Answers once the znode is there.</summary>
    public static async ValueTask<PresentZnode> StartAsync(
        ICoordinationClient client, ZPath path, ReadOnlyMemory<byte> data, PresenceTerms terms, ILogger logger,
        CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var znode = new PresentZnode(client, path, data, terms, logger);
        PresenceWishes.Wish first = znode._wishes.Newest;
        first.Done.CancelWith(cancellationToken);
        try
        {
            znode._loop = znode.RunAsync();
            await first.Done.Task.ConfigureAwait(false);
            return znode;
        }
        catch (OperationCanceledException)
        {
            _ = znode.DisposeAsync();
            throw;
        }
        catch
        {
            await znode.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Gives the znode other data; answers when the ensemble has it.</summary>
    /// <exception cref="RequestRejectedException">The ensemble refuses the data. The znode keeps its old data.
    /// </exception>
    /// <exception cref="OutcomeUnknownException">The data breaks every connection. The znode keeps its old data.
    /// </exception>
    public async ValueTask SetAsync(ReadOnlyMemory<byte> data, object? subject, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        PresenceWishes.Wish wish = _wishes.Add(data, subject);
        wish.Done.CancelWith(cancellationToken);
        await wish.Done.Task.ConfigureAwait(false);
    }

    /// <inheritdoc cref="PresenceWishes.TryChange" />
    public PresenceWishes.Wish? TryChange(PresenceWishes.Change change) => _wishes.TryChange(change);

    /// <inheritdoc cref="PresenceGuard.TryAddTo" />
    public bool TryGuard(ICoordinationTransaction transaction) => _steps.Guard.TryAddTo(transaction);

    /// <summary>Deletes the znode, and waits for that no longer than its session stands. Idempotent.</summary>
    public async ValueTask DisposeAsync()
    {
        _steps.StopLease();
        _stop.Cancel();
        await _loop.ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        // What one session is told here holds for all sessions of the client.
        var client = _client.Session as IHoldingSession;
        int since = client?.Keep(Path) ?? 0;
        _own.Begin();
        bool isLeft;
        try
        {
            isLeft = await StayAsync().ConfigureAwait(false);
        }
        finally
        {
            client?.Forget(Path, since);
        }

        _own.Forget(mayBeLeft: isLeft && !await TryLeaveAsync().ConfigureAwait(false));
    }

    /// <summary>Takes step after step until it is over; answers whether the znode is to be deleted.</summary>
    private async Task<bool> StayAsync()
    {
        var retry = new RetryPause(_client);
        while (true)
        {
            TimeSpan pause;
            try
            {
                while (await _steps.TakeAsync().ConfigureAwait(false))
                    retry.Reset();
                return false;
            }
            catch (CoordinationException refused)
            {
                bool isPassing = refused is RequestRejectedException rejected && PassingRefusal.Is(rejected);
                if (!_wishes.IsBegun && !isPassing)
                {
                    _wishes.End(refused);
                    return true;
                }

                // A right may be granted, and a quota raised, while it goes on.
                pause = retry.Next();
                Log.Refused(_logger, Path, pause.TotalMilliseconds, LoggedReason.Of(refused));
            }
            catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
            {
                return true;
            }

            try
            {
                await _client.TimeProvider.DelayAsync(pause, _stop.Token).ConfigureAwait(false);
            }
            catch (OperationCanceledException)
            {
                // The next step ends it.
            }
        }
    }

    /// <summary>Deletes the znode; false if it may still be there.</summary>
    private async ValueTask<bool> TryLeaveAsync()
    {
        bool isGone = false;
        try
        {
            await _own.DeleteAsync(_client.Session).ConfigureAwait(false);
            isGone = true;
        }
        catch (Exception over) when (over is CoordinationException or OperationCanceledException
            or ObjectDisposedException)
        {
            // The znode goes with its session. If the server refuses to delete it, there is nobody left to tell.
        }

        _wishes.End(new ObjectDisposedException(nameof(PresentZnode)));
        return isGone;
    }
}
