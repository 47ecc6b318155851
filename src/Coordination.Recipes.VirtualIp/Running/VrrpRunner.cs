using Coordination.Diagnostics;
using Coordination.Recipes.VirtualIp.Links;
using Coordination.Vrrp;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Running;

/// <summary>
/// The loop of a virtual router, or of several that change state together. It passes packets, times and priorities to
/// the state machines, and carries out what they decide.
/// </summary>
/// <remarks>
/// It runs whenever a packet arrives or a time is due, on threads of the library. So it does not depend on the
/// application's thread pool. Whatever wakes it, it first hears all packets that have arrived: a process that slept
/// learns of another owner before it acts.
/// </remarks>
internal sealed class VrrpRunner : IAsyncDisposable
{
    /// <summary>Packets that are heard at once. Then it is time for the router itself, also in a flood.</summary>
    private const int MostPackets = 512;

    /// <summary>
    /// The time that a waiting thread mostly needs to run again. The kernel adds some of it to each wait.
    /// </summary>
    private static readonly TimeSpan WakeUpTime = TimeSpan.FromMilliseconds(0.5);

    private readonly VrrpSyncGroup _group;
    private readonly RouterShell[] _shells;
    private readonly TimeProvider _clock;
    private readonly long _start;
    private readonly ITimer _timer;
    private readonly Lock _gate = new();
    private readonly Queue<News> _news = [];
    private Action<VrrpRouter, VrrpAction.StateChanged> _tell = static (_, _) => { };
    private bool _isTelling;
    private TimeSpan _timerDue = TimeSpan.MaxValue;
    private Completion<bool>? _ended;
    private long _keptUntil = long.MinValue;
    private int _priority;
    private TimeSpan _patience;
    private bool _isClosed;

    /// <param name="members">
    /// The virtual router. Several are a sync group: they own their addresses together, or none does.
    /// </param>
    /// <param name="lifetime">
    /// The time after which the kernel removes the addresses if this process dies or freezes, at least one second;
    /// <see cref="Timeout.InfiniteTimeSpan"/> for never.
    /// </param>
    /// <param name="clock">The clock. It should count the time in which the machine sleeps.</param>
    /// <param name="logger">The log.</param>
    /// <exception cref="ArgumentException">A member has a mistake in its settings.</exception>
    public VrrpRunner(IReadOnlyList<VrrpMember> members, TimeSpan lifetime, TimeProvider clock, ILogger logger)
    {
        // Lines are written inside the exclusion, where the application's logger must not run.
        ILogger apart = clock is IWorkScheduler ? logger : ApartLogger.Always(logger);
        _clock = clock;
        _start = clock.GetTimestamp();
        _group = new VrrpSyncGroup([.. members.Select(static member => member.Config)]);
        _shells = [.. members.Select((member, i) => new RouterShell(_group.Routers[i], member, lifetime, apart))];
        _timer = clock.CreateOwnTimer(
            static state => ((VrrpRunner)state!).OnTimer(), // Not null: it is the state passed in.
            this, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan, AddressThread.Instance);
    }

    /// <summary>The virtual routers, in the order of the members. Read their states only to show them.</summary>
    public IReadOnlyList<VrrpRouter> Routers => _group.Routers;

    /// <summary>What each of them has sent and heard.</summary>
    public IReadOnlyList<VrrpCounters> Counters => [.. _shells.Select(static shell => shell.Counters)];

    /// <summary>
    /// Until when the kernel keeps all addresses if this process freezes, as a timestamp of the clock.
    /// </summary>
    public long KeptUntil => Volatile.Read(ref _keptUntil);

    /// <summary>Whether the kernel keeps all addresses. After a freeze it can have removed them.</summary>
    public bool KeepsAddresses => _clock.GetTimestamp() < KeptUntil;

    private TimeSpan Now => _clock.GetElapsedTime(_start);

    /// <summary>
    /// Whether the runner is woken some time early, and looks at the clock until the time has come. A backup does so
    /// when the owner is silent, as nobody may answer for the addresses. While it hears an owner, its time has moved on
    /// before the timer fires. The clock of a test would stand still meanwhile.
    /// </summary>
    private bool IsPunctual => _clock.IsReal() && _shells is [{ Router.State: VrrpState.Backup }];

    /// <summary>Begins. Call it once.</summary>
    /// <param name="priority">
    /// The priority by tracked conditions, from 1 to 255; 0 if they forbid this host to own the addresses.
    /// </param>
    /// <param name="tell">
    /// Called for each change of state, in order, after the addresses were taken or given up. It is short and runs no
    /// code of the application. It may call the runner.
    /// </param>
    public void Start(int priority, Action<VrrpRouter, VrrpAction.StateChanged> tell)
    {
        lock (_gate)
        {
            _tell = tell;
            _priority = priority;
            foreach (RouterShell shell in _shells)
            {
                shell.Start(OnArrived, () => OnIsUpChanged(shell));
                Reconfigure(shell, shell.RejoinIfUp(Now)); // The interface may be another one than at the opening.
            }

            SetPriorities(Now);
            CarryOut(_group.Handle(VrrpEvent.Startup.Instance, Now));
            Settle();
        }

        Tell();
    }

