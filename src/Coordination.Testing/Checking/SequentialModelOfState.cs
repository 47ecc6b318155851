namespace Coordination.Testing;

/// <summary>
/// A model with a state. Derive from it to describe an object of your own, and pass it to
/// <see cref="HistoryChecks.Linearizable"/>.
/// </summary>
/// <typeparam name="TState">The state of one key: an immutable value.</typeparam>
public abstract class SequentialModel<TState> : SequentialModel
    where TState : IEquatable<TState>
{
    /// <summary>The state before all operations.</summary>
    public abstract TState Initial { get; }

    /// <summary>
    /// Applies an operation to a state. For an answered operation: returns false if this state would have given another
    /// answer. For an open one: applies it and returns true.
    /// </summary>
    public abstract bool TryStep(TState state, HistoryOperation operation, out TState next);

    /// <summary>
    /// Returns whether an answered operation never changes the state, such as a read or a refused write. A write of the
    /// value that happens to be there is not such an operation. Default: false. True keeps the exact search
    /// fast if many operations overlap. A wrong true makes the check refuse correct histories.
    /// </summary>
    public virtual bool ChangesNothing(HistoryOperation operation) => false;

    /// <summary>
    /// Returns a test of whether an open operation may have made a step, in view of the answered ones. Default: always
    /// true. Excluding impossible steps makes the search fast. Excluding a possible step makes the check wrong.
    /// </summary>
    /// <param name="operations">All operations of the key.</param>
    /// <returns>A function of the states before and after the step.</returns>
    protected internal virtual Func<TState, TState, bool> Possibilities(IReadOnlyList<HistoryOperation> operations) =>
        static (_, _) => true;

    /// <inheritdoc />
    public sealed override string? FindFault(IReadOnlyList<HistoryOperation> operations)
    {
        var quick = new LinearizationSearch<TState>(this, operations, guesses: true);
        string? fault = quick.FindFault();
        return fault is not null && quick.HasGuessed
            ? new LinearizationSearch<TState>(this, operations, guesses: false).FindFault()
            : fault;
    }

    /// <summary>
    /// Returns the <see cref="Possibilities"/>, and a key for each open operation; null for none. If two have equal
    /// keys, no answer shows which of them has happened.
    /// </summary>
    internal virtual (Func<TState, TState, bool> IsPossible, Func<HistoryOperation, object?> LikenessOf) Hints(
        IReadOnlyList<HistoryOperation> operations) => (Possibilities(operations), static _ => null);
}
