namespace Coordination.Raft.Roles;

/// <summary>
/// Finds out that a leader's disk hangs while its heartbeats still work: it is still writing entries that the other
/// members stored more than two election time-outs ago. If all disks are equally slow, the leader stays, because the
/// next one would be no faster.
/// </summary>
/// <remarks>
/// The other disks may have begun to hang since, as on shared storage. Then no vote could be stored, and a handover
/// would disconnect all clients. So the others must first commit one more entry, the probe. If that was slow, the
/// leader's disk may be about to return too. It gets as many ticks as the probe took, up to two election time-outs.
/// </remarks>
internal static class HangingDisk
{
    public static void Tick(CoreState state, LeaderState leading)
    {
        bool isBehind = state.Writes.StableIndex < state.Log.Commit && leading.IndexOfDisk <= state.Log.Commit;
        leading.TicksOfDisk = isBehind ? Math.Min(leading.TicksOfDisk, Patience(state)) + 1 : 0;
        if (leading.TicksOfDisk == Patience(state))
            BeginProbe(state, leading);
        else if (leading.TicksOfDisk > Patience(state) && state.Log.Commit < leading.IndexOfProbe)
            leading.TicksOfGrace = Math.Min(leading.TicksOfGrace + 1, Patience(state));
        else if (leading.TicksOfGrace > 0)
            leading.TicksOfGrace--;
    }

    /// <summary>Whether the leader's disk hangs, and those of a quorum work.</summary>
    public static bool IsOnlyOwn(CoreState state, LeaderState leading) =>
        leading.TicksOfDisk > Patience(state) && leading.TicksOfGrace == 0;

    private static void BeginProbe(CoreState state, LeaderState leading)
    {
        if (leading.Successor == 0) // A successor needs the whole log to be elected.
            Leading.Add(state, leading, EntryKind.Noop, default);
        (leading.IndexOfProbe, leading.TicksOfGrace) = (state.Log.LastIndex, 0);
    }

    private static int Patience(CoreState state) => 2 * state.Config.ElectionTicks;
}
