namespace Coordination.Tests.Raft.Exploring;

/// <summary>How much may happen on one path.</summary>
/// <param name="Replicas">All vote.</param>
/// <param name="Terms">The last term in which anybody stands for election; the first is 2.</param>
/// <param name="Proposals">Entries besides those that begin terms.</param>
/// <param name="Crashes">Of all replicas together; each is followed by a restart.</param>
/// <param name="Repeats">Messages that arrive twice.</param>
/// <param name="Ticks">Heartbeats of leaders, which bring back what was lost.</param>
/// <param name="Messages">On their way at a time; with more, something is delivered or lost next.</param>
/// <param name="Change">
/// What replica 1, which leads voter 2 and learner 3, or another leader may once make of the members; empty for none.
/// </param>
/// <param name="IsOrderly">
/// Whether links keep their order, and disks write at once. They nearly always do; and it makes longer paths
/// affordable.
/// </param>
/// <param name="HasCommitted">
/// Whether the paths begin after replica 1 was elected and has committed an entry that the last replica lacks. From an
/// empty cluster, no affordable path is long enough to lose a committed entry.
/// </param>
internal sealed record RaftBounds(
    int Replicas,
    int Terms,
    int Proposals,
    int Crashes,
    int Repeats,
    int Ticks,
    int Messages,
    string Change = "",
    bool IsOrderly = false,
    bool HasCommitted = false)
{
    /// <summary>Two further elections after a commit, with a further entry and a crash.</summary>
    public static RaftBounds AfterCommit { get; } =
        new(3, Terms: 4, Proposals: 1, Crashes: 1, 0, Ticks: 1, Messages: 4, IsOrderly: true, HasCommitted: true);

    /// <summary>Elections that begin with pre-votes, after a commit.</summary>
    public static RaftBounds WithPreVotes { get; } = AfterCommit with { Proposals = 0, TimeOuts = 3 };

    /// <summary>A read on any replica, beside a further entry and an election.</summary>
    public static RaftBounds WithRead { get; } = AfterCommit with { Terms = 3, Crashes = 0, Ticks = 0, Reads = 1 };

    /// <summary>The last replica catches up by a snapshot, which may come twice.</summary>
    public static RaftBounds WithSnapshots { get; } = AfterCommit with { Terms = 2, Repeats = 1, Snapshots = 2 };

    /// <summary>
    /// Election time-outs, after which a replica asks for pre-votes. With 0, replicas stand for election without them.
    /// </summary>
    public int TimeOuts { get; init; }

    /// <summary>Linearizable reads.</summary>
    public int Reads { get; init; }

    /// <summary>Snapshots that replicas take. Each drops all applied entries from the log.</summary>
    public int Snapshots { get; init; }

    /// <summary>The limit for the moves of a kind; null if they are not counted.</summary>
    public int? MostOf(RaftMoveKind kind) => kind switch
    {
        RaftMoveKind.Repeat => Repeats,
        RaftMoveKind.Crash => Crashes,
        RaftMoveKind.Propose => Proposals,
        RaftMoveKind.Change => Change.Length > 0 ? 1 : 0,
        RaftMoveKind.Tick => Ticks,
        RaftMoveKind.TimeOut => TimeOuts,
        RaftMoveKind.Read => Reads,
        RaftMoveKind.Snapshot => Snapshots,
        _ => null,
    };
}
