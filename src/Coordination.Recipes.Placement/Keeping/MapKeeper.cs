using Coordination.Internal;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Placement;

/// <summary>Keeps the standing of devices in the map in step with their registrations.</summary>
/// <remarks>
/// <para>Every member may decide, by one transaction that contains the proof. Members act one after the other, so that
/// they do not all write at once, and no member has to be waited for.</para>
/// <para>Devices cannot flap. A device goes out only by a transaction which checks that its record still has the
/// version that it had when the device was first seen gone. Each registration raises that version. So the device has
/// been gone ever since, and for the whole grace by the clock of the member that writes. A device comes in only by a
/// transaction which checks that it is up. So one outage causes at most one change to out and one to in, whatever
/// members are paused, cut off or behind.</para>
/// <para>An elected leader would need the same checks, since its leadership can end between its decision and its write.
/// It would also begin every grace anew when the leader changes.</para>
/// </remarks>
internal sealed partial class MapKeeper
{
    private static readonly TimeSpan LeastWaitInOutage = TimeSpan.FromSeconds(1);

    private readonly ICoordinationClient _client;
    private readonly PlacementPaths _paths;
    private readonly PlacementFollower _follower;
    private readonly PlacementOptions _options;
    private readonly Func<IReadOnlySet<int>> _own;
    private readonly ILogger _logger;
    private readonly ConnectedClock _connected;
    private readonly VerdictClock _clock;
    private readonly BrokenConnections _broken = new();

    // The verdicts that the map written at _mzxid does not take, and the last one logged for each device, so that each
    // is logged once.
    private readonly HashSet<Verdict> _refused = [];
    private readonly Dictionary<int, Verdict> _told = [];
    private readonly Dictionary<int, Verdict> _hidden = []; // Against the devices that were hidden at the last look.
    private Zxid _mzxid;
    private bool _hasWarned;
    private bool _isBarred;
    private bool _hasReadFailed;

    public MapKeeper(
        ICoordinationClient client, PlacementPaths paths, PlacementFollower follower, PlacementOptions options,
        Func<IReadOnlySet<int>> own, ILogger logger)
    {
        _client = client;
        _paths = paths;
        _follower = follower;
        _options = options;
        _own = own;
        _logger = logger;
        _connected = new ConnectedClock(client);
        _clock = new VerdictClock(options, _connected.Read);
    }

    /// <summary>Keeps the map while the follower runs. Returns when it is cancelled or the client ends.</summary>
    public Task RunAsync(CancellationToken stop) => Task.WhenAll(_connected.RunAsync(stop), KeepAsync(stop));

    private async Task KeepAsync(CancellationToken stop)
    {
        try
        {
            while (true)
            {
                PlacementSnapshot? snapshot = _follower.Snapshots.Value;
                TimeSpan? wait = snapshot is null
                    ? null : await ActAsync(snapshot, stop).ConfigureAwait(false);
                await WaitAsync(snapshot, wait, stop).ConfigureAwait(false);
            }
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
            // The member was disposed.
        }
        catch (ObjectDisposedException) when (ClientEnd.IsOfEnsemble(_client))
        {
            // The client's ensemble in this process has ended.
        }
        catch (Exception end)
        {
            Log.KeepingEnded(_logger, LoggedReason.TraceOf(end), _paths.Root.Value, LoggedReason.Of(end));
        }
    }

    /// <summary>
    /// Counts the devices that are up and come before the first one of this process. No more members act before this
    /// one.
    /// </summary>
    internal static int RankOf(PlacementSnapshot snapshot, IReadOnlySet<int> own)
    {
        int first = own.Count == 0 ? int.MaxValue : own.Min();
        return snapshot.Views.Count(view => view.Value.IsUp && view.Key < first);
    }

    /// <summary>Carries out the verdicts that are due.</summary>
    /// <returns>The time to wait for a newer snapshot before the next look; null for ever.</returns>
    private async ValueTask<TimeSpan?> ActAsync(PlacementSnapshot snapshot, CancellationToken stop)
    {
        if (_mzxid != snapshot.Mzxid)
            _refused.Clear(); // The next map may take what the last one did not.
        _mzxid = snapshot.Mzxid;
        IReadOnlySet<int> own = _own();
        List<Verdict> due = _clock.Due(
            Verdict.Wanted(snapshot, _options).Where(verdict => !_refused.Contains(verdict)),
            RankOf(snapshot, own), own, out TimeSpan? next);
        due = WithinLimits(snapshot.Map, due);
        if (due.Count == 0)
            return next;

        if (await TrySpareHiddenAsync(due, stop).ConfigureAwait(false) && CarryOut(snapshot, due) is { } map)
            await TryWriteAsync(snapshot, map, due, stop).ConfigureAwait(false);

        // Usually the next version of the map comes before this time, and nothing is left to do.
        return next < _options.Stagger ? next : _options.Stagger;
    }

    /// <summary>
    /// Removes the verdicts against devices that this process has no right to read. Such a device only seems to be
    /// gone. Its proof could also fail each time, and with it all other verdicts of the transaction.
    /// </summary>
    /// <returns>False if the ensemble has not said which they are.</returns>
    private async ValueTask<bool> TrySpareHiddenAsync(List<Verdict> due, CancellationToken stop)
    {
        try
        {
            Verdict[] absences = [.. due.Where(static verdict => verdict.Kind == VerdictKind.Out)];
            HashSet<int> hidden = await new PlacementReader(_client, _paths)
                .FindHiddenAsync(absences.Select(static verdict => verdict.Device), stop).ConfigureAwait(false);
            foreach (Verdict verdict in absences)
            {
                if (hidden.Contains(verdict.Device))
                {
                    _hidden[verdict.Device] = verdict;
                    Warn(verdict, "This process has no right to read the znodes of the device.");
                }
                else if (!_hidden.Remove(verdict.Device, out Verdict spared) || spared != verdict)
                {
                    continue;
                }

                // No event tells when a hidden device goes. So its grace begins with the look that finds it gone.
                due.Remove(verdict);
                _clock.Restart(verdict);
            }

            _hasReadFailed = false;
            return true;
        }
        catch (CoordinationException failure)
        {
            if (!_hasReadFailed)
                Log.DevicesNotChecked(_logger, _paths.Map.Value, LoggedReason.Of(failure));
            _hasReadFailed = true;
            return false;
        }
    }