    /// <summary>The tracked conditions give another priority.</summary>
    /// <param name="priority">From 1 to 255; 0 if they forbid this host to own the addresses.</param>
    /// <param name="patience">
    /// How long the addresses stay for a successor if the priority is 0, as in <see cref="StopAsync"/>. Default: zero.
    /// </param>
    public void SetPriority(int priority, TimeSpan patience = default)
    {
        lock (_gate)
        {
            (_priority, _patience) = (priority, patience);
            Run();
        }

        Tell();
    }

    /// <summary>Replaces the virtual addresses, and keeps the state. An owner goes on with those that stay.</summary>
    /// <param name="addresses">The addresses. Each virtual router gets those of its family.</param>
    /// <param name="members">The places of the virtual routers that get them. Default: null, for all.</param>
    /// <exception cref="ArgumentException">
    /// A virtual router would have too many addresses or none, or an address has no virtual router of its family.
    /// </exception>
    /// <exception cref="InvalidOperationException">This host needs one of them for itself.</exception>
    /// <exception cref="IOException">The kernel does not tell which addresses the interface has.</exception>
    public void SetAddresses(IReadOnlyList<VirtualAddress> addresses, Range? members = null)
    {
        RouterShell[] shells = _shells[members ?? Range.All];
        ILookup<bool, VirtualAddress> families = addresses.ToLookup(static one => one.IsIPv6);
        if (families.Any(family => !shells.Any(shell => shell.Router.Config.IsIPv6 == family.Key)))
        {
            throw new ArgumentException(
                "Addresses of another family need a virtual IP of their own.", nameof(addresses));
        }

        lock (_gate)
        {
            if (_isClosed)
                return;
            VrrpRouterConfig[] configs =
                [.. shells.Select(shell => shell.Describe(families[shell.Router.Config.IsIPv6]))];
            foreach ((RouterShell shell, VrrpRouterConfig config) in shells.Zip(configs))
            {
                shell.Link.SetAddresses([.. families[config.IsIPv6]]);
                CarryOut(_group.Handle(shell.Router, new VrrpEvent.Reconfigured(config), Now));
            }

            Run();
        }

        Tell();
    }

    /// <summary>
    /// Resigns if this host owns the addresses, waits until they are given up, and closes the network and the
    /// interface. A second call ends the wait for a successor.
    /// </summary>
    /// <param name="patience">
    /// How long the addresses stay for a successor that does not have them yet. It closes the gap of a planned
    /// hand-over. Zero to give them up at once.
    /// </param>
    public async ValueTask StopAsync(TimeSpan patience)
    {
        var ended = new Completion<bool>(WorkScheduler.For(_clock));
        bool isFirst;
        lock (_gate)
        {
            if (_isClosed)
                return;
            _ended ??= ended;
            CarryOut(_group.Handle(new VrrpEvent.Shutdown(patience), Now));
            Settle();
            isFirst = _ended == ended;
        }

        Tell();
        if (isFirst)
            await ended.Task.ConfigureAwait(false);
    }

    /// <summary>Like <see cref="StopAsync"/> without patience.</summary>
    public ValueTask DisposeAsync() => StopAsync(TimeSpan.Zero);

    private void OnTimer()
    {
        lock (_gate)
        {
            _timerDue = TimeSpan.MaxValue;
            Run();
        }

        Tell();
    }

    private void OnArrived()
    {
        lock (_gate)
            Run();
        Tell();
    }

    private void OnIsUpChanged(RouterShell shell)
    {
        lock (_gate)
        {
            if (!_isClosed)
                Reconfigure(shell, shell.RejoinIfUp(Now));
            Run();
        }

        Tell();
    }

    /// <summary>Hears what has arrived, and does what is due.</summary>
    private void Run()
    {
        if (_isClosed)
            return;
        foreach (RouterShell shell in _shells)
        {
            Reconfigure(shell, shell.RejoinIfDue(Now));
            Hear(shell);
        }

        TimeSpan now = Now;
        if (_group.Due is { } due && due <= now)
        {
            foreach (RouterShell shell in _shells)
                shell.NoteDelay(now - due);
            CarryOut(_group.Handle(VrrpEvent.Elapsed.Instance, now));
        }

        Settle();
    }

    private void Reconfigure(RouterShell shell, VrrpRouterConfig? config)
    {
        if (config is not null)
            CarryOut(_group.Handle(shell.Router, new VrrpEvent.Reconfigured(config), Now));
    }

