using Coordination.Recipes.VirtualIp.Links;
using Coordination.Work;

namespace Coordination.Recipes.VirtualIp.Ownership;

/// <summary>
/// Keeps the addresses on the interface while a lease is proven, and no longer. This process takes them off when the
/// proof ends. If it is frozen or dead by then, the kernel has removed them before.
/// </summary>
/// <remarks>The timer does not depend on the application's thread pool.</remarks>
internal sealed class ProvenAddresses : IDisposable
{
    private static readonly TimeSpan Beat = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// The time between renewals of a longer lifetime. Programs that watch the interface hear of each one.
    /// </summary>
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1);

    private readonly IAddressLink _link;
    private readonly ILease _proof;
    private readonly TimeProvider _clock;
    private readonly Action _refused;
    private readonly Lock _sync = new();
    private ITimer? _timer;
    private long _renewed;
    private long _provenUntil; // At the last renewal.
    private TimeSpan _lifetime;
    private bool _isOver;

    /// <param name="link">The interface.</param>
    /// <param name="proof">The lease that proves the right to own the addresses.</param>
    /// <param name="clock">The clock of the lease.</param>
    /// <param name="refused">Called if the interface refuses an address later on. It is short.</param>
    public ProvenAddresses(IAddressLink link, ILease proof, TimeProvider clock, Action refused)
    {
        _link = link;
        _proof = proof;
        _clock = clock;
        _refused = refused;
    }

    /// <summary>Whether the interface has refused an address.</summary>
    public bool IsRefused { get; private set; }

    /// <summary>Puts the addresses on the interface, and keeps them there until this is disposed.</summary>
    /// <returns>
    /// False if the lease is lost or proven for too short a time, or if the interface refuses an address.
    /// </returns>
    public bool TryTake()
    {
        lock (_sync)
        {
            if (!_proof.IsHeld || Lifetime() is not { } lifetime || !TryTake(lifetime) || !_proof.IsHeld)
            {
                End();
                return false;
            }

            _timer = _clock.CreateOwnTimer(
                static state => ((ProvenAddresses)state!).Renew(), // Not null: it is the state passed in.
                this, Beat, Beat, AddressThread.Instance);
            return true;
        }
    }

    /// <summary>
    /// Takes the addresses off the interface. Another process may own them after <see cref="WaitUntilGoneAsync"/>.
    /// Idempotent.
    /// </summary>
    public void Dispose()
    {
        lock (_sync)
            End();
    }

    /// <summary>
    /// Waits until the interface has none of the addresses. It only takes time if the kernel has refused to remove one.
    /// That one stays until its lifetime ends.
    /// </summary>
    public async ValueTask WaitUntilGoneAsync()
    {
        if (!AreLeft())
            return;
        TimeSpan rest = _lifetime + ProvenLifetime.Lateness - _clock.GetElapsedTime(_renewed);
        if (rest > TimeSpan.Zero)
            await _clock.DelayAsync(rest).ConfigureAwait(false);
    }

    private void Renew()
    {
        bool isRefused;
        lock (_sync)
        {
            if (_isOver)
                return;
            isRefused = _proof.IsHeld && !IsFresh && Lifetime() is { } lifetime && !TryTake(lifetime);
            // Asked again: the process may have slept after the first look, and has put the addresses back too late.
            if (isRefused || !_proof.IsHeld)
                End();
        }

        if (isRefused)
            _refused();
    }

    /// <summary>
    /// Whether the last renewal is enough for now. It is not if the proof has become shorter, as after a reconnect to a
    /// server that grants a shorter session timeout.
    /// </summary>
    private bool IsFresh => _lifetime > 2 * Rest && _clock.GetElapsedTime(_renewed) < Rest
        && _proof.ValidUntil >= _provenUntil;

    private bool TryTake(TimeSpan lifetime)
    {
        (_renewed, _provenUntil, _lifetime) = (_clock.GetTimestamp(), _proof.ValidUntil, lifetime);
        IsRefused = !_link.TryTake(lifetime);
        return !IsRefused;
    }

    private bool AreLeft()
    {
        try
        {
            return _link.KeepsAddresses();
        }
        catch (Exception unknown) when (unknown is IOException or UnauthorizedAccessException)
        {
            return true;
        }
    }

    private TimeSpan? Lifetime()
    {
        long now = _clock.GetTimestamp();
        long end = _proof.ValidUntil;
        return end > now ? ProvenLifetime.Within(_clock.GetElapsedTime(now, end)) : null;
    }

    // The caller holds the lock.
    private void End()
    {
        if (_isOver)
            return;
        _isOver = true;
        _link.GiveUp();
        _timer?.Dispose();
    }
}
