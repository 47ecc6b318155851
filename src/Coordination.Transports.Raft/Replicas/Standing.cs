using Coordination.Ensemble;
using Coordination.Raft;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Decides whether this replica may serve clients. It must know a leader, and must have applied the first entry of that
/// leader's term, and so all earlier committed entries. Otherwise it disconnects its clients two election
/// time-outs after it was last confirmed, or earlier, so that they find another replica in time. It belongs to the
/// applier's thread.
/// </summary>
/// <param name="ensemble">The ensemble that serves the clients.</param>
/// <param name="silent">Ends the sessions of dead replicas while this replica leads.</param>
/// <param name="isAlone">Whether there are no other replicas.</param>
/// <param name="enforceQuota">The setting of this replica. It applies while this replica leads.</param>
internal sealed class Standing(CoordinationEnsemble ensemble, SilentReplicas silent, bool isAlone, bool enforceQuota)
{
    /// <summary>How long a replica waits for a leader: two election time-outs.</summary>
    public const int PatienceTicks = 2 * RaftConfig.DefaultElectionTicks;

    /// <summary>How long the start of a sound cluster may take.</summary>
    public const int TicksOfStart = 25;

    private readonly ManualResetEventSlim _hasServed = new();
    private ApplierMessage.Led _led = new(RaftRole.Follower, 0, 0);
    private long _leadingTerm; // The term in which the core leads now; 0 for none.
    private long _appliedTerm;
    private int _ticksWithout;

    /// <summary>Whether this replica led at the applier's place in its messages. That may be seconds ago.</summary>
    private bool Leads => _led.Role == RaftRole.Leader;

    /// <summary>Further work that a leader does with every tick.</summary>
    public Action? Upkeep { get; set; }

    /// <summary>Called when the role, the term or the leader has changed.</summary>
    public Action<ApplierMessage.Led>? Changed { get; set; }

    /// <summary>Whether this replica knows a leader, and has applied the first entry of that leader's term.</summary>
    public bool HasCaughtUp => _led.Leader != 0 && _appliedTerm == _led.Term;

    /// <summary>Returns the leader of a term; 0 unless it is the present one.</summary>
    public byte LeaderIn(long term) => _led.Term == term ? _led.Leader : (byte)0;

    /// <summary>Notes the core's new role, long before <see cref="OnLed"/>. The core's thread calls this.</summary>
    public void Announce(ApplierMessage.Led led) =>
        Volatile.Write(ref _leadingTerm, led.Role == RaftRole.Leader ? led.Term : 0);

    public void OnLed(ApplierMessage.Led led)
    {
        _led = led;
        Changed?.Invoke(led);
        if (HasCaughtUp)
            Begin();
        else if (!isAlone && !Leads)
            ensemble.Lead(false);
    }

    /// <summary>
    /// Notes that a replica has got a session. If it dies, the time-out of the session counts from here.
    /// </summary>
    public void OnAttached(byte replica) => silent.OnHeard(replica);

    /// <inheritdoc cref="SilentReplicas.OnInstalled" />
    public void OnInstalled() => silent.OnInstalled();

    /// <summary>
    /// Notes that an entry of a term is applied, and so the first entry of the term. A snapshot may have contained it.
    /// </summary>
    public void OnTermApplied(long term)
    {
        if (term == _appliedTerm)
            return;
        _appliedTerm = term;
        if (HasCaughtUp)
            Begin();
    }

    public void OnTick()
    {
        if (HasCaughtUp)
        {
            _ticksWithout = 0;
            Serve();
            if (!Leads)
                silent.OnFollowing();
            if (!StillLeads())
                return;
            ensemble.EnforceQuota(enforceQuota); // Refused while the replica is unproven or busy.
            silent.ExpireSessions(ensemble, StillLeads);
            Upkeep?.Invoke();
        }
        else if ((++_ticksWithout > PatienceTicks || !ensemble.IsProven) && !ensemble.IsSuspended)
        {
            ensemble.Suspend();
        }
    }

    /// <summary>Waits until the replica serves clients, or has failed.</summary>
    public void Wait() => _hasServed.Wait();

    /// <summary>Ends the wait, because the replica has failed.</summary>
    public void Release() => _hasServed.Set();

    /// <summary>Starts to serve under a leader, after the first entry of the leader's term is applied.</summary>
    private void Begin()
    {
        if (Leads)
            silent.OnLeading();
        if (!isAlone)
            ensemble.Lead(Leads);
        Serve();
        if (Leads)
            ensemble.EnforceQuota(enforceQuota);
    }

    private bool StillLeads() => Leads && Volatile.Read(ref _leadingTerm) == _led.Term;

    private void Serve()
    {
        if (ensemble.TryResume())
            _hasServed.Set();
    }
}
