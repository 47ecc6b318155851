using Coordination.Internal;
using Coordination.Recipes.Counters;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Work;

namespace Coordination.Recipes.Queues;

/// <summary>
/// Gives an item back so that no client gets it for a while. The name of its znode says when it is due, so the item
/// gets a new znode, and the delay outlives this process. An item that one transaction cannot move stays in hand for
/// that time instead.
/// </summary>
internal sealed class ItemDeferral(ItemClaim claim, AtomicCounter counter, TimeSpan delay)
{
    /// <summary>The most attempts that the new znode can count: with more the transaction would be too long.</summary>
    private const int MostAttempts = 1_000;

    private readonly TimeProvider _clock = claim.Client.TimeProvider;
    private readonly long _dueMs = ItemName.DueMsAfter(claim.Client.TimeProvider, delay, nameof(delay));
    private readonly CancellationToken _over = claim.Place.Session.OwnLost();
    private bool _isDeferred;

    /// <summary>Gives the item back; waits no longer than the session stands.</summary>
    /// <returns>
    /// Whether no client gets the item before the delay is over. If false, another client has it, or it goes back with
    /// the session.
    /// </returns>
    public async ValueTask<bool> RunAsync()
    {
        if (claim.Data.Length > RequestRoom.Shared || claim.Version > MostAttempts)
            Hold();
        while (!_isDeferred && !_over.IsCancellationRequested)
        {
            try
            {
                if (await ZnodeRights.ReadAsync(claim.Client, claim.Path, _over).ConfigureAwait(false)
                    is not { } rights)
                {
                    Hold();
                    break;
                }

                _isDeferred = await claim.RemoveAsync(
                    counter, transaction => AddSuccessor(transaction, rights), _over).ConfigureAwait(false);
                if (!_isDeferred)
                    _ = claim.DisownAsync(); // If a person has written it, and no client has it, the next gets it.
                break;
            }
            catch (RequestRejectedException refused) when (PassingRefusal.Is(refused))
            {
                await PassingRefusal.PassAsync(claim.Client, _over).ConfigureAwait(false);
            }
            catch (RequestRejectedException gone) when (gone.Code == ErrorCode.NoNode)
            {
                _ = claim.DisownAsync();
                break;
            }
            catch (Exception end) when (end is SessionExpiredException or OperationCanceledException
                or ObjectDisposedException)
            {
                break; // The item goes back with its session.
            }
            catch (Exception refused) when (refused is CoordinationException or InvalidOperationException)
            {
                Hold(); // A right is missing, or a person has written what is no number into the queue's znode.
            }
        }

        return _isDeferred;
    }

    /// <summary>
    /// Adds the znode that takes the item's place. Its version counts the attempts, so it is set as often as there were
    /// any.
    /// </summary>
    private void AddSuccessor(ICoordinationTransaction transaction, CreateOptions rights)
    {
        // The name must differ from the old one, by which it is told whether this has happened.
        ItemName later = claim.Name with { DueMs = Math.Max(_dueMs, claim.Name.DueMs + 1) };
        ZPath path = claim.Path.Parent / later.Item;
        transaction.Create(path, default, CreateMode.Persistent, rights);
        int before = PlantedBugs.IsOn(PlantedRecipeBugs.ForgetsAttempts) ? 0 : claim.Version - 1;
        for (int i = 0; i < before; i++)
            transaction.Set(path, ReadOnlyMemory<byte>.Empty);
        transaction.Set(path, claim.Data);
    }

    private void Hold()
    {
        if (_over.IsCancellationRequested)
            return;
        _isDeferred = true;
        _ = HoldAsync();
    }

    private async Task HoldAsync()
    {
        try
        {
            await _clock.DelayAsync(delay, _over).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            return; // The item goes back with its session.
        }

        await claim.ReleaseAsync().ConfigureAwait(false);
    }
}
