using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Running.Deciding;
using Coordination.Recipes.Containers.Running.Documents;

namespace Coordination.Recipes.Containers.Running.Keeping;

/// <summary>
/// The containers of one host: what is asked, what the engine has shown, and whose loop runs. It waits for nothing.
/// </summary>
/// <param name="runner">The name of the runner in the labels of its containers.</param>
internal sealed class RunTable(string runner)
{
    private readonly Lock _sync = new();
    private readonly Dictionary<string, HostedRun> _runs = [];
    private readonly Dictionary<string, ContainerReport> _told = [];
    private bool _isOpen;
    private bool _isHostKnown;

    /// <summary>
    /// Whether the engine has listed its containers. No look comes before that, as a container may have another name
    /// by now.
    /// </summary>
    public bool IsOpen
    {
        get
        {
            lock (_sync)
                return _isOpen;
        }
    }

    public int CountOf(Func<HostedRun, bool> isMeant)
    {
        lock (_sync)
            return _runs.Values.Count(isMeant);
    }

    /// <summary>Takes a report of an earlier runner. Call it before the first requests come.</summary>
    public void Remember(string name, ContainerReport report)
    {
        lock (_sync)
            _told[name] = report;
    }

    /// <summary>
    /// Takes all requests of the host, as they are at one moment. Returns those that have changed, each with what is to
    /// be cancelled.
    /// </summary>
    /// <param name="requests">The requests.</param>
    /// <param name="isHostKnown">See <see cref="RunSight.IsHostKnown"/>.</param>
    /// <param name="hidden">The names of further requests, which the runner has no right to read.</param>
    public List<(HostedRun Run, CancellationTokenSource Before)> Take(
        IEnumerable<ZNode> requests, bool isHostKnown, IEnumerable<string>? hidden = null)
    {
        var changed = new List<(HostedRun Run, CancellationTokenSource Before)>();
        lock (_sync)
        {
            _isHostKnown = isHostKnown;
            Dictionary<string, HostedRun> missing =
                _runs.Where(static one => one.Value.Wish is not null || one.Value.IsHidden).ToDictionary();
            foreach (ZNode request in requests)
            {
                string name = request.Path.Name.ToString();
                missing.Remove(name);
                HostedRun run = Find(name);
                run.IsHidden = false;
                if (run.Wish?.Revision != request.Stat.Mzxid)
                    changed.Add((run, run.Ask(RunCodec.ReadRequest(request))));
            }

            foreach (string name in hidden ?? [])
            {
                missing.Remove(name);
                HostedRun run = Find(name);
                run.IsHidden = run.Wish is null;
                if (run.IsHidden)
                    run.State ??= ContainerRunState.Unknown; // It stays in the table until its report is removed.
            }

            foreach (HostedRun run in missing.Values)
            {
                run.IsHidden = false;
                changed.Add((run, run.Ask(next: null)));
            }
        }

        return changed;
    }

    /// <summary>See <see cref="HostedRun.IsHidden"/>.</summary>
    public bool IsHidden(HostedRun run)
    {
        lock (_sync)
            return run.IsHidden;
    }

    /// <summary>
    /// Takes the containers of this runner, as the engine lists them. Returns all to look at, and the names of reports
    /// that are about nothing.
    /// </summary>
    public (HostedRun[] Runs, string[] Left) Take(IReadOnlyList<ContainerSummary> listed)
    {
        lock (_sync)
        {
            foreach (ContainerSummary container in listed)
            {
                if (RunTag.Of(container.Labels, runner) is { } tag)
                    Find(tag.Name).Find(container, tag);
            }

            string[] left = _isOpen ? [] : [.. _told.Keys.Where(name => !_runs.ContainsKey(name))];
            foreach (string name in left)
                _told.Remove(name);
            _isOpen = true;
            return ([.. _runs.Values], left);
        }
    }

    /// <summary>Returns the containers that wait for the first list.</summary>
    public HostedRun[] Unlisted()
    {
        lock (_sync)
            return _isOpen ? [] : [.. _runs.Values];
    }

