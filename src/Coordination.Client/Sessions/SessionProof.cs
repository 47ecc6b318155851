using Coordination.Apache;
using Coordination.Internal;

namespace Coordination.Sessions;

/// <summary>Knows until when a session is proven to stand, on any kind of ensemble.</summary>
internal sealed class SessionProof
{
    private readonly ProofChain _chain = new();
    private SessionTimes _times;
    private bool _isReadOnly;

    // A server of the session has shown itself as one of this library. Those answer only while they have a quorum.
    private bool _isOnOurEnsemble;

    // The session has moved to a server without a quorum. The other servers may have ended it and granted its leases to
    // others, so no answer of this server proves it.
    private bool _isUnproven;

    // Whether the session has leases, so that only committed writes may prove it; and whether they do.
    private bool _isHolding;
    private bool _isProvenByCommits;
    private long _commitDue;

    /// <summary>A timestamp. Answers move it on; a server that grants a shorter time-out moves it back.</summary>
    public long ValidUntil { get; private set; } = long.MinValue;

    /// <summary>A server serves the session.</summary>
    /// <param name="times">The periods that follow from the time-out it granted.</param>
    /// <param name="askedAt">When the session was asked for.</param>
    /// <param name="isNew">Whether the session has just been created.</param>
    /// <param name="isReadOnly">Whether the server has no quorum.</param>
    public void Begin(in SessionTimes times, long askedAt, bool isNew, bool isReadOnly)
    {
        bool isShorter = times.ValidFor < _times.ValidFor;
        bool isInForce = !isNew && askedAt < ValidUntil;
        _isUnproven = isReadOnly && isInForce;
        _times = times;
        _isReadOnly = isReadOnly;
        _isOnOurEnsemble = times.Chain is null || (_isOnOurEnsemble && !isNew);
        _commitDue = long.MinValue;
        if (_isUnproven)
            return;
        if (times.Chain is not null)
        {
            _chain.Begin(times, askedAt, isNew);
            Move();
        }
        else
        {
            _isProvenByCommits = false; // What the chain knows of commits grows old from now on.
            long proven = askedAt + times.ValidFor;
            ValidUntil = isNew || isShorter ? proven : Math.Max(ValidUntil, proven);
        }
    }

    /// <summary>The ensemble is in this process, and says that the session stands now.</summary>
    public void Confirm(long now) => ValidUntil = Math.Max(ValidUntil, now + _times.ValidFor);

    /// <summary>A request was answered, perhaps a committed write.</summary>
    public void Answered(long now, long sentAt, bool isCommitted)
    {
        if (_times.Chain is not { } chain)
        {
            long heardAt = PlantedBugs.IsOn(PlantedBugs.ProvenFromAnswer) ? now : sentAt;
            ValidUntil = Math.Max(ValidUntil, heardAt + _times.ValidFor);
            return;
        }

        if (isCommitted)
        {
            _chain.Committed(sentAt);
            _commitDue = Math.Max(_commitDue, sentAt + chain.CommitEvery);
            _isProvenByCommits = _isHolding;
        }
        else if (_isReadOnly)
        {
            _chain.HeardReadOnly(sentAt);
        }

        Move();
    }

    /// <summary>A heartbeat was answered that went to the leader and back.</summary>
    public void Synced(long now, long sentAt)
    {
        _chain.Synced(sentAt, now);
        Move();
    }

    /// <summary>Whether it is time to have a write committed, only to prove the session.</summary>
    public bool TakeCommitDue(long now)
    {
        // The time between two heartbeats varies. A write that is half an interval early is better than one that is
        // late.
        if (!_isHolding || _times.Chain is not { } chain || now + (_times.HeartbeatEvery / 2) < _commitDue)
            return false;
        _commitDue = now + chain.CommitEvery;
        return true;
    }

    /// <summary>
    /// The session gets a lease: from now on only committed writes prove it. False if none was committed lately; then
    /// <see cref="ValidUntil"/> stands still until the next one proves it.
    /// </summary>
    public bool TryHold(long now)
    {
        if (_times.Chain is not { } chain)
            return true;
        _isHolding = true;
        _isProvenByCommits |= !_isUnproven && _chain.CommittedUntil >= now + chain.CommitEvery;
        Move();
        return _isProvenByCommits;
    }

    /// <summary>The session may have a lease: <see cref="ValidUntil"/> stands still until the next commit.</summary>
    public void MayHold() => _isHolding |= _times.Chain is not null;

    /// <summary>The session has no leases any more.</summary>
    public void HoldNothing()
    {
        _isHolding = false;
        _isProvenByCommits = false;
        if (_times.Chain is not null)
            Move();
    }

    private void Move()
    {
        if (_isUnproven)
            return;
        if (_isProvenByCommits)
            ValidUntil = _chain.CommittedUntil;
        else if (_isHolding && !_isOnOurEnsemble) // A leader without a quorum commits nothing, but goes on answering.
            ValidUntil = Math.Min(ValidUntil, _chain.HeardUntil);
        else
            ValidUntil = _chain.HeardUntil;
    }
}
