using Coordination.Raft;
using Coordination.Raft.Messages;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft.Exploring;

/// <summary>The rules of an exploration: the first state, the possible moves, and their effects.</summary>
internal sealed class RaftGame(RaftBounds bounds)
{
    private const long FirstTerm = 2;

    public RaftWorld Begin()
    {
        int voters = bounds.Change.Length > 0 ? 2 : bounds.Replicas;
        var world = new RaftWorld(
            voters,
            bounds.Replicas,
            configure: config => config with { ElectionTicks = 1_000_000, EntriesKeptBehindSnapshot = 0 });
        world.Settle();
        if (bounds.Change.Length == 0 && !bounds.HasCommitted)
            return world;
        world[1].Step(RaftInput.Campaign.Instance);
        world.Settle();
        if (bounds.HasCommitted)
            Make(world, new RaftMove(RaftMoveKind.Propose, 1));
        else
            world[1].Step(Change("1 2 (3)"));
        world.Settle(isLost: letter => bounds.HasCommitted && letter.To == bounds.Replicas);
        return world;
    }

    /// <summary>Lists what can happen next, however often it has happened before.</summary>
    public IEnumerable<RaftMove> MovesIn(RaftWorld world)
    {
        bool isCrowded = world.Network.Count > bounds.Messages;
        for (byte at = 0; at < world.Network.Count; at++)
        {
            if (bounds.IsOrderly && world.CountLettersBefore(at) > 0)
                continue;
            yield return new RaftMove(RaftMoveKind.Deliver, at);
            yield return new RaftMove(RaftMoveKind.Repeat, at);

            // Otherwise a lost letter is as good as one that is late.
            if (isCrowded || (bounds.IsOrderly && HoldsUpOthers(world.Network, at)))
                yield return new RaftMove(RaftMoveKind.Lose, at);
        }

        if (isCrowded)
            yield break;
        for (byte at = 0; at < world.SnapshotsUnderWay.Count; at++)
            yield return new RaftMove(RaftMoveKind.EndTransfer, at);
        foreach (RaftReplica replica in world.Replicas)
        {
            foreach (RaftMoveKind kind in MovesOf(replica))
                yield return new RaftMove(kind, replica.Id);
        }
    }

    /// <summary>Returns the state after a move. The given world must never change again.</summary>
    public RaftWorld After(RaftWorld before, RaftMove move)
    {
        RaftWorld world = before.Fork(changing: move.Kind switch
        {
            RaftMoveKind.Deliver or RaftMoveKind.Repeat or RaftMoveKind.Lose => before.Network[move.At].To,
            RaftMoveKind.EndTransfer => before.SnapshotsUnderWay[move.At].From,
            _ => move.At,
        });
        Make(world, move);
        return world;
    }

    /// <summary>One replica that misses the leader must not depose it (Raft thesis §9.6).</summary>
    public void CheckPreVote(RaftWorld world, RaftSpending spent)
    {
        if (bounds.HasCommitted && spent[RaftMoveKind.TimeOut] == 1 && spent[RaftMoveKind.Crash] == 0)
            Assert.True(world.Replicas.All(replica => replica.Core?.Term == FirstTerm), "One time-out began a term.");
    }

    private static bool HoldsUpOthers(List<RaftLetter> letters, int at) =>
        letters.FindLastIndex(letter => (letter.From, letter.To) == (letters[at].From, letters[at].To)) > at;

    private IEnumerable<RaftMoveKind> MovesOf(RaftReplica replica)
    {
        if (replica.Core is not { } core)
        {
            yield return RaftMoveKind.Start;
            yield break;
        }

        if (replica.Writes.Count > 0)
            yield return RaftMoveKind.Persist;
        yield return RaftMoveKind.Crash;
        if (core.Term < bounds.Terms && bounds.TimeOuts == 0 && (core.Term >= FirstTerm || replica.Id == 1))
            yield return RaftMoveKind.TakeOver; // At first, all are alike.
        if (core.Term < bounds.Terms && core.Role != RaftRole.Leader)
            yield return RaftMoveKind.TimeOut;
        if (core.Leader != 0)
            yield return RaftMoveKind.Read;
        if (replica.Applied.Index > replica.Disk.Snapshot.Position.Index)
            yield return RaftMoveKind.Snapshot;
        if (core.Role != RaftRole.Leader)
            yield break;
        yield return RaftMoveKind.Propose;
        yield return RaftMoveKind.Change;
        yield return RaftMoveKind.Tick;
    }

    private void Make(RaftWorld world, RaftMove move)
    {
        switch (move.Kind)
        {
            case RaftMoveKind.Deliver or RaftMoveKind.Repeat:
                world.Deliver(move.At, isRepeated: move.Kind == RaftMoveKind.Repeat);
                break;
            case RaftMoveKind.Lose:
                world.Network.RemoveAt(move.At);
                break;
            case RaftMoveKind.EndTransfer:
                world.EndSnapshot(move.At);
                break;
            case RaftMoveKind.Start:
                world[move.At].Start();
                break;
            case RaftMoveKind.Persist:
                world[move.At].Persist(1);
                break;
            case RaftMoveKind.Crash:
                world[move.At].Crash();
                break;
            case RaftMoveKind.Read:
                world[move.At].Read(world[move.At].FreeReadToken);
                break;
            case RaftMoveKind.Snapshot:
                world[move.At].TakeSnapshot(keptEntries: 0);
                break;
            default:
                world[move.At].Step(InputOf(move.Kind, world[move.At].Core!)); // Not null: it runs.
                break;
        }

        while (bounds.IsOrderly && world.Replicas.Any(replica => replica.Writes.Count > 0))
            world.Persist();
    }

    private RaftInput InputOf(RaftMoveKind kind, RaftCore core) => kind switch
    {
        RaftMoveKind.TakeOver => new RaftInput.Receive(0, new TakeOver(core.Term)),
        RaftMoveKind.TimeOut => RaftInput.Campaign.Instance,
        RaftMoveKind.Propose => new RaftInput.Propose(
            new Proposal[] { new(0, EntryKind.Command, new[] { (byte)core.Last.Index }) }),
        RaftMoveKind.Change => Change(bounds.Change),
        _ => RaftInput.Tick.Instance,
    };

    private static RaftInput.ChangeMembers Change(string members) =>
        new(0, Array.ConvertAll(members.Split(' '), RaftWorld.MemberOf));
}
