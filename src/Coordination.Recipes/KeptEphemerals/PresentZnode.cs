using Coordination.Internal;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.KeptEphemerals;

/// <summary>
/// Keeps an ephemeral znode in its place until it is disposed: it creates the znode again after a lost session or a
/// deletion by hand. One loop looks, decides (<see cref="PresenceRule"/>) and acts until all is as wanted.
/// </summary>
internal sealed partial class PresentZnode : IAsyncDisposable
{
    // No znode has this version, so a check of it refuses the transaction.
    private const int NoVersion = int.MinValue;

    /// <summary>
    /// The longest time between two looks. If a person takes away the right to read the znode and then deletes it, no
    /// server tells of the deletion (CVE-2024-23944). A client may keep thousands, so it looks rarely.
    /// </summary>
    private static readonly TimeSpan LongestSilence = TimeSpan.FromMinutes(10);

    private readonly ICoordinationClient _client;
    private readonly Terms _terms;
    private readonly OwnZnode _own;
    private readonly PresenceWishes _wishes;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _stop = new();
    private readonly CancellationTokenSource _replaced = new();
    private Task _loop = Task.CompletedTask;
    private PresenceLease? _lease;
    private Place? _place; // Null unless the last look has found all as wanted.

    private PresentZnode(
        ICoordinationClient client, ZPath path, ReadOnlyMemory<byte> data, Terms terms, ILogger logger)
    {
        _client = client;
        _terms = terms;
        _own = new OwnZnode(client, path, terms);
        _wishes = new PresenceWishes(
            WorkScheduler.For(client.TimeProvider), data, failure => Log.ChangeFailed(logger, failure, path));
        _logger = logger;
    }

    public ZPath Path => _own.Path;

    /// <summary>The lease that stands on the znode; null while the znode is not there.</summary>
    public PresenceLease? Lease => Volatile.Read(ref _lease) is { IsHeld: true } lease ? lease : null;

    /// <summary>Cancelled when a later incarnation has taken the name. Then nothing is done any more.</summary>
    public CancellationToken Replaced => _replaced.Token;

    /// <summary>The newest data that was asked for and not refused.</summary>
    public PresenceWishes.Wish Wanted => _wishes.Newest;

    /// <summary>Answers once the znode is there. The latest to come has the znode.</summary>
    public static ValueTask<PresentZnode> StartAsync(
        ICoordinationClient client, ZPath path, ReadOnlyMemory<byte> data, ILogger logger,
        CancellationToken cancellationToken) =>
        StartAsync(client, path, data, new Terms(), logger, cancellationToken);

