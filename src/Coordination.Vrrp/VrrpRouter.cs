using Coordination.Vrrp.States;

namespace Coordination.Vrrp;

/// <summary>
/// One virtual router on this host: the state machine of RFC 9568 §6.4, and of RFC 3768 in version 2. It is a function
/// from events to actions. It has no clock, socket or thread.
/// <para>
/// One thread owns it. It waits for a packet or for <see cref="Due"/>, whichever is first, passes all packets that have
/// arrived, then <see cref="VrrpEvent.Elapsed"/>, and carries out the actions of each event in their order.
/// </para>
/// <para>
/// All times are on one clock that never goes back, from any origin. It should count the time in which the machine
/// sleeps. Then a router that wakes up gives up its addresses before it does anything else.
/// </para>
/// </summary>
internal sealed class VrrpRouter
{
    private readonly RouterMemory _memory;

    /// <param name="config">The settings.</param>
    /// <exception cref="ArgumentException"><see cref="VrrpRouterConfig.FindMistake"/> finds a mistake.</exception>
    public VrrpRouter(VrrpRouterConfig config)
    {
        Require(config);
        _memory = new RouterMemory(config);
    }

    /// <summary>The settings in force.</summary>
    public VrrpRouterConfig Config => _memory.Config;

    public VrrpState State => _memory.State;

    /// <summary>The priority by tracked conditions; 0 if they forbid the router to own the addresses.</summary>
    public int Priority => _memory.Priority;

    /// <summary>
    /// The time at which to pass <see cref="VrrpEvent.Elapsed"/>; null for never. Every event may change it.
    /// </summary>
    public TimeSpan? Due => State switch
    {
        VrrpState.Active or VrrpState.Leaving => _memory.Timer,
        VrrpState.Backup => Backup.DueOf(_memory),
        _ => null,
    };

    /// <summary>Whether a Backup Router could take over, and waits for the other members of its sync group.</summary>
    internal bool IsReady => State == VrrpState.Backup && Backup.IsReady(_memory);

    /// <summary>Handles an event, and returns the actions to carry out, in this order.</summary>
    /// <param name="happened">The event.</param>
    /// <param name="now">The time at which the event is handled; not before that of the last one.</param>
    public VrrpAction[] Handle(VrrpEvent happened, TimeSpan now)
    {
        _memory.Begin(now);
        if (State == VrrpState.Active)
            Active.GiveUpAfterSleep(_memory);
        else if (State == VrrpState.Backup)
            Backup.ListenAfterSleep(_memory);

        switch (happened)
        {
            case VrrpEvent.Elapsed:
                Elapse();
                break;
            case VrrpEvent.Received received:
                Hear(received.Advertisement);
                break;
            case VrrpEvent.Startup:
                Start();
                break;
            case VrrpEvent.Shutdown shutdown:
                Stop(shutdown.Patience);
                break;
            case VrrpEvent.PriorityChanged changed:
                SetPriority(changed.Priority, changed.Patience);
                break;
            case VrrpEvent.Reconfigured changed:
                Reconfigure(changed.Config);
                break;
            case VrrpEvent.TakeOver when State == VrrpState.Backup:
                Active.Enter(_memory, VrrpReason.ActiveDown);
                break;
            case VrrpEvent.Yield when State == VrrpState.Active:
                Active.Resign(_memory);
                Backup.Enter(_memory, _memory.DownInterval, VrrpReason.Group);
                break;
        }

        return _memory.TakeActions();
    }

    private static void Require(VrrpRouterConfig config)
    {
        if (config.FindMistake() is { } mistake)
            throw new ArgumentException(mistake, nameof(config));
    }

    private void Elapse()
    {
        if (State == VrrpState.Active)
            Active.Elapse(_memory);
        else if (State == VrrpState.Backup)
            Backup.Elapse(_memory);
        else if (State == VrrpState.Leaving && _memory.Now >= _memory.Timer)
            Active.FinishLeaving(_memory);
    }

