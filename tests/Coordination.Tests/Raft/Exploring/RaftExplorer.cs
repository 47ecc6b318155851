using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft.Exploring;

/// <summary>
/// Model checking of the code itself: breadth first through every order of the moves of <see cref="RaftGame"/>. Every
/// state is checked as a simulated one is. States that look the same from there on are entered once.
/// </summary>
/// <remarks>Of most states only the way to them is kept, as thousands of them would fill the memory.</remarks>
internal sealed class RaftExplorer(RaftBounds bounds)
{
    private readonly RaftGame _game = new(bounds);
    private readonly HashSet<UInt128> _seen = [];
    private readonly List<Path> _paths = []; // In the order of their lengths.

    // The state that was last needed at each depth. Neighbours in the list of paths share most of their ancestors.
    private readonly Dictionary<int, (int Path, RaftWorld World)> _line = [];

    public int States => _seen.Count;

    /// <summary>All states that this number of moves lead to were seen.</summary>
    public int Depth { get; private set; }

    /// <summary>Whether there is no state left within the bounds.</summary>
    public bool IsExhausted { get; private set; }

    /// <summary>The kinds of moves that have led to a new state.</summary>
    public IEnumerable<RaftMoveKind> KindsMade => _paths.Skip(1).Select(path => path.Move.Kind).Distinct();

    public void Explore(int mostStates)
    {
        _line[0] = (0, _game.Begin());
        Enter(_line[0].World, default);
        for (int next = 0; next < _paths.Count; Depth++)
        {
            for (int end = _paths.Count; next < end; next++)
            {
                Expand(next);
                if (States >= mostStates)
                    return;
            }
        }

        IsExhausted = true;
    }

    private void Expand(int path)
    {
        RaftWorld world = WorldAt(path, Depth);
        RaftSpending spent = _paths[path].Spent;
        foreach (RaftMove move in _game.MovesIn(world))
        {
            if (bounds.MostOf(move.Kind) is not { } most)
                Try(world, new Path(path, move, spent));
            else if (spent[move.Kind] < most)
                Try(world, new Path(path, move, spent.Add(move.Kind)));
        }
    }

    private void Try(RaftWorld before, Path path)
    {
        RaftWorld world;
        try
        {
            world = _game.After(before, path.Move);
            _game.CheckPreVote(world, path.Spent);
        }
        catch (Exception failure)
        {
            throw new InvalidOperationException($"{failure.Message}\n{Describe(path)}", failure);
        }

        Enter(world, path);
    }

    private void Enter(RaftWorld world, Path path)
    {
        if (_seen.Add(world.Fingerprint(bounds.IsOrderly) ^ path.Spent.Bits))
            _paths.Add(path);
    }

    private RaftWorld WorldAt(int path, int depth)
    {
        if (!_line.TryGetValue(depth, out (int Path, RaftWorld World) last) || last.Path != path)
            _line[depth] = last = (path, _game.After(WorldAt(_paths[path].Parent, depth - 1), _paths[path].Move));
        return last.World;
    }

    private string Describe(Path path) =>
        path.Parent == 0 ? $"{path.Move}" : $"{Describe(_paths[path.Parent])}, {path.Move}";

    private readonly record struct Path(int Parent, RaftMove Move, RaftSpending Spent);
}
