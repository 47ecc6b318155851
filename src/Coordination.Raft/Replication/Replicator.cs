using Coordination.Raft.Messages;
using Coordination.Raft.Roles;

namespace Coordination.Raft.Replication;

/// <summary>Sends the leader's log to the other members, and processes their answers (Raft paper §5.3).</summary>
internal static class Replicator
{
    /// <summary>Sends each member the entries that it lacks, as far as its window allows.</summary>
    public static void Send(CoreState state, LeaderState leading)
    {
        foreach (PeerProgress peer in leading.Peers)
        {
            bool isTold = peer.State != ProgressState.Snapshot && SendNext(state, peer);
            if (isTold || peer.State != ProgressState.Replicate || peer.ToldCommit == state.Log.Commit)
                continue;
            peer.ToldCommit = state.Log.Commit;
            state.Send(peer.Id, new CommitNotice(state.Term, state.Log.Committed));
        }
    }

    public static void On(CoreState state, PeerProgress peer, AppendAnswer answer)
    {
        if (answer.Match > state.Log.LastIndex)
            return;
        peer.IsActive = true;
        peer.Matches(answer.Match, canFollow: Math.Max(peer.Match, answer.Match) >= state.Log.Start.Index);
    }

    public static void On(CoreState state, PeerProgress peer, AppendRejection rejection)
    {
        peer.IsActive = true;
        if (peer.State == ProgressState.Snapshot)
            return;
        // Skips entries of later terms than the hint, because the follower cannot have them.
        LogPosition hint = state.Log.NewestOf(rejection.Hint.Term, rejection.Hint.Index);
        peer.Rejects(rejection.Previous, hint.Index);
    }

    public static void On(CoreState state, PeerProgress peer, HeartbeatAnswer answer)
    {
        peer.IsActive = true;
        peer.IsWaiting = false;
        peer.MustAsk = peer.Match < state.Log.LastIndex;
        peer.Round = Math.Max(peer.Round, answer.Round);
    }

    /// <summary>Assumes that the sent messages are lost. The next answer of the member starts a probe.</summary>
    public static void Lose(PeerProgress peer)
    {
        if (peer.State != ProgressState.Replicate)
            return;
        peer.Probe(peer.Match + 1);
        peer.IsWaiting = true;
    }

    /// <summary>Probes the member. Its answer shows whether the snapshot has arrived.</summary>
    public static void SnapshotSent(CoreState state, PeerProgress peer)
    {
        if (peer.State != ProgressState.Snapshot)
            return;
        peer.Probe(state.Log.LastIndex + 1);
        peer.IsWaiting = true;
    }

    /// <summary>
    /// Removes the entries up to an index from memory. Entries stay if a member needs them after an earlier snapshot.
    /// Otherwise, during many writes, each snapshot would be outdated on arrival.
    /// </summary>
    public static void Compact(CoreState state, long index, RaftInput.SnapshotReady snapshot)
    {
        if (index <= state.Log.Start.Index)
            return;
        long needed = state.Leading is { } leading ? FindNeeded(leading, index) : index;

        // The log between two snapshots grows with the state, so the limit must grow with it too.
        long mostBytes = Math.Min(
            state.Config.RoomForMembersBytes, Math.Max(state.Config.MostBytesKeptForMembers, 2 * snapshot.Bytes));

        // A member that lacks too much needs a snapshot. The one that is being written needs the newest entries.
        if (state.Log.BytesBetween(needed, index) > mostBytes)
            needed = state.Log.FindKept(index, int.MaxValue, mostBytes);
        foreach (long awaited in snapshot.Awaited ?? [])
        {
            if (awaited < needed && state.Log.BytesBetween(awaited, index) <= mostBytes)
                needed = awaited;
        }

        state.Log.Compact(needed);
    }

    private static long FindNeeded(LeaderState leading, long index)
    {
        long needed = index;
        foreach (PeerProgress peer in leading.Peers)
        {
            peer.NeedsLog &= peer.Match < index;
            bool isGone = peer is { State: ProgressState.Probe, IsHeard: false };
            if (peer.NeedsLog && !isGone)
                needed = Math.Min(needed, peer.Match);
        }

        return needed;
    }

    private static bool SendNext(CoreState state, PeerProgress peer)
    {
        if (peer.IsWaiting)
            return false;
        if (peer.Next <= state.Log.Start.Index)
        {
            SendSnapshot(state, peer);
            return false;
        }

        if (peer is { State: ProgressState.Probe, HasLargeProbe: true })
            return Send(state, peer, default);
        if (peer.State == ProgressState.Probe)
            return Send(state, peer, state.Log.SliceOf(peer.Next, state.Config.MostBytesPerMessage));

        bool isTold = false;
        while (peer.Next <= state.Log.LastIndex && peer.HasRoom(state.Config))
            isTold = Send(state, peer, state.Log.SliceOf(peer.Next, state.Config.MostBytesPerMessage));
        if (peer.MustAsk && !isTold)
            isTold = Send(state, peer, default);
        peer.MustAsk = false;
        return isTold;
    }

    private static bool Send(CoreState state, PeerProgress peer, ReadOnlyMemory<Entry> entries)
    {
        long previous = peer.Next - 1;
        var position = new LogPosition(previous, state.Log.TermAt(previous));
        state.Send(peer.Id, new AppendRequest(state.Term, position, entries, state.Log.Commit));
        long last = previous + entries.Length;
        if (!entries.IsEmpty || peer.State == ProgressState.Probe)
            peer.Sent(last, state.Log.BytesBetween(previous, last));
        peer.ToldCommit = state.Log.Commit;
        return true;
    }

    private static void SendSnapshot(CoreState state, PeerProgress peer)
    {
        if (!peer.IsActive)
            return;
        peer.AwaitSnapshot();
        state.Tell(new RaftOutput.SendSnapshot(peer.Id, state.Term, state.Log.Start.Index));
    }
}
