using Coordination.Raft;
using Coordination.Raft.Internal;
using Coordination.Raft.Messages;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft.Exploring;

/// <summary>
/// Model checking of the code itself: breadth first through every order in which messages can arrive, be lost or come
/// twice, disks finish, and replicas stand for election, crash and come back. Every state is checked as a simulated one
/// is. States that look the same from there on are entered once.
/// </summary>
/// <remarks>Of most states only the way to them is kept, as thousands of them would fill the memory.</remarks>
internal sealed class RaftExplorer(RaftBounds bounds)
{
    private const int MostWorldsKept = 20_000;

    private readonly HashSet<UInt128> _seen = [];
    private readonly List<(int Parent, RaftMove Move)> _paths = [];
    private readonly List<RaftWorld> _worlds = []; // Of the first paths.
    private List<State> _next = [];

    public int States => _seen.Count;

    /// <summary>All states that so many actions lead to were seen.</summary>
    public int Depth { get; private set; }

    /// <summary>Whether there is no state left within the bounds.</summary>
    public bool IsExhausted { get; private set; }

    public void Explore(int mostStates)
    {
        Enter(Begin(), new State(-1, default), default);
        while (_next.Count > 0)
        {
            List<State> states = _next;
            _next = [];
            foreach (State state in states)
            {
                Expand(WorldAt(state.Path), state);
                if (States >= mostStates)
                    return;
            }

            Depth++;
        }

        IsExhausted = true;
    }

    private RaftWorld Begin()
    {
        int voters = bounds.Change.Length > 0 ? 2 : bounds.Replicas;
        var world = new RaftWorld(
            voters, bounds.Replicas, configure: config => config with { ElectionTicks = 1_000_000 });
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

    private void Expand(RaftWorld world, State state)
    {
        Spent spent = state.Spent;
        int messages = world.Network.Count;
        for (int i = 0; i < messages; i++)
        {
            if (bounds.IsOrderly && IsOvertaking(world.Network, i))
                continue;
            Try(world, state, RaftMoveKind.Deliver, i);
            if (spent.Repeats < bounds.Repeats)
                Try(world, state with { Spent = spent with { Repeats = spent.Repeats + 1 } }, RaftMoveKind.Repeat, i);
            if (messages > bounds.Messages) // Before, a lost one is as good as one that is late.
                Try(world, state, RaftMoveKind.Lose, i);
        }

        for (int id = 1; id <= bounds.Replicas && messages <= bounds.Messages; id++)
            Expand(world, state, id);
    }

    private static bool IsOvertaking(List<RaftLetter> letters, int at) =>
        letters.FindIndex(letter => (letter.From, letter.To) == (letters[at].From, letters[at].To)) < at;

    private void Expand(RaftWorld world, State state, int id)
    {
        Spent spent = state.Spent;
        RaftReplica replica = world[id];
        if (replica.Core is not { } core)
        {
            Try(world, state, RaftMoveKind.Start, id);
            return;
        }

        if (replica.Writes.Count > 0)
            Try(world, state, RaftMoveKind.Persist, id);
        if (spent.Crashes < bounds.Crashes)
            Try(world, state with { Spent = spent with { Crashes = spent.Crashes + 1 } }, RaftMoveKind.Crash, id);
        if (core.Term < bounds.Terms && (core.Term > 1 || id == 1)) // At first, all are alike.
            Try(world, state, RaftMoveKind.TakeOver, id);
        if (core.Role != RaftRole.Leader)
            return;
        if (spent.Proposals < bounds.Proposals)
            Try(world, state with { Spent = spent with { Proposals = spent.Proposals + 1 } }, RaftMoveKind.Propose, id);
        if (bounds.Change.Length > 0 && !spent.IsChanged)
            Try(world, state with { Spent = spent with { IsChanged = true } }, RaftMoveKind.Change, id);
        if (spent.Ticks < bounds.Ticks)
            Try(world, state with { Spent = spent with { Ticks = spent.Ticks + 1 } }, RaftMoveKind.Tick, id);
    }

    private static RaftInput.ChangeMembers Change(string members) =>
        new(0, Array.ConvertAll(members.Split(' '), RaftWorld.MemberOf));

    private void Try(RaftWorld before, State state, RaftMoveKind kind, int at)
    {
        var move = new RaftMove(kind, (byte)at);
        RaftWorld world = before.Clone();
        try
        {
            Make(world, move);
        }
        catch (Exception failure)
        {
            throw new InvalidOperationException($"{failure.Message}\n{PathTo(state.Path)}, {move}", failure);
        }

        Enter(world, state, move);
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
            case RaftMoveKind.Start:
                world[move.At].Start();
                break;
            case RaftMoveKind.Persist:
                world[move.At].Persist(1);
                break;
            case RaftMoveKind.Crash:
                world[move.At].Crash();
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
        RaftMoveKind.Propose => new RaftInput.Propose(
            new Proposal[] { new(0, EntryKind.Command, new[] { (byte)core.Last.Index }) }),
        RaftMoveKind.Change => Change(bounds.Change),
        _ => RaftInput.Tick.Instance,
    };

    private void Enter(RaftWorld world, State state, RaftMove move)
    {
        if (!_seen.Add(world.Fingerprint() ^ state.Spent.Bits))
            return;
        _paths.Add((state.Path, move));
        if (_worlds.Count < MostWorldsKept)
            _worlds.Add(world);
        _next.Add(state with { Path = _paths.Count - 1 });
    }

    private RaftWorld WorldAt(int path)
    {
        if (path < _worlds.Count)
            return _worlds[path];
        var moves = new Stack<RaftMove>();
        for (; path >= _worlds.Count; path = _paths[path].Parent)
            moves.Push(_paths[path].Move);
        RaftWorld world = _worlds[path].Clone();
        foreach (RaftMove move in moves)
            Make(world, move);
        return world;
    }

    private string PathTo(int path)
    {
        var moves = new Stack<RaftMove>();
        for (; path > 0; path = _paths[path].Parent)
            moves.Push(_paths[path].Move);
        return string.Join(", ", moves);
    }

    private readonly record struct State(int Path, Spent Spent);

    /// <summary>What has happened of all that is bounded.</summary>
    private readonly record struct Spent(int Proposals, int Crashes, int Repeats, int Ticks, bool IsChanged)
    {
        public UInt128 Bits => (UInt128)(ulong)HashOf(this) << 64;

        private static long HashOf(Spent spent)
        {
            var hash = default(StateHash);
            hash.Add((spent.Proposals << 8) | spent.Crashes);
            hash.Add((spent.Repeats << 8) | spent.Ticks);
            hash.Add(spent.IsChanged ? 1 : 0);
            return (long)hash.Value;
        }
    }
}
