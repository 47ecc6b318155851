using Coordination.Internal;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Election;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Snapshots;
using Coordination.Recipes.VirtualIp.Links;
using Coordination.Recipes.VirtualIp.Tracking;
using Coordination.Recipes.WaitingLine;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Ownership;

/// <summary>
/// The addresses follow an election in the tree: the leader owns them. A leader without a quorum gives them up before
/// anybody else can lead, so there are never two owners.
/// </summary>
/// <remarks>
/// <b>Suspended</b>: the owner keeps the addresses while the leadership is proven. <b>Lost</b>: it has given them up,
/// and stands again in the next session. During a <b>pause</b> of the process the kernel removes them in time.
/// </remarks>
internal sealed partial class TreeArbiter : IArbiter
{
    private static readonly ArbiterNews StandingBy = new(VirtualIpState.Backup, "another process can own the address");

    private readonly ICoordinationClient _client;
    private readonly ZPath _path;
    private readonly TreeOptions _options;
    private readonly IAddressLink _link;
    private readonly ElectionLog _logs;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _end = new();
    private readonly NewestValue<Wish> _wish;
    private readonly TermFailures _failures = new();
    private readonly Lock _sync = new();
    private Action<ArbiterNews> _tell = static _ => { };
    private Task _running = Task.CompletedTask;
    private Task _addressesGone = Task.CompletedTask;
    private Fitness _fitness;
    private TreeTerm? _term;
    private bool _isCandidacyRefused;

    public TreeArbiter(
        ICoordinationClient client, ZPath path, TreeOptions options, IAddressLink link, ILoggerFactory? logs,
        ILogger logger)
    {
        _client = client;
        _path = path;
        _options = options;
        _link = link;
        _logs = new ElectionLog(client, logs);
        _logger = logger;
        _wish = new NewestValue<Wish>(client.TimeProvider);
    }

    public string Name => "tree";

    public string? Obstacle => !_client.Session.IsValid ? "the client has no session"
        : _client.State == ConnectionState.ConnectedReadOnly ? "the client can only read" : null;

    /// <summary>The fault that the last terms have shown; null if there is none.</summary>
    private ArbiterNews? TermFault => _failures.Fault is { } fault ? new(VirtualIpState.Fault, fault) : null;

    public void Start(Fitness fitness, Action<ArbiterNews> tell)
    {
        _tell = tell;
        _link.IsUpChanged += LookAgain;
        SetFitness(fitness);
        _running = RunAsync();
    }

    public void SetFitness(Fitness fitness)
    {
        lock (_sync)
            _fitness = fitness;
        LookAgain();
    }

    // The next renewal of the lifetime adds the new ones.
    public void SetAddresses(IReadOnlyList<VirtualAddress> addresses) => _link.SetAddresses(addresses);

    // Waits until the addresses are gone, and only shortly for the hand-over. That goes on while the session stands.
    public async ValueTask DisposeAsync()
    {
        _link.IsUpChanged -= LookAgain;
        _end.Cancel();
        await Volatile.Read(ref _addressesGone).ConfigureAwait(false);
        await Farewell.WaitAsync(_running, _client.TimeProvider, CancellationToken.None).ConfigureAwait(false);
        _link.Dispose();
    }

    private void LookAgain()
    {
        lock (_sync)
            _wish.Set(new Wish(_link.IsUp ? _fitness : new Fitness(0, "the interface is down")));
        Volatile.Read(ref _term)?.Compare(_wish.Value?.Priority ?? 0);
    }

    private async Task RunAsync()
    {
        try
        {
            await FollowWishesAsync(_end.Token).ConfigureAwait(false);
        }
        catch (Exception over) when (
            over is OperationCanceledException or ObjectDisposedException && _end.IsCancellationRequested)
        {
            // The virtual IP has ended.
        }
        catch (Exception failure)
        {
            // Most often the client was disposed. Another process can own the addresses.
            Log.CandidacyEnded(_logger, LoggedReason.TraceOf(failure), _path, LoggedReason.Of(failure));
            _tell(new ArbiterNews(VirtualIpState.Fault, failure.Message) { IsFinal = true });
        }
    }

    private async Task FollowWishesAsync(CancellationToken end)
    {
        Wish? seen = null;
        while (await _wish.NextAsync(seen, end).ConfigureAwait(false) is { } wish)
        {
            seen = wish;
            if (wish.Fitness.Fault is { } fault)
            {
                _tell(new ArbiterNews(VirtualIpState.Fault, fault));
                continue;
            }

            _failures.Clear();
            _tell(StandingBy);
            await StandAsync(wish, end).ConfigureAwait(false);
            seen = null;
        }
    }

