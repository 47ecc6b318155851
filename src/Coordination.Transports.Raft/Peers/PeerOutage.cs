namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Decides when the log is told that another replica cannot be reached. A replica that is starting or restarting cannot
/// be reached for a moment, so only a longer outage is worth a warning.
/// </summary>
internal sealed class PeerOutage(TimeProvider time)
{
    /// <summary>The longest time that a start of a replica takes.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private const int MostRefusals = 8;

    private readonly Dictionary<string, string> _reasons = [];
    private readonly HashSet<string> _refusals = [];
    private long? _since;
    private long _failedAt;
    private bool _isTold;

    /// <summary>All addresses that were tried.</summary>
    public string Addresses => string.Join(" and ", _reasons.Keys);

    /// <summary>Why they could not be reached, each reason once.</summary>
    public string Reasons => string.Join("; ", _reasons.Values.Distinct());

    /// <summary>
    /// The next attempt begins. Without messages there are no attempts. So a failure long ago does not tell whether the
    /// other replica was away since then.
    /// </summary>
    public void Try()
    {
        if (_since is not null && time.GetElapsedTime(_failedAt) >= Patience)
            End();
    }

    /// <summary>An attempt has failed.</summary>
    /// <param name="address">The address that was tried.</param>
    /// <param name="reason">Why it failed.</param>
    /// <param name="isRefused">
    /// Whether the other side has answered, but one of the two does not accept the other. Waiting mends nothing then.
    /// </param>
    /// <returns>Whether this reason is new for the address.</returns>
    public bool Fail(string address, string reason, bool isRefused = false)
    {
        _failedAt = time.GetTimestamp();
        _since ??= _failedAt;
        if (isRefused && _refusals.Count < MostRefusals && _refusals.Add(reason))
            _isTold = false;
        bool isNew = _reasons.GetValueOrDefault(address) != reason;
        _reasons[address] = reason;
        return isNew;
    }

    /// <summary>
    /// Whether the outage is worth a warning. True once, and again for each new reason of a refusal: an operator may
    /// have mended one mistake of several.
    /// </summary>
    public bool TakeWarning()
    {
        if (_isTold || _since is not { } since || (_refusals.Count == 0 && time.GetElapsedTime(since) < Patience))
            return false;
        _isTold = true;
        return true;
    }

    /// <summary>The other replica is connected.</summary>
    public void End()
    {
        _reasons.Clear();
        _refusals.Clear();
        (_since, _isTold) = (null, false);
    }
}