    /// <summary>Returns what a container belongs to; null if it is not known, or not one of this runner.</summary>
    public HostedRun? OfContainer(string id)
    {
        lock (_sync)
            return _runs.Values.FirstOrDefault(run => run.ContainerId == id);
    }

    /// <summary>Notes whether the claim of a request stands. Returns false if that is no news.</summary>
    /// <param name="run">The container.</param>
    /// <param name="isThere">Whether the znode of the claim exists.</param>
    /// <param name="asked">The token of <see cref="HostedRun.Changed"/> that belongs to the request.</param>
    public bool TryTakeClaim(HostedRun run, bool isThere, CancellationToken asked)
    {
        lock (_sync)
        {
            if (run.Changed.Token != asked)
                return false;
            run.ClaimProblem = null;
            if (run.IsClaimed == isThere)
                return false;
            run.IsClaimed = isThere;
            run.Past = run.Past with { RetryAt = TimeSpan.Zero }; // What failed before does not delay the end.
            return true;
        }
    }

    /// <summary>Cancels the pull for a container, if one is under way.</summary>
    public void CancelPull(HostedRun run)
    {
        CancellationTokenSource before;
        lock (_sync)
            before = run.RenewPull();
        before.Cancel();
    }

    /// <summary>
    /// Notes why nobody can tell whether the claim of a request stands. Returns false if that is no news.
    /// </summary>
    /// <param name="run">The container.</param>
    /// <param name="problem">The reason.</param>
    /// <param name="asked">The token of <see cref="HostedRun.Changed"/> that belongs to the request.</param>
    public bool TryTakeClaimProblem(HostedRun run, string problem, CancellationToken asked)
    {
        lock (_sync)
        {
            if (run.Changed.Token != asked || run.ClaimProblem == problem)
                return false;
            run.ClaimProblem = problem;
            return true;
        }
    }

    /// <summary>The report of a container is in the tree. Returns the container if that is news, else null.</summary>
    /// <param name="name">The name of the container.</param>
    /// <param name="isReported">
    /// Returns whether the report is in the tree. The news may have been about an earlier container with this name.
    /// </param>
    public HostedRun? TakeReported(string name, Func<string, bool> isReported)
    {
        lock (_sync)
        {
            if (!_runs.TryGetValue(name, out HostedRun? run) || run.Report != ReportSight.None || !isReported(name))
                return null;
            run.Report = ReportSight.Written;
            return run;
        }
    }

    /// <summary>The request of a container stood when its report was in the tree.</summary>
    public void Confirm(HostedRun run)
    {
        lock (_sync)
            run.Report = ReportSight.Confirmed;
    }

    /// <summary>What a client that takes the request of a container back finds in the tree.</summary>
    public ReportSight ReportOf(HostedRun run)
    {
        lock (_sync)
            return run.Report;
    }

    /// <summary>Whether a loop is to begin. If one runs, it looks once more.</summary>
    public bool TryBegin(HostedRun run)
    {
        lock (_sync)
        {
            if (run.IsOver)
                return false;
            run.IsRung = run.IsBusy;
            if (run.IsBusy)
                return false;
            run.IsBusy = true;
            return true;
        }
    }

    /// <summary>Whether there is a reason for another look. If not, the loop has ended.</summary>
    public bool TryGoOn(HostedRun run, bool hasActed)
    {
        lock (_sync)
        {
            run.IsBusy = hasActed || run.IsRung;
            run.IsRung = false;
            run.IsOver = run is { IsBusy: false, Wish: null, State: null };
            if (run.IsOver)
                _runs.Remove(run.Name);
            return run.IsBusy;
        }
    }

    /// <summary>The id of a container; null if it has to be found by its name.</summary>
    public string? ContainerIdOf(HostedRun run)
    {
        lock (_sync)
            return run.ContainerId;
    }