    /// <summary>Stands in the election until the wish is out of date.</summary>
    private async ValueTask StandAsync(Wish wish, CancellationToken end)
    {
        var options = new ElectionOptions
        {
            Id = _options.Id,
            Priority = wish.Priority,
            LoggerFactory = _logs,
            OnRefused = OnRefused,
            OnStandby = OnAdmitted,
        };
        LeaderElection election = _client.Election(_path, options);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(end);
        Task outdated = WaitForOtherWishAsync(wish, over.Token);
        Task campaign = election.RunAsLeaderAsync(ServeAsync, over.Token);
        await Task.WhenAny(outdated, campaign).ConfigureAwait(false);
        over.Cancel();
        await outdated.ConfigureAwait(false);
        try
        {
            await campaign.ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!end.IsCancellationRequested)
        {
            // It stands again with the new priority, or not at all.
        }

        async Task ServeAsync(Leadership term, CancellationToken ends)
        {
            // A disposal either sees this term, or the term sees its cancelled token and takes no address.
            var gone = new Completion<bool>(WorkScheduler.For(_client.TimeProvider));
            _ = Interlocked.Exchange(ref _addressesGone, gone.Task.AsTask());
            try
            {
                await OwnAsync(election, term, gone, ends).ConfigureAwait(false);
            }
            finally
            {
                gone.TrySetResult(true);

                // The election reads this for each candidacy. With its own priority, a host that cannot take the
                // addresses would preempt a healthy owner again and again.
                options.Priority = _failures.Fault is null ? wish.Priority : 0;
            }
        }
    }

    private void OnRefused(Exception failure)
    {
        if (failure is not RequestRejectedException refused || PassingRefusal.Is(refused))
            return;
        _isCandidacyRefused = true;
        _tell(new ArbiterNews(VirtualIpState.Fault, $"the ensemble refuses its candidacy with {refused.Code}"));
    }

    // The fault of a term stays: only another term shows whether that is over.
    private void OnAdmitted()
    {
        if (_isCandidacyRefused)
            _tell(TermFault ?? StandingBy);
        _isCandidacyRefused = false;
    }

    private async Task WaitForOtherWishAsync(Wish entered, CancellationToken over)
    {
        try
        {
            await foreach (Wish wish in _wish.WatchAsync(cancellationToken: over).ConfigureAwait(false))
            {
                if (wish.EndsCandidacy(entered.Priority, isOwner: Volatile.Read(ref _term) is not null))
                    return;
            }
        }
        catch (OperationCanceledException)
        {
            // The candidacy has ended before.
        }
    }

    /// <summary>Owns the addresses for one term, and completes <paramref name="gone"/> before the hand-over.</summary>
    private async Task OwnAsync(
        LeaderElection election, Leadership leadership, Completion<bool> gone, CancellationToken ends)
    {
        ends.ThrowIfCancellationRequested(); // Another host can lead without this one taking the addresses first.
        OnAdmitted();
        var term = new TreeTerm(_client, election, _options.Preempts);
        using var addresses = new ProvenAddresses(_link, leadership, _client.TimeProvider, term.Fail);
        if (!addresses.TryTake())
        {
            await addresses.WaitUntilGoneAsync().ConfigureAwait(false);
            if (!addresses.HasFailed)
                return; // The leadership was lost before it began.
            Note(addresses, owned: TimeSpan.Zero);
            _tell(TermFault ?? StandingBy);
            throw new InvalidOperationException(DescribeFailure(addresses));
        }

        long began = _client.TimeProvider.GetTimestamp();
        Volatile.Write(ref _term, term);
        try
        {
            _tell(new ArbiterNews(VirtualIpState.Active, "elected") { Proof = leadership });
            LookAgain(); // The priority may have changed since the candidacy.
            await term.WaitAsync(ends).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (leadership.IsHeld)
        {
            // This process gives the addresses up by itself, and hands the leadership over.
        }
        finally
        {
            if (!PlantedBugs.IsOn(PlantedVirtualIpBugs.HandsOverFirst))
                addresses.Dispose(); // Before anybody else can lead.
            Volatile.Write(ref _term, null);
            Note(addresses, _client.TimeProvider.GetElapsedTime(began));
            _tell(TermFault ?? Describe(term, leadership, addresses));
            LookAgain(); // A changed priority counts in the next candidacy.
        }

        await addresses.WaitUntilGoneAsync().ConfigureAwait(false);
        gone.TrySetResult(true);
        await leadership.HandOverAsync(CancellationToken.None).ConfigureAwait(false);
        if (addresses.HasFailed)
            throw new InvalidOperationException(DescribeFailure(addresses));
    }

    /// <summary>Notes how a term has ended.</summary>
    private void Note(ProvenAddresses addresses, TimeSpan owned)
    {
        if (addresses.IsRefused)
            _failures.NoteRefusal();
        else if (addresses.IsTooShort)
            _failures.NoteShortProof(owned);
        else
            _failures.Clear();
    }

    /// <summary>The state after a term.</summary>
    private ArbiterNews Describe(TreeTerm term, Leadership leadership, ProvenAddresses addresses)
    {
        if (_wish.Value?.Fitness.Fault is { } fault)
            return new ArbiterNews(VirtualIpState.Fault, fault);
        if (addresses.IsTooShort)
            return new ArbiterNews(VirtualIpState.Backup, TermFailures.ShortProof);
        string reason = leadership.IsHeld ? "this process has given the address up" : "the leadership was lost";
        return new ArbiterNews(VirtualIpState.Backup, term.Reason ?? reason);
    }

    private string DescribeFailure(ProvenAddresses addresses) => addresses.IsRefused
        ? "The interface refuses the address. The log has the reason."
        : $"The session timeout of {_client.Session.Timeout.TotalMilliseconds:0} ms is too short for a virtual IP, or "
            + "the ensemble answers too late. If this process froze, the kernel could not remove the address in time.";
}