    /// <summary>Answers once the znode is there.</summary>
    public static async ValueTask<PresentZnode> StartAsync(
        ICoordinationClient client, ZPath path, ReadOnlyMemory<byte> data, Terms terms, ILogger logger,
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

    /// <summary>
    /// Makes a transaction happen only while this one has the znode. It costs no read, unlike the guard of the
    /// <see cref="Lease"/>: the server compares the znode's version with the last one seen, and the client sends the
    /// transaction only in the znode's session. A later incarnation begins with another version if it replaces the
    /// znode: see <see cref="OwnZnode"/>.
    /// </summary>
    /// <returns>False if this one is not known to have the znode in the present session. Then nothing was added. After
    /// a <see cref="SetAsync"/> it is known.</returns>
    public bool TryGuard(ICoordinationTransaction transaction)
    {
        if (Volatile.Read(ref _place) is not { } place || place.Session != _client.Session.Id)
            return false;
        if (transaction is ILateChecks late)
            late.Check(Path, _ => new ValueTask<LateVersion>(VersionOf(place)));
        else
            transaction.Check(Path, place.Version);
        return true;
    }

    /// <summary>Deletes the znode, and waits for that no longer than its session stands. Idempotent.</summary>
    public async ValueTask DisposeAsync()
    {
        Volatile.Read(ref _lease)?.Stop();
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
                while (await StepAsync().ConfigureAwait(false))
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

    /// <summary>Looks once and does what follows from it; false when it is over.</summary>
    private async ValueTask<bool> StepAsync()
    {
        _stop.Token.ThrowIfCancellationRequested();
        PresenceWishes.Wish wanted = _wishes.Next;
        try
        {
            using var watches = new WatchSet(_client);
            ZNode? found = await watches.ReadAsync(Path, _stop.Token).ConfigureAwait(false);
            ICoordinationSession session = _client.Session;
            bool hasWantedData = found is { } read && read.Data.Span.SequenceEqual(wanted.Data);
            PresenceRule.Step step = PresenceRule.Decide(_own.SightOf(found?.Stat, session.Id, hasWantedData));
            await DoAsync(step, found, wanted, session, watches).ConfigureAwait(false);
            return step != PresenceRule.Step.GiveUp;
        }
        catch (Exception cutShort) when (cutShort is SessionExpiredException or OutcomeUnknownException)
        {
            if (wanted.Data.Length > BrokenConnections.Harmless
                && wanted.Broken.Note(cutShort, Path, wanted.Data.Length) is { } hopeless
                && !TryRefuse(wanted, hopeless))
                throw hopeless;

            // The next look shows what came of it.
            await PassingRefusal.PassFailureAsync(_client, cutShort, _stop.Token).ConfigureAwait(false);
        }
        catch (RequestRejectedException overtaken) when (overtaken.Code is ErrorCode.NodeExists or ErrorCode.BadVersion)
        {
            // Another write came first: look again.
        }
        catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
        {
            // The parent was never created, or the server has removed it after its last child. Or the znode that was to
            // be replaced is gone.
            await _own.EnsureParentAsync(_stop.Token).ConfigureAwait(false);
        }
        catch (RequestRejectedException busy) when (PassingRefusal.IsOfCall(busy))
        {
            await PassingRefusal.PassAsync(_client, _stop.Token).ConfigureAwait(false);
        }
        catch (RequestRejectedException refused) when (!PassingRefusal.IsOfRead(refused, wanted.Data.Length))
        {
            // Only a read is refused for lost connections. A write before it may have happened.
            if (!TryRefuse(wanted, refused.Code == ErrorCode.ConnectionLoss ? LateRefusal.Of(refused) : refused))
                throw;
        }

        return true;
    }

    /// <summary>The znode keeps the data that it has; false if it has none that was accepted.</summary>
    private bool TryRefuse(PresenceWishes.Wish wanted, CoordinationException why)
    {
        if (_own.Created is null || !_wishes.TryRefuse(wanted, why, out bool isDropped))
            return false;
        if (isDropped)
            Log.Unchanged(_logger, Path, LoggedReason.Of(why));
        return true;
    }

    private async ValueTask DoAsync(
        PresenceRule.Step step, ZNode? found, PresenceWishes.Wish wanted, ICoordinationSession session,
        WatchSet watches)
    {
        Stat stat = found?.Stat ?? default;
        Volatile.Write(ref _place, step == PresenceRule.Step.Keep ? new Place(session.Id, stat.Version) : null);
        bool staysOut = step == PresenceRule.Step.Create && PlantedBugs.IsOn(PlantedRecipeBugs.StaysOut)
            && Lease is { } lease && lease.Session == session;
        switch (staysOut ? PresenceRule.Step.Keep : step)
        {
            case PresenceRule.Step.Keep:
                if (Volatile.Read(ref _lease)?.Session != session)
                    Begin(stat, session); // The same znode, in a session that was taken up again.
                wanted.Broken.Reset();
                _wishes.Fulfil(wanted);
                await WaitAsync(wanted, session, watches).ConfigureAwait(false);
                break;
            case PresenceRule.Step.Set:
                await _own.SetAsync(found.GetValueOrDefault(), wanted.Data, _stop.Token).ConfigureAwait(false);
                break;
            case PresenceRule.Step.Adopt:
                Begin(stat, session);
                break;
            case PresenceRule.Step.Yield:
                Log.Yields(_logger, Path, stat.EphemeralOwner.Value);
                Volatile.Read(ref _lease)?.Lose();
                await WaitAsync(wanted, session, watches).ConfigureAwait(false);
                break;
            case PresenceRule.Step.GiveUp:
                GiveUp();
                break;
            default:
                Volatile.Read(ref _lease)?.Lose();
                await CreateAsync(step == PresenceRule.Step.Replace ? stat : null, wanted, session)
                    .ConfigureAwait(false);
                break;
        }
    }

    private async ValueTask CreateAsync(Stat? replaced, PresenceWishes.Wish wanted, ICoordinationSession session)
    {
        Stat created = await _own.CreateAsync(replaced, wanted.Data, session, _stop.Token).ConfigureAwait(false);
        ICoordinationSession present = _client.Session;
        if (created.EphemeralOwner == present.Id)
            Begin(created, present);
    }

    private void Begin(in Stat created, ICoordinationSession session)
    {
        if (!_own.TryClaim(created.Czxid))
            return; // It belongs to another presence of this client: the next look decides.
        Volatile.Write(ref _lease, new PresenceLease(this, _client, session, created.Czxid, _logger));
        if (_stop.IsCancellationRequested)
            _lease?.Stop();
    }

    private async ValueTask WaitAsync(PresenceWishes.Wish wanted, ICoordinationSession session, WatchSet watches)
    {
        using var wake = CancellationTokenSource.CreateLinkedTokenSource(session.OwnLost(), _stop.Token);
        if (!_wishes.TryWake(wanted, wake))
            return;
        try
        {
            // Those that were created together are not looked at together.
            TimeSpan half = LongestSilence / 2;
            watches.FireLastAfter(half + Jitter.Of(_client, attempt: 0, half, half));
            await watches.FiredAsync(wake.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (wake.IsCancellationRequested)
        {
            // There is something to look at, or it is over.
        }
        finally
        {
            _wishes.StopWaking();
        }
    }

    // The session may have ended since the check was added.
    private LateVersion VersionOf(Place place) =>
        new(place.Session == _client.Session.Id ? place.Version : NoVersion, place.Session);

    private void GiveUp()
    {
        Log.Replaced(_logger, Path);
        if (Volatile.Read(ref _lease) is not { } lease)
            return;
        lease.Lose();
        lease.Tell(_replaced);
        _wishes.End(new InvalidOperationException(
            $"'{Path}' was taken over by a later registration of the same name."));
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

    /// <summary>Choices for a znode that is kept.</summary>
    public sealed class Terms
    {
        /// <summary>Whether it waits while another process has the znode, instead of taking its place.</summary>
        public bool Yields { get; init; }

        /// <summary>
        /// Whether it takes a znode that it finds as its own if the present session owns that, and nothing else of this
        /// client claims it. An earlier process had the session then. Otherwise it replaces the znode.
        /// </summary>
        public bool Resumes { get; init; }

        /// <summary>Adds further writes to the transaction of every creation. Default: null, none.</summary>
        public Func<ICoordinationTransaction, CancellationToken, ValueTask>? Accompany { get; init; }

        /// <summary>Adds further writes to the transaction of every change of the data. Default: null, none.</summary>
        public ChangeCompanion? AccompanyChange { get; init; }
    }

    /// <summary>Adds further writes to the transaction of a change.</summary>
    /// <param name="transaction">The transaction.</param>
    /// <param name="seen">The znode as it was read.</param>
    /// <param name="data">Its new data.</param>
    /// <param name="cancellationToken">Stops the waiting.</param>
    public delegate ValueTask ChangeCompanion(
        ICoordinationTransaction transaction,
        ZNode seen,
        ReadOnlyMemory<byte> data,
        CancellationToken cancellationToken);

    /// <summary>The znode as it was seen last.</summary>
    /// <param name="Session">The session that it belongs to.</param>
    /// <param name="Version">The version of its data.</param>
    private sealed record Place(SessionId Session, int Version);
}
