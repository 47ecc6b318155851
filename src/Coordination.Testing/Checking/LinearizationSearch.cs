namespace Coordination.Testing;

/// <summary>
/// Looks for an order of operations that respects real time and explains all answers. If an operation returned before
/// another was invoked, it comes first. A sequential model must give the recorded answers in that order.
/// </summary>
/// <remarks>
/// The search is that of Wing and Gong ("Testing and Verifying Concurrent Objects", 1993). It is depth first, and
/// places one operation at a time that no other must precede. The memo is that of Lowe ("Testing for linearizability",
/// 2017): a set of placed operations with a state is entered once. Two rules keep the search small (RAFT.md §10.3).
/// First: if an answered operation fits the present state and <see cref="SequentialModel{TState}.ChangesNothing"/>, it
/// is placed at once and never reconsidered. Every order that continues from here stays valid when that operation moves
/// to the front. Second: an open operation, which has an unknown outcome, is placed only if it changes something and
/// the model does not rule it out. It need not be placed at all, and answered operations are tried first. Of open
/// operations that no answer tells apart, only the oldest is tried. It may be placed wherever the others may.
/// <para>A search that guesses applies the first rule to each operation that leaves the present state as it is. That
/// is fast for a model that does not tell its reads, and an order that it finds is valid. But it can miss an order in
/// which a write of the present value comes later.</para>
/// </remarks>
internal sealed class LinearizationSearch<TState>
    where TState : IEquatable<TState>
{
    private readonly SequentialModel<TState> _model;
    private readonly bool _guesses;
    private readonly Func<TState, TState, bool> _isPossible;
    private readonly HistoryOperation[] _answered;
    private readonly HistoryOperation[] _open;
    private readonly int[] _olderAlike; // For each open operation the index of the last one like it; -1 for none.
    private readonly PlacedSet _placedAnswered;
    private readonly PlacedSet _placedOpen;
    private readonly HashSet<Configuration> _entered = [];
    private readonly Stack<Frame> _frames = [];
    private readonly Stack<int> _order = []; // Answered operations by index, open ones by the complement of theirs.
    private int _deepest = -1;
    private HistoryOperation[] _deepestMissing = [];
    private TState _deepestState;

    public LinearizationSearch(SequentialModel<TState> model, IReadOnlyList<HistoryOperation> operations, bool guesses)
    {
        (_model, _guesses) = (model, guesses);
        _deepestState = model.Initial;
        (_isPossible, Func<HistoryOperation, object?> likenessOf) = model.Hints(operations);
        _answered = [.. operations.Where(o => o.Status == OperationStatus.Answered).OrderBy(o => o.InvokedIndex)];
        _open = [.. operations.Where(o => o.Status == OperationStatus.Open).OrderBy(o => o.InvokedIndex)];
        _olderAlike = FindOlderAlike(_open, likenessOf);
        _placedAnswered = new PlacedSet(_answered.Length);
        _placedOpen = new PlacedSet(_open.Length);
    }

    /// <summary>Whether the search has guessed. A fault that it then reports is not certain.</summary>
    public bool HasGuessed { get; private set; }

    /// <summary>
    /// Returns null if there is an order; else describes the operations that the longest attempt could not place.
    /// </summary>
    public string? FindFault()
    {
        if (TryEnter(_model.Initial))
            return null;
        while (_frames.TryPeek(out Frame? frame))
        {
            Undo(frame.OrderLength);
            if (frame.TryTakeNext(out Step step))
            {
                Place(step.Operation);
                if (TryEnter(step.After))
                    return null;
            }
            else
            {
                _frames.Pop();
            }
        }

        return $"the longest order found places {_deepest} of {_answered.Length} answered operations; "
            + $"then none of these fits: "
            + $"{string.Join("; ", (IEnumerable<HistoryOperation>)_deepestMissing)}; in the state {_deepestState}.";
    }

    private static int[] FindOlderAlike(HistoryOperation[] open, Func<HistoryOperation, object?> likenessOf)
    {
        var last = new Dictionary<object, int>();
        int[] older = new int[open.Length];
        for (int i = 0; i < open.Length; i++)
        {
            object likeness = likenessOf(open[i]) ?? open[i];
            older[i] = last.GetValueOrDefault(likeness, -1);
            last[likeness] = i;
        }

        return older;
    }

    // Places the operations that can be placed at once. Returns true when all answered ones are placed. Otherwise
    // pushes the branches of this configuration, unless it was entered before.
    private bool TryEnter(TState state)
    {
        while (TryPlaceAtOnce(state))
        {
        }

        if (_placedAnswered.Count == _answered.Length)
            return true;
        if (!_entered.Add(new Configuration(_placedAnswered.Snapshot(), _placedOpen.Snapshot(), state)))
            return false;

        RememberDeepest(state);
        _frames.Push(new Frame(FindSteps(state), _order.Count));
        return false;
    }

    private bool TryPlaceAtOnce(TState state)
    {
        long bound = long.MaxValue;
        bool any = false;
        for (int i = _placedAnswered.FirstMissing; i < _answered.Length && _answered[i].InvokedIndex < bound; i++)
        {
            if (_placedAnswered.Contains(i))
                continue;
            bound = Math.Min(bound, _answered[i].AnsweredIndex);
            bool isCertain = _model.ChangesNothing(_answered[i]);
            if (!(isCertain || _guesses)
                || !_model.TryStep(state, _answered[i], out TState next) || !next.Equals(state))
                continue;
            HasGuessed |= !isCertain;
            Place(i);
            any = true;
        }

        return any;
    }

    private List<Step> FindSteps(TState state)
    {
        var steps = new List<Step>();
        long bound = long.MaxValue;
        for (int i = _placedAnswered.FirstMissing; i < _answered.Length && _answered[i].InvokedIndex < bound; i++)
        {
            if (_placedAnswered.Contains(i))
                continue;
            bound = Math.Min(bound, _answered[i].AnsweredIndex);
            if (_model.TryStep(state, _answered[i], out TState next))
                steps.Add(new Step(i, next));
        }

        for (int i = _placedOpen.FirstMissing; i < _open.Length && _open[i].InvokedIndex < bound; i++)
        {
            if (_placedOpen.Contains(i) || (_olderAlike[i] >= 0 && !_placedOpen.Contains(_olderAlike[i])))
                continue;
            if (_model.TryStep(state, _open[i], out TState next) && !next.Equals(state) && _isPossible(state, next))
                steps.Add(new Step(~i, next));
        }

        return steps;
    }

    private void RememberDeepest(TState state)
    {
        if (_placedAnswered.Count <= _deepest)
            return;
        const int Told = 5;
        _deepest = _placedAnswered.Count;
        _deepestMissing = [.. _answered.Where((_, i) => !_placedAnswered.Contains(i)).Take(Told)];
        _deepestState = state;
    }

    private void Place(int operation)
    {
        _order.Push(operation);
        if (operation >= 0)
            _placedAnswered.Add(operation);
        else
            _placedOpen.Add(~operation);
    }

    private void Undo(int length)
    {
        while (_order.Count > length)
        {
            int operation = _order.Pop();
            if (operation >= 0)
                _placedAnswered.Remove(operation);
            else
                _placedOpen.Remove(~operation);
        }
    }

    private readonly record struct Step(int Operation, TState After);

    private readonly record struct Configuration(PlacedSetSnapshot Answered, PlacedSetSnapshot Open, TState State);

    /// <summary>A configuration that was entered, with the steps that are left to try.</summary>
    private sealed class Frame(List<Step> steps, int orderLength)
    {
        private int _next;

        /// <summary>The number of operations placed here.</summary>
        public int OrderLength => orderLength;

        public bool TryTakeNext(out Step step)
        {
            step = _next < steps.Count ? steps[_next] : default;
            return _next++ < steps.Count;
        }
    }
}