    /// <summary>Returns the bytes of the map after the due verdicts; null if none of them is possible.</summary>
    /// <param name="snapshot">The newest snapshot.</param>
    /// <param name="due">The due verdicts. Those that are not carried out are removed.</param>
    private byte[]? CarryOut(PlacementSnapshot snapshot, List<Verdict> due)
    {
        while (due.Count > 0)
        {
            PlacementMap map = Verdict.CarryOut(snapshot, due, (verdict, problem) => Refuse(verdict, problem.Message));
            due.RemoveAll(_refused.Contains);
            if (due.Count == 0)
                break;
            try
            {
                return PlacementMapCodec.Encode(map);
            }
            catch (ArgumentException) when (due.Count > 1)
            {
                // The map would be too large. Half of the verdicts may fit, and the rest is still due at the next look.
                due.RemoveRange(due.Count / 2, due.Count - due.Count / 2);
            }
            catch (ArgumentException tooLarge)
            {
                Refuse(due[0], tooLarge.Message);
                due.Clear();
            }
        }

        return null;
    }

    private List<Verdict> WithinLimits(PlacementMap map, List<Verdict> due)
    {
        int left = Verdict.AbsencesLeft(map, _options);
        List<Verdict> allowed = [];
        int held = 0;
        foreach (Verdict verdict in due)
        {
            if (verdict.Kind == VerdictKind.Out && left-- <= 0)
                held++;
            else if (allowed.Count < PlacementLimits.MaxVerdictsPerWrite)
                allowed.Add(verdict);
        }

        if (held > 0 && !_hasWarned)
            Log.TooManyAbsent(_logger, _paths.Root.Value, held, _options.MostAbsent);
        _hasWarned = held > 0;
        return allowed;
    }

    private async ValueTask TryWriteAsync(
        PlacementSnapshot snapshot, byte[] map, List<Verdict> due, CancellationToken stop)
    {
        ICoordinationTransaction transaction = _client.Transaction();
        foreach (Verdict verdict in due)
            Prove(transaction, verdict);
        transaction.Set(_paths.Map, map, snapshot.Version);
        try
        {
            await transaction.CommitAsync(null, stop).ConfigureAwait(false);
            _isBarred = false;
            _broken.Reset();
            foreach (Verdict verdict in due)
                Log.StandingChanged(_logger, verdict.Device, verdict.Kind);
        }
        catch (TransactionRejectedException outdated) when (
            outdated.Code is ErrorCode.BadVersion or ErrorCode.NoNode or ErrorCode.NodeExists)
        {
            // Another member was first, or the device has changed its state: the next snapshot tells.
            _broken.Reset();
        }
        catch (Exception lost) when (lost is OutcomeUnknownException or SessionExpiredException)
        {
            // The next snapshot shows whether the write has happened. A write that comes late still has its proof with
            // it.
            if (_broken.Note(lost, _paths.Map, map.Length) is { } hopeless)
                TellOnce(hopeless);
        }
        catch (RequestRejectedException refused)
        {
            // The next attempt may succeed: a right is granted, a quota raised, a server less busy.
            TellOnce(refused);
        }
    }

    private void TellOnce(CoordinationException refusal)
    {
        if (!_isBarred)
            Log.WriteRefused(_logger, _paths.Map.Value, LoggedReason.Of(refusal));
        _isBarred = true;
    }

    /// <summary>Adds the proof for a verdict to the transaction that carries it out.</summary>
    private void Prove(ICoordinationTransaction transaction, Verdict verdict)
    {
        if (verdict.Kind == VerdictKind.Out)
        {
            if (PlantedBugs.IsOn(PlantedPlacementBugs.OutWithoutProof))
                return;
            if (verdict.RecordVersion < 0)
                transaction.Create(_paths.DeviceOf(verdict.Device)); // This succeeds only if it has never registered.
            else
                transaction.Check(_paths.DeviceOf(verdict.Device), verdict.RecordVersion);
            return;
        }

        transaction.Check(_paths.UpOf(verdict.Device)).Check(_paths.DeviceOf(verdict.Device), verdict.RecordVersion);
    }

    private void Refuse(Verdict verdict, string problem)
    {
        _refused.Add(verdict);
        Warn(verdict, problem);
    }

    private void Warn(Verdict verdict, string problem)
    {
        if (_told.GetValueOrDefault(verdict.Device) == verdict)
            return;
        _told[verdict.Device] = verdict;
        Log.VerdictRefused(_logger, verdict.Device, verdict.Kind, _paths.Map.Value, problem);
    }

    private async ValueTask WaitAsync(PlacementSnapshot? seen, TimeSpan? atMost, CancellationToken stop)
    {
        // The rest of a grace does not shrink in an outage, so a tiny rest would keep the loop busy.
        if (_client.State != ConnectionState.Connected && atMost < LeastWaitInOutage)
            atMost = LeastWaitInOutage;
        using var patience = new CancellationTokenSource(
            atMost ?? Timeout.InfiniteTimeSpan, _client.TimeProvider);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, patience.Token);
        try
        {
            await _follower.Snapshots.NextAsync(seen, either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            // The time is over.
        }
    }
}
