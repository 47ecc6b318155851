using Coordination.Raft.Members;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// Replaces members of a cluster one after the other, as an operator does when disks fail. The old member is removed,
/// and one with an empty disk is added under the same number. In half of the cases the old member first finds damage
/// on its disk. In half of the cases nobody asks for the changes: the new member has
/// <see cref="Transports.Raft.RaftReplicaOptions.AutoJoin"/>.
/// </summary>
/// <param name="simulation">The simulation.</param>
/// <param name="replicas">All members.</param>
/// <param name="perMinute">Replacements per minute of virtual time.</param>
/// <param name="random">The source of all draws.</param>
internal sealed class MemberReplacements(
    Simulation simulation, IReadOnlyList<SimulatedReplica> replicas, double perMinute, SeededRandom random)
{
    private const double DamageChance = 0.5;
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(20);

    private bool _isStopped;

    public void Start() => _ = RunAsync();

    /// <summary>Starts no further replacement. A running one completes.</summary>
    public void Stop() => _isStopped = true;

    private async Task RunAsync()
    {
        while (!_isStopped)
        {
            await PassAsync(random.NextTime(TimeSpan.Zero, 2 * Minute / perMinute)).ConfigureAwait(false);
            if (!_isStopped)
                await ReplaceAsync(replicas[random.Next(replicas.Count)]).ConfigureAwait(false);
        }
    }

    private async Task ReplaceAsync(SimulatedReplica old)
    {
        simulation.Log($"replaces {old.Process}");
        old.GivenUp = old.Disk;
        if (random.Chance(DamageChance))
        {
            old.Damage();
            await PassAsync(random.NextTime(TimeSpan.Zero, LongestPause)).ConfigureAwait(false);
        }

        await (random.Chance(0.5) ? LetJoinAsync(old) : RemoveAndAddAsync(old)).ConfigureAwait(false);
        old.GivenUp = null;
        simulation.Log($"has replaced it by {old.Process}");
    }

    private async Task LetJoinAsync(SimulatedReplica old)
    {
        old.ReplaceDisk(autoJoin: true);
        while (!old.Votes)
            await PassAsync(Look).ConfigureAwait(false);
    }

    private async Task RemoveAndAddAsync(SimulatedReplica old)
    {
        await ChangeAsync(new Member(old.Id, default, MemberRoles.Leaving, "")).ConfigureAwait(false);
        if (random.Chance(0.5)) // By then it may know that it was removed, or not.
            await PassAsync(random.NextTime(TimeSpan.Zero, LongestPause)).ConfigureAwait(false);
        old.ReplaceDisk(autoJoin: false);
        await ChangeAsync(new Member(old.Id, default, MemberRoles.Joining, old.Address)).ConfigureAwait(false);
    }

    /// <summary>
    /// Asks one member after the other until the change is done, as a member may crash after it was asked.
    /// </summary>
    private async Task ChangeAsync(Member wanted)
    {
        while (!await TryChangeAsync(wanted).ConfigureAwait(false))
            await PassAsync(Look).ConfigureAwait(false);
    }

    private async Task<bool> TryChangeAsync(Member wanted)
    {
        SimulatedReplica asked = replicas[random.Next(replicas.Count)];
        if (asked.Id == wanted.Id || asked.Running?.Members is null)
            return false;
        using var givenUp = new CancellationTokenSource();
        Task change = asked.Running.ChangeAsync(wanted, givenUp.Token).AsTask();
        for (TimeSpan waited = TimeSpan.Zero; !change.IsCompleted && waited < Patience; waited += Look)
            await PassAsync(Look).ConfigureAwait(false);
        if (change.IsCompleted)
            return change.IsCompletedSuccessfully;
        givenUp.Cancel();
        return false;
    }

    private ValueTask PassAsync(TimeSpan time) => simulation.TimeProvider.DelayAsync(time);
}
