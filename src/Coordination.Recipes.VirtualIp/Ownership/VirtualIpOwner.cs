using System.Runtime.CompilerServices;
using Coordination.Recipes.Snapshots;
using Coordination.Recipes.VirtualIp.Links;
using Coordination.Recipes.VirtualIp.Running;
using Coordination.Recipes.VirtualIp.Tracking;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Recipes.VirtualIp.Ownership;

/// <summary>
/// This process's part in keeping a virtual IP alive. One of all processes that take part owns the address, and the
/// others are ready to take it over.
/// </summary>
/// <remarks>
/// <para><see cref="Start"/> begins, and a disposal ends it: an owner gives the address up, so that another process
/// takes it over at once.</para>
/// <para>With an election in the tree there are never two owners. With VRRP there are two while the processes cannot
/// hear each other.</para>
/// </remarks>
public sealed partial class VirtualIpOwner : IAsyncDisposable
{
    private readonly IArbiter _arbiter;
    private readonly TimeProvider _clock;
    private readonly ILogger _logger;
    private readonly Tracker _tracker;
    private readonly Notifier _notifier;
    private readonly NewestValue<VirtualIpStatus> _status;
    private readonly bool _usesTree;
    private readonly Lock _turn = new(); // Taken before the arbiter's exclusion, in which it calls back.
    private readonly Lock _sync = new(); // Taken inside that exclusion too.
    private VirtualIpIdentity _identity;
    private ArbiterNews _news = new(VirtualIpState.Initialize, "started");
    private DateTimeOffset _since;
    private AddressLease? _lease;
    private Fitness _fitness;
    private int _priority;
    private bool _hasBegun;
    private bool _isPaused;
    private bool _isReleasing;
    private long _takeovers;
    private long _losses;
    private int _isDisposed;

    internal VirtualIpOwner(
        VirtualIpIdentity identity, IArbiter arbiter, VirtualIpOptions options, TimeProvider clock, ILogger logger)
    {
        _identity = identity;
        _arbiter = arbiter;
        _clock = clock;
        _logger = logger;
        _priority = options.Priority;
        _usesTree = options.Vrrp is null;
        _since = clock.GetUtcNow();
        _tracker = new Tracker([.. options.Checks], clock, LookAgain);
        _notifier = new Notifier([.. options.Callbacks], clock, logger);
        _status = new NewestValue<VirtualIpStatus>(clock);
        _fitness = Judge();
        _status.Set(Describe());
    }

    /// <summary>The newest status.</summary>
    public VirtualIpStatus Status => _status.Value!; // Not null: the constructor has set the first.

    /// <summary>
    /// The ownership; null while this process does not own the address. It is a lease: a cancelled
    /// <see cref="ILease.Lost"/> tells that the address is gone.
    /// </summary>
    /// <remarks>
    /// <para>Dispose the lease to hand the address over to another process. This one then stands by, and can own the
    /// address again. To keep it off this host, call <see cref="PauseAsync"/>.</para>
    /// <para>With VRRP the <see cref="ILease.FencingToken"/> is 0, and the lease proves only that this process has the
    /// address on its interface.</para>
    /// </remarks>
    public ILease? Ownership => Volatile.Read(ref _lease) is { IsHeld: true } lease ? lease : null;

    /// <summary>
    /// The priority before the checks change it, from 1 to 255. The process with the highest one is preferred. It can
    /// be set at any time.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    public int Priority
    {
        get => Volatile.Read(ref _priority);
        set
        {
            VirtualIpOptions.CheckPriority(value);
            Volatile.Write(ref _priority, value);
            LookAgain();
        }
    }

    /// <summary>
    /// Replaces all addresses at run time. An owner keeps those that stay, and takes the new ones within a second. Set
    /// the same addresses in all processes that take part.
    /// </summary>
    /// <param name="addresses">The addresses with their prefixes, at least one.</param>
    /// <exception cref="ArgumentException">
    /// There is no address, or one that cannot move between hosts. With VRRP there must be addresses of the same
    /// families as before.
    /// </exception>
    /// <exception cref="InvalidOperationException">This host needs one of them for itself.</exception>
    /// <exception cref="IOException">The kernel does not tell which addresses the interface has.</exception>
    public void SetAddresses(IEnumerable<string> addresses)
    {
        ArgumentNullException.ThrowIfNull(addresses);
        VirtualAddress[] all = [.. addresses.Select(VirtualAddress.Parse)];
        if (all.Length == 0)
            throw new ArgumentException("A virtual IP has at least one address.", nameof(addresses));
        lock (_turn)
        {
            _arbiter.SetAddresses(all);
            lock (_sync)
            {
                _identity = _identity with { Addresses = [.. all.Select(static one => $"{one}")] };
                _status.Set(Describe());
            }
        }
    }

