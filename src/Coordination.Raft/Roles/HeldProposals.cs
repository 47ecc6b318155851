namespace Coordination.Raft.Roles;

/// <summary>
/// Proposals wait in their order while a leader hands over, or while too many entries wait for its disk. Entries of the
/// core itself do not wait for the disk, so the probe of <see cref="HangingDisk"/> still ends such a term.
/// </summary>
internal static class HeldProposals
{
    public static bool MustWait(CoreState state, LeaderState leading) =>
        leading.Successor != 0 || state.Writes.PendingBytes >= state.Config.MostUnwrittenBytes;

    /// <summary>Holds proposals back, up to the limit of uncommitted ones.</summary>
    public static void Add(CoreState state, LeaderState leading, ReadOnlyMemory<Proposal> proposals)
    {
        if (proposals.Length > state.Config.MostUncommittedEntries - leading.HeldCount)
        {
            state.Tell(new RaftOutput.Refused(proposals, RefusalReason.Busy, state.Self));
            return;
        }

        leading.Held.Add(proposals);
        leading.HeldCount += proposals.Length;
    }

    /// <summary>Appends the proposals, unless they must still wait. Call it whenever that may have changed.</summary>
    public static void Release(CoreState state, LeaderState leading)
    {
        if (MustWait(state, leading))
            return;
        foreach (ReadOnlyMemory<Proposal> proposals in leading.Held)
            Leading.Append(state, leading, proposals);
        leading.Held.Clear();
        leading.HeldCount = 0;
    }
}