    /// <summary>Returns all that the next step depends on, and the <see cref="HostedRun.PullToken"/>.</summary>
    public (RunSight Sight, CancellationToken Pull) See(HostedRun run, ContainerDetails? container, TimeSpan now)
    {
        RunTag? tag = container is null ? null : RunTag.Of(container.Labels, runner);
        lock (_sync)
        {
            run.See(container, tag);
            HostedRun[] group = OthersOf(run);
            var sight = new RunSight
            {
                Wish = run.Wish,
                IsHostKnown = _isHostKnown,
                IsClaimed = run.IsClaimed,
                ClaimProblem = run.ClaimProblem,
                Container = container,
                Tag = tag,
                WaitsFor = group.Where(one => one.Order < run.Order && !one.IsLeavingFor(run) && !one.HasBegun)
                    .MinBy(static one => one.Order)?.Name,
                MayStop = !Array.Exists(
                    group, one => one.Order > run.Order && one.IsLeavingFor(run) && one.MayStillRun),
                Past = run.Past,
                Now = now,
            };
            return (sight, run.PullToken);
        }
    }

    /// <summary>Notes that a look has failed. Returns <see cref="HostedRun.MissCount"/>.</summary>
    public int CountMiss(HostedRun run)
    {
        lock (_sync)
            return ++run.MissCount;
    }

    /// <summary>See <see cref="HostedRun.IsUncreated"/>.</summary>
    public bool IsUncreated(HostedRun run)
    {
        lock (_sync)
            return run.IsUncreated;
    }

    /// <summary>Whether the request was taken back before any attempt to create its container.</summary>
    public bool IsWithdrawn(HostedRun run)
    {
        lock (_sync)
            return run is { Wish: null, IsUncreated: true };
    }

    /// <summary>
    /// Notes that a container is reported without a look. So it stays in the table, and its report is not left behind.
    /// Returns what is known of it; null if it has neither a request nor a state.
    /// </summary>
    public RunSight? NoteUnseen(HostedRun run)
    {
        lock (_sync)
        {
            if (run is { Wish: null, State: null })
                return null;
            run.State ??= ContainerRunState.Unknown;
            return new RunSight { Wish = run.Wish, Past = run.Past };
        }
    }

    /// <summary>Notes what is reported. Returns the others of the group if that may matter to them.</summary>
    public HostedRun[] Note(HostedRun run, ContainerRunState? state)
    {
        lock (_sync)
        {
            if (state is null)
            {
                run.Report = ReportSight.None;
                _told.Remove(run.Name);
            }

            if (run.State == state)
                return [];
            run.State = state;
            return OthersOf(run);
        }
    }

    /// <summary>
    /// Notes what is to be remembered of a step. If something else is asked by now, that is only the limits, which
    /// the container has all the same, an interruption, and a start of the same work.
    /// </summary>
    public void Note(HostedRun run, RunSight before, RunPast past)
    {
        lock (_sync)
        {
            bool wasStarted = run.Past.WasStarted || (past.WasStarted && run.Wish?.Work == before.Wish?.Work);
            run.Past = ReferenceEquals(run.Past, before.Past)
                ? past
                : run.Past with { Limits = past.Limits, InterruptedId = past.InterruptedId, WasStarted = wasStarted };
        }
    }

    /// <summary>Notes when a container is to be looked at in any case. Returns false if it will be before.</summary>
    public bool TrySetAlarm(HostedRun run, TimeSpan at)
    {
        lock (_sync)
        {
            if (run.AlarmAt <= at)
                return false;
            run.AlarmAt = at;
            return true;
        }
    }

    /// <summary>The time of an alarm has come.</summary>
    public void EndAlarm(HostedRun run, TimeSpan at)
    {
        lock (_sync)
        {
            if (run.AlarmAt == at)
                run.AlarmAt = null;
        }
    }

    private HostedRun Find(string name)
    {
        if (_runs.TryGetValue(name, out HostedRun? run))
            return run;
        ContainerReport? told = _told.GetValueOrDefault(name);
        run = new HostedRun(name, told) { Report = told is null ? ReportSight.None : ReportSight.Confirmed };
        _runs.Add(name, run);
        return run;
    }

    private HostedRun[] OthersOf(HostedRun run) => string.IsNullOrWhiteSpace(run.Group)
        ? [] : [.. _runs.Values.Where(one => one != run && !one.IsHidden && one.Group == run.Group)];
}