    /// <summary>How often this process has taken the address over.</summary>
    internal long Takeovers => Interlocked.Read(ref _takeovers);

    /// <summary>How often it has stopped owning the address.</summary>
    internal long Losses => Interlocked.Read(ref _losses);

    internal bool IsActive => Status.State == VirtualIpState.Active;

    internal VrrpCounters? Counters => _arbiter.Counters;

    /// <inheritdoc cref="IArbiter.Obstacle" />
    internal string? Obstacle => _arbiter.Obstacle;

    /// <summary>
    /// Starts to take part, outside of a host. In a host use <c>services.AddVirtualIp</c>. The process needs the
    /// capabilities <c>CAP_NET_ADMIN</c> and <c>CAP_NET_RAW</c>.
    /// </summary>
    /// <param name="address">The address with its prefix, such as <c>10.0.0.100/24</c>.</param>
    /// <param name="configure">Chooses the part that decides who owns the address, and sets options.</param>
    /// <param name="client">The client for an election in the tree. Default: null, for VRRP.</param>
    /// <exception cref="OptionsValidationException">An option is wrong.</exception>
    /// <exception cref="UnauthorizedAccessException">The process lacks a capability. The message names it.</exception>
    /// <exception cref="InvalidOperationException">There is no such interface, or no client.</exception>
    /// <exception cref="IOException">The kernel refuses something for another reason.</exception>
    public static VirtualIpOwner Start(
        string address, Action<VirtualIpOptions> configure, ICoordinationClient? client = null)
    {
        ArgumentNullException.ThrowIfNull(address);
        ArgumentNullException.ThrowIfNull(configure);
        var options = new VirtualIpOptions();
        configure(options);
        VirtualIpOptionsValidator.Check(address, options);
        return new OwnerFactory(address, options, client).Make().Begin();
    }