    private void Hear(RouterShell shell)
    {
        for (int i = 0; i < MostPackets && shell.TryHear(out VrrpAdvertisement? heard); i++)
        {
            if (heard is not null)
                CarryOut(_group.Handle(shell.Router, new VrrpEvent.Received(heard), Now));
        }
    }

    private void CarryOut(VrrpMemberAction[] actions)
    {
        foreach ((VrrpRouter router, VrrpAction action) in actions)
        {
            RouterShell shell = ShellOf(router);
            shell.CarryOut(action, Now);

            // After a refusal of the interface the router gives up in a moment. It has never had the addresses.
            if (action is VrrpAction.StateChanged changed && !(shell.IsBarred && changed.To == VrrpState.Active))
                _news.Enqueue(new News(router, changed));
        }
    }

    // A loop, as a search by a lambda would allocate for each advertisement.
    private RouterShell ShellOf(VrrpRouter router)
    {
        int i = 0;
        while (_shells[i].Router != router)
            i++;
        return _shells[i];
    }

    /// <summary>Does what follows every event, and sets the timer for the next one.</summary>
    private void Settle()
    {
        TimeSpan now = Now;
        foreach (RouterShell shell in _shells)
            shell.Renew(now);
        SetPriorities(now);
        NoteLifetimes();
        if (_ended is not null && Routers.All(static router => router.State == VrrpState.Initialize))
            Close();
        else
            SetTimer(now);
    }

    /// <summary>
    /// Tells the routers of their priorities. An interface that refuses an address makes its router unfit at once.
    /// </summary>
    private void SetPriorities(TimeSpan now)
    {
        foreach (RouterShell shell in _shells)
        {
            while (shell.PriorityBy(_priority, now) is var priority && priority != shell.Router.Priority)
            {
                // An interface that is down has nothing to hand over.
                TimeSpan patience = shell.PriorityBy(VrrpLimits.OwnerPriority, now) == 0 ? TimeSpan.Zero : _patience;
                CarryOut(_group.Handle(shell.Router, new VrrpEvent.PriorityChanged(priority, patience), now));
            }
        }
    }

    /// <summary>
    /// Notes until when the kernel keeps the addresses. If it may have removed them meanwhile, the ownership has ended,
    /// and another one has begun.
    /// </summary>
    private void NoteLifetimes()
    {
        TimeSpan end = TimeSpan.MaxValue;
        bool hasLapsed = false;
        foreach (RouterShell shell in _shells)
        {
            end = shell.KeptUntil < end ? shell.KeptUntil : end;
            hasLapsed |= shell.TakeLapse();
        }

        Volatile.Write(ref _keptUntil, end == TimeSpan.MaxValue
            ? long.MaxValue : _start + (long)(end.TotalSeconds * _clock.TimestampFrequency));
        if (!hasLapsed)
            return;
        VrrpRouter first = _shells[0].Router;
        _news.Enqueue(new News(
            first, new VrrpAction.StateChanged(first.State, first.State, VrrpReason.Slept, Advertisement: null)));
    }

    /// <summary>Sets the timer, unless it fires before that anyway. So a packet seldom moves it.</summary>
    private void SetTimer(TimeSpan now)
    {
        TimeSpan due = _group.Due ?? TimeSpan.MaxValue;
        foreach (RouterShell shell in _shells)
        {
            if (shell.Due is { } time && time < due)
                due = time;
        }

        if (due >= _timerDue)
            return;
        _timerDue = due;

        // Timers count whole milliseconds. An owner is woken late rather than twice.
        TimeSpan wait = due - now;
        double waitMs = IsPunctual
            ? Math.Floor((wait - WakeUpTime).TotalMilliseconds) : Math.Ceiling(wait.TotalMilliseconds);
        _timer.Change(TimeSpan.FromMilliseconds(Math.Max(0, waitMs)), Timeout.InfiniteTimeSpan);
    }

    private void Close()
    {
        _isClosed = true;
        _timer.Dispose();
        foreach (RouterShell shell in _shells)
            shell.Dispose();
    }

    /// <summary>
    /// Tells the changes outside the exclusion, so that the listener may wait for locks of its own. One thread at a
    /// time does so, which keeps their order.
    /// </summary>
    private void Tell()
    {
        lock (_gate)
        {
            if (_isTelling || (_news.Count == 0 && !_isClosed))
                return;
            _isTelling = true;
        }

        while (TryTakeNews(out News news))
            _tell(news.Router, news.Change);
    }

    private bool TryTakeNews(out News news)
    {
        lock (_gate)
        {
            _isTelling = _news.TryDequeue(out news);
            if (!_isTelling && _isClosed)
                _ended?.TrySetResult(true);
            return _isTelling;
        }
    }

    private readonly record struct News(VrrpRouter Router, VrrpAction.StateChanged Change);
}
