using Coordination.Ensemble.Connections;
using Coordination.Ensemble.Internal;
using Coordination.Ensemble.Sessions;
using Coordination.Tree.Quotas;
using Microsoft.Extensions.Logging;

namespace Coordination.Ensemble;

/// <summary>
/// Proposes again and again that silent sessions expire, and runs the <see cref="Reaper"/>. The tree decides when the
/// command is applied. It also logs what the tree warns of, and a failure of the ensemble.
/// </summary>
internal sealed partial class PeriodicCleanup : IAsyncDisposable
{
    private const int MostQuotaLines = 1_000;

    private readonly ServingState _state;
    private readonly ILogger _logger;
    private readonly TimeProvider _time;
    private readonly RecurringWork _ticks;
    private readonly Reaper _reaper;
    private readonly List<ServedSession> _due = []; // These three lists belong to one tick. Most ticks find nothing.
    private readonly List<QuotaWarning> _quotas = [];
    private readonly List<(string What, long Most, long Count)> _refusals = [];
    private readonly Dictionary<(ZPath, QuotaResource, bool), RareLine> _quotaLines = [];
    private bool _hasToldFailure;

    public PeriodicCleanup(ServingState state)
    {
        _state = state;
        _logger = state.Logger;
        _time = state.Options.TimeProvider;
        _ticks = new RecurringWork(
            "expire sessions", _time, TimeSpan.FromMilliseconds(state.Sessions.TickMs), _logger, Tick, isShort: true);
        _reaper = new Reaper(state);
    }

    public async ValueTask DisposeAsync()
    {
        TellFailure();
        await _ticks.DisposeAsync().ConfigureAwait(false);
        await _reaper.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Logs once that the ensemble has failed, if it has.</summary>
    public void TellFailure()
    {
        Exception? failure;
        lock (_state.Gate)
        {
            failure = _hasToldFailure ? null : _state.Failure;
            _hasToldFailure |= failure is not null;
        }

        // A replica begins suspended, and logs itself what has ended it.
        LogLevel level = _state.Options.BeginsSuspended ? LogLevel.Debug : LogLevel.Critical;
        if (failure is not null)
            Log.Failed(_logger, level, failure, _state.Options.Name);
    }

    /// <summary>Expires silent sessions, confirms waiting pings, and logs the warnings of the tree.</summary>
    private void Tick()
    {
        _due.Clear();
        _quotas.Clear();
        _refusals.Clear();
        bool wasPaused;
        long writers;
        long withoutMemory;
        long suspensions;
        EnsembleConnection? woken;
        lock (_state.Gate)
        {
            wasPaused = _state.Sessions.Tick(_time.GetTimestamp(), _due);
            if (_state.IsSuspended)
            {
                _due.RemoveAll(static session => !session.IsReadOnly); // Only readers could be heard.
                wasPaused &= _state.Sessions.Count > 0; // A slow start is not worth a line.
            }

            while (_state.Tree.TryTakeQuotaWarning(out QuotaWarning warning))
                _quotas.Add(warning);
            _state.Refusals.TakeDue(_refusals);
            writers = _state.Refusals.Writers.TakeDue();
            withoutMemory = _state.Refusals.WithoutMemory.TakeDue();
            suspensions = _state.Refusals.Suspensions.TakeDue();
            _state.Pings.Tick();
            woken = _state.TakeWoken();
        }

        _state.Wake(woken);
        TellFailure();
        if (wasPaused)
            Log.Paused(_logger, _state.Options.Name);
        foreach (QuotaWarning warning in _quotas)
            Say(warning);
        foreach ((string what, long most, long count) in _refusals)
            Log.TooMany(_logger, what, most, count);
        if (writers > 0)
            Log.Overloaded(_logger, _state.Options.Name, writers);
        if (withoutMemory > 0)
            Log.FullHeap(_logger, _state.Options.Name, withoutMemory);
        if (suspensions > 0)
            Log.Suspended(_logger, _state.Options.Name, suspensions);
        foreach (ServedSession[] batch in _due.Chunk(CoordinationEnsemble.LargestBatch))
            Expire(batch);
    }

    // A client that keeps writing past a quota causes a warning in every tick. One line now and then is enough.
    private void Say(in QuotaWarning warning)
    {
        (ZPath, QuotaResource, bool) what = (warning.Path, warning.Resource, warning.Refused);
        if (!_quotaLines.TryGetValue(what, out RareLine? line))
        {
            if (_quotaLines.Count == MostQuotaLines)
                _quotaLines.Clear();
            _quotaLines.Add(what, line = new RareLine(_time, RareLine.Usual));
        }

        if (line.IsDue(out _))
            Log.QuotaReached(_logger, warning.Path, warning.Resource, warning.Used, warning.Limit, warning.Refused);
    }

    private void Expire(ServedSession[] silent)
    {
        ServedSession[] unread = [.. silent.Where(static session => session.Connection is { HasUnread: true })];
        EnsembleConnection? woken;
        lock (_state.Gate)
        {
            foreach (ServedSession session in unread)
                _state.Sessions.MarkHeard(session);

            // Some may have been heard from since.
            silent = [.. silent.Where(session => !session.IsHeard && _state.Sessions.TryNominate(session))];
            woken = _state.TakeWoken();
        }

        _state.Wake(woken);
        foreach (ServedSession session in silent.Where(session => !session.IsEnding))
            Log.SessionSilent(_logger, session.Id.Value, session.TimeoutMs);
    }
}
