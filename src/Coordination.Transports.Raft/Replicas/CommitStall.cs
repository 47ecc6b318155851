using Coordination.Raft;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Finds out that a replica has had uncommitted entries for long, and has committed none of them.</summary>
/// <remarks>
/// A member whose disk hangs still answers heartbeats. So a leader can keep its majority for days, and commit nothing.
/// The clients of its followers ask for sessions again and again, and give up. A follower forgets such commands, so its
/// own limits do not bound the leader's log. The leader takes no more of them instead, and the followers repeat those
/// that still matter. Only the core's thread changes this class.
/// </remarks>
internal sealed class CommitStall(RaftCore core)
{
    /// <summary>The ticks without a commit after which a leader ignores forwarded commands: 10 s by default.</summary>
    public const int LongTicks = 10 * Standing.PatienceTicks;

    // A healthy cluster commits an entry in far less time: this is 200 ms by default.
    private const int ShortTicks = 4;

    // A command misses a commit or two on its way. If it misses more, this replica may be stuck by itself, and only a
    // longer stall counts.
    private const int MostMissedCommits = 2;

    private long _missedCommits;
    private long _commit;
    private long _ticks;

    /// <summary>Whether the writes of all replicas wait alike behind an entry. Any thread may ask.</summary>
    public bool HoldsUpAll => Volatile.Read(ref _ticks)
        >= (Volatile.Read(ref _missedCommits) <= MostMissedCommits ? ShortTicks : Standing.PatienceTicks);

    /// <summary>
    /// Whether the stall has lasted <see cref="LongTicks"/>. The commands that a leader then ignores include the moves
    /// of sessions. Any thread may ask.
    /// </summary>
    public bool BarsMoves => Volatile.Read(ref _ticks) >= LongTicks;

    public bool IsLong => HasLasted(LongTicks);

    /// <summary>Whether it has lasted for 2 s, by default. Third-party writers will soon leave their server.</summary>
    public bool EndangersSessions => HasLasted(2 * Standing.PatienceTicks);

    /// <summary>A command of this replica is committed.</summary>
    public void OnOwnCommit() => _missedCommits = 0;

    /// <param name="awaitsOwn">Whether a command of this replica is on its way.</param>
    public void Tick(bool awaitsOwn)
    {
        if (!awaitsOwn)
            _missedCommits = 0;
        else if (core.Commit != _commit)
            _missedCommits++;
        _ticks = core.Commit == _commit && core.Commit < core.LastIndex ? _ticks + 1 : 0;
        _commit = core.Commit;
    }

    private bool HasLasted(int ticks) => _ticks >= ticks && core.Commit == _commit;
}