    /// <summary>Yields the newest status, then every change. A slow reader skips to the newest.</summary>
    /// <param name="cancellationToken">Ends the stream.</param>
    public async IAsyncEnumerable<VirtualIpStatus> WatchAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await foreach (VirtualIpStatus status in _status.WatchAsync(cancellationToken: cancellationToken)
            .ConfigureAwait(false))
            yield return status;
    }

    /// <summary>
    /// Waits until this process owns the address. A paused process does not own it before <see cref="Resume"/>.
    /// </summary>
    /// <remarks>
    /// A host takes part only after its services have started. So do not wait in the <c>StartAsync</c> of a service.
    /// </remarks>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="ObjectDisposedException">
    /// This object was disposed, another one of its group, or the client of its election. The last is noticed only
    /// while this process is a candidate: not during a pause or a fault.
    /// </exception>
    public async ValueTask<ILease> WaitForOwnershipAsync(CancellationToken cancellationToken = default)
    {
        VirtualIpStatus? seen = null;
        while ((seen = await _status.NextAsync(seen, cancellationToken).ConfigureAwait(false)) is not null)
        {
            if (Ownership is { } lease)
                return lease;
            if (Volatile.Read(ref _news) is { IsFinal: true } last)
                throw new ObjectDisposedException(nameof(VirtualIpOwner), $"It takes no part any more: {last.Reason}");
        }

        throw new ObjectDisposedException(nameof(VirtualIpOwner));
    }

    /// <summary>
    /// Gives the address up for maintenance, and takes no part until <see cref="Resume"/>. It returns when the address
    /// is off the interface: with VRRP when another process has taken it over, or after 0.7 s.
    /// </summary>
    /// <remarks>While a host starts its services, the call returns at once, and the process begins paused.</remarks>
    /// <param name="cancellationToken">Ends the waiting. The process pauses in any case.</param>
    public async ValueTask PauseAsync(CancellationToken cancellationToken = default)
    {
        SetPaused(true);
        if (!Volatile.Read(ref _hasBegun))
            return;
        VirtualIpStatus? seen = null;
        while ((seen = await _status.NextAsync(seen, cancellationToken).ConfigureAwait(false)) is not null)
        {
            if (seen.State is VirtualIpState.Fault or VirtualIpState.Stopped || !Volatile.Read(ref _isPaused))
                return;
        }
    }

    /// <summary>Takes part again after <see cref="PauseAsync"/>.</summary>
    public void Resume() => SetPaused(false);

    /// <summary>
    /// Gives the address up, hands it over if another process is ready, and takes part no more. It waits 1 s at most
    /// for an ensemble. Then it waits until the callbacks have returned, for up to 5 s. Idempotent.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) != 0)
            return;
        await _tracker.DisposeAsync().ConfigureAwait(false);
        await _arbiter.DisposeAsync().ConfigureAwait(false);
        Take(ArbiterNews.Last);
        Telemetry.Remove(this);
        await _notifier.FinishAsync().ConfigureAwait(false);
    }

    /// <summary>Begins. Call it once.</summary>
    internal VirtualIpOwner Begin()
    {
        Telemetry.Add(this);
        lock (_turn) // A pause either counts from the start, or sees that it has to wait.
        {
            Volatile.Write(ref _hasBegun, true);
            _arbiter.Start(_fitness, Take);
        }

        _tracker.Start();
        return this;
    }

    private void SetPaused(bool isPaused)
    {
        Volatile.Write(ref _isPaused, isPaused);
        LookAgain();
    }

    /// <summary>Gives the address up once. A pause may begin or end meanwhile.</summary>
    private async ValueTask ReleaseAsync()
    {
        Volatile.Write(ref _isReleasing, true);
        LookAgain();
        VirtualIpStatus? seen = null;
        do
            seen = await _status.NextAsync(seen, CancellationToken.None).ConfigureAwait(false);
        while (seen is { State: VirtualIpState.Active });
        Volatile.Write(ref _isReleasing, false);
        LookAgain();
    }

    private Fitness Judge()
    {
        if (Volatile.Read(ref _isPaused))
            return new Fitness(0, "this process is paused") { IsPlanned = true };
        return Volatile.Read(ref _isReleasing)
            ? new Fitness(0, "this process hands the address over") { IsPlanned = true }
            : Fitness.Of(Volatile.Read(ref _priority), _tracker.Statuses, _usesTree);
    }

    /// <summary>A check has another result, or the priority was changed.</summary>
    private void LookAgain()
    {
        lock (_turn)
        {
            Fitness fitness = Judge();
            lock (_sync)
            {
                _fitness = fitness;
                _status.Set(Describe());
            }

            _arbiter.SetFitness(fitness);
        }
    }

    /// <summary>Notes and tells a change that the arbiter reports.</summary>
    internal void Take(ArbiterNews news)
    {
        Note(news);
        if (news == ArbiterNews.Last)
            _status.End();
    }

    private void Note(ArbiterNews news)
    {
        AddressLease? ended;
        VirtualIpStatus status;
        lock (_sync)
        {
            // The first cause of a state stands, but a fault can have another cause.
            if (news.Repeats(_news))
                return;
            if (news.State != _news.State)
                _since = _clock.GetUtcNow();
            ended = _lease;
            _news = news;
            Volatile.Write(ref _lease, news.Proof is { } proof
                ? new AddressLease(proof, _clock, _logger, ReleaseAsync) : null);
            status = Describe();
            _status.Set(status);
            _notifier.Tell(status);
        }

        if (ended is not null)
        {
            ended.End();
            Interlocked.Increment(ref _losses);
        }

        if (news.Proof is not null)
            Interlocked.Increment(ref _takeovers);
        Log.StateChanged(_logger, status.Name, status.State, status.Reason);
    }

    private VirtualIpStatus Describe() => new()
    {
        Name = _identity.Name,
        Arbiter = _arbiter.Name,
        Addresses = _identity.Addresses,
        Interface = _identity.Interface,
        State = _news.State,
        Reason = _news.Reason,
        Since = _since,
        Priority = _fitness.Priority,
        FencingToken = _news.Proof?.FencingToken ?? 0,
        From = _news.From,
        FromPriority = _news.FromPriority,
        Checks = _tracker.Statuses,
    };
}
