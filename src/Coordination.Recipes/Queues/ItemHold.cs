using Coordination.Internal;
using Coordination.Recipes.Leases;
using Coordination.Recipes.WaitingLine;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Queues;

/// <summary>
/// The hold on an item, until the item is completed, given back or lost. It does not refer to the
/// <see cref="QueueItem"/>, so that a forgotten one is noticed.
/// </summary>
internal sealed class ItemHold : IYoungLease, IForgettable
{
    private readonly ICoordinationClient _client;
    private readonly ItemClaim _claim;
    private readonly LossSignal _loss;
    private readonly YoungLeases _youngLeases;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _end = new();
    private volatile bool _isEnding;
    private volatile bool _isOver;
    private volatile bool _isLost;

    public ItemHold(ICoordinationClient client, ItemClaim claim, ILogger logger)
    {
        _client = client;
        _claim = claim;
        _logger = logger;
        _loss = new LossSignal(client, claim.Place.Session, logger);
        _youngLeases = YoungLeases.Of(client);
        _youngLeases.Add(this);
    }

    public long ValidUntil => _isOver || _isLost ? Timestamps.LongAgo : _claim.Place.Session.ValidUntil;

    public bool IsHeld => !_isOver && !_isLost && _claim.Place.Session.IsValid;

    /// <summary>Whether the holder has completed the item, or has given it back.</summary>
    public bool IsOver => _isOver;

    public CancellationToken Lost
    {
        get
        {
            _youngLeases.Hasten(this);
            return _loss.Token;
        }
    }

    int IYoungLease.Place { get; set; }

    /// <summary>The holder is about to delete the item's znodes: from then on their deletion is no loss.</summary>
    public void BeginEnding()
    {
        _isEnding = true;
        _youngLeases.Remove(this);
    }

    /// <summary>The holder has completed the item, or gives it back; false if the hold was over before.</summary>
    public bool End()
    {
        if (_isOver)
            return false;
        _isOver = _isEnding = true;
        _youngLeases.Remove(this);
        _loss.Stop();
        return true;
    }

    /// <summary>
    /// The item's znodes are deleted: nothing need follow them any more. The deletions have fired the watches, so none
    /// is left to remove.
    /// </summary>
    public void StopFollowing() => _end.Cancel();

    void IYoungLease.Follow() => _ = FollowAsync();

    void IForgettable.OnForgotten()
    {
        if (IsHeld)
            LeaseGuard.TellHeld(_logger, _claim.Path);
    }

    // A person may delete or write the item's znodes while the session stands. Nobody waits for the two reads that this
    // costs, and an item that is done soon is spared them: see YoungLeases.
    private async Task FollowAsync()
    {
        CancellationToken lost = _claim.Place.Session.OwnLost();
        while (!_isEnding && !lost.IsCancellationRequested)
        {
            using var watches = new WatchSet(_client);
            try
            {
                if (!await AreUnchangedAsync(watches).ConfigureAwait(false))
                    break;
                await watches.FiredAsync(_end.Token).ConfigureAwait(false);
            }
            catch (CoordinationException refused) when (refused is not SessionExpiredException)
            {
                // A person who hides the znodes may delete them afterwards.
                await PassingRefusal.PassAsync(_client, refused, _end.Token).ConfigureAwait(false);
            }
            catch (Exception end) when (end is SessionExpiredException or OperationCanceledException
                or ObjectDisposedException)
            {
                return; // The session's own loss tells the holder.
            }
        }

        if (_isEnding || lost.IsCancellationRequested)
            return;
        _isLost = true;
        _loss.Declare();
    }

    private async ValueTask<bool> AreUnchangedAsync(WatchSet watches)
    {
        // One after the other: the set of watches is not safe for two at a time.
        if (!await watches.ArmAsync(_claim.Held, _end.Token).ConfigureAwait(false))
            return false;
        Stat? item = await watches.SeeAsync(_claim.Path, _end.Token).ConfigureAwait(false);
        return item?.Version == _claim.Version;
    }
}