    private void Hear(VrrpAdvertisement heard)
    {
        if (State is VrrpState.Initialize or VrrpState.Fault)
            return;
        VrrpRefusal refusal = Admission.Judge(Config, heard);
        if (refusal != VrrpRefusal.None)
        {
            _memory.Add(new VrrpAction.Refused(refusal, heard));
            return;
        }

        VrrpMismatch mismatch = Admission.Compare(Config, Priority, heard);
        if (mismatch != _memory.Mismatch && mismatch != VrrpMismatch.None)
            _memory.Add(new VrrpAction.Differs(mismatch, heard));
        _memory.Mismatch = mismatch;
        if (Config.Addresses.Contains(heard.Source))
            _memory.Add(new VrrpAction.HeardVirtualSource(heard.Source));

        if (State == VrrpState.Active)
            Active.Hear(_memory, heard);
        else if (State == VrrpState.Backup)
            Backup.Hear(_memory, heard);
        else if (heard.Priority > 0)
            Active.MeetSuccessor(_memory, heard);
    }

    private void Start()
    {
        if (State == VrrpState.Initialize)
            Join(VrrpReason.Startup, Config.ExpectsActive);
        else if (State == VrrpState.Leaving)
            Active.Enter(_memory, VrrpReason.Startup);
    }

    /// <summary>
    /// Begins as RFC 9568 §6.4.1 says: an owner is Active at once, all others listen first. A router that expects to be
    /// Active listens for one interval and 1/256 of it, as keepalived does.
    /// </summary>
    private void Join(VrrpReason reason, bool expectsActive)
    {
        TimeSpan interval = Config.AdvertisementInterval;
        _memory.ActiveInterval = interval;
        if (Priority == 0)
            _memory.Change(VrrpState.Fault, VrrpReason.Unfit);
        else if (Priority < VrrpLimits.OwnerPriority && expectsActive)
            Backup.Enter(_memory, new TimeSpan(interval.Ticks * 257 / 256), reason);
        else if (Priority < VrrpLimits.OwnerPriority)
            Backup.Enter(_memory, _memory.DownInterval, reason);
        else if (Config.IsGrouped)
            Backup.Enter(_memory, TimeSpan.Zero, reason);
        else
            Active.Enter(_memory, VrrpReason.Owner);
    }

    private void Stop(TimeSpan patience)
    {
        if (State == VrrpState.Active && patience > TimeSpan.Zero)
        {
            Active.Leave(_memory, patience, VrrpState.Initialize);
        }
        else if (State == VrrpState.Leaving)
        {
            _memory.LeavesFor = VrrpState.Initialize;
            Active.FinishLeaving(_memory);
        }
        else if (State != VrrpState.Initialize)
        {
            if (State == VrrpState.Active)
                Active.Resign(_memory);
            _memory.Change(VrrpState.Initialize, VrrpReason.Shutdown);
        }
    }

    private void SetPriority(int priority, TimeSpan patience)
    {
        if (priority is < 0 or > VrrpLimits.OwnerPriority)
            throw new ArgumentOutOfRangeException(nameof(priority), priority, "A priority is from 0 to 255.");
        if (priority == 0 && State == VrrpState.Active && patience > TimeSpan.Zero)
            Active.Leave(_memory, patience, VrrpState.Fault);
        else if (priority == 0 && State == VrrpState.Active)
            Active.Resign(_memory);
        _memory.Priority = priority;
        if (priority == 0 && State is VrrpState.Active or VrrpState.Backup)
            _memory.Change(VrrpState.Fault, VrrpReason.Unfit);
        else if (priority > 0 && State == VrrpState.Fault)
            Join(VrrpReason.Fit, expectsActive: false);
        else if (priority > 0 && State == VrrpState.Leaving && _memory.LeavesFor == VrrpState.Fault)
            Active.Enter(_memory, VrrpReason.Fit);
        else if (priority == VrrpLimits.OwnerPriority && State == VrrpState.Backup)
            Backup.EndTimer(_memory);
    }

    private void Reconfigure(VrrpRouterConfig config)
    {
        Require(config);
        if (config.Vrid != Config.Vrid || config.Version != Config.Version || config.IsIPv6 != Config.IsIPv6)
            throw new ArgumentException("VRID, version and address family cannot change.", nameof(config));
        _memory.Config = config;
        if (State == VrrpState.Active)
            Active.Renew(_memory);
        else if (State == VrrpState.Backup && config.Version == VrrpVersion.V2)
            Backup.SetInterval(_memory, config.AdvertisementInterval);
    }
}
