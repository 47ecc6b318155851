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
}
