namespace Coordination.Testing;

/// <summary>
/// Checks a history. Every check throws if a promise was broken, and names the operations that broke it.
/// </summary>
public sealed class HistoryChecks
{
    internal const string NothingHeld =
        "There is nothing to check: no holding was recorded. After a lease is acquired, call "
        + "History.Hold(process, resource, lease), and dispose what it returns when the lease is given back.";

    private readonly History _history;

    /// <summary>Checks this history. Each check covers what is recorded when it is called.</summary>
    public HistoryChecks(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        _history = history;
    }

    /// <summary>
    /// Checks that no resource had two holders at a time, and that its fencing token grew with every grant. Holdings
    /// are compared whenever the history records anything.
    /// </summary>
    /// <exception cref="CheckFailedException">
    /// Two valid holdings overlap, or a token did not grow. Also thrown if no holding was ever recorded (see
    /// <see cref="History.Hold(string, string, ILease)"/>), as then nothing was checked.
    /// </exception>
    public void MutualExclusion()
    {
        if (_history.Holdings.Count == 0)
            throw new CheckFailedException(NothingHeld);
        foreach (IGrouping<string, Holding> resource in _history.Grants.GroupBy(holding => holding.Resource))
        {
            Holding? before = null;
            foreach (Holding holding in resource)
            {
                if (holding.Overlaps is { } other)
                    throw new CheckFailedException($"Two hold '{resource.Key}' at a time: {other}, and {holding}.");
                if (before is not null && holding.FencingToken <= before.FencingToken)
                    throw new CheckFailedException(
                        $"The fencing token of '{resource.Key}' did not grow: {before}, then {holding}.");
                before = holding;
            }
        }
    }

    /// <summary>
    /// Checks linearizability. Every key must have one order of its operations that respects real time and explains all
    /// answers. On a cluster a plain read may return a slightly old value, so if <see cref="History.HasReplicas"/> is
    /// set, only reads with <see cref="ReadConsistency.Linearizable"/> count.
    /// </summary>
    /// <param name="model">The behaviour of one key: see <see cref="Models"/>.</param>
    /// <exception cref="CheckFailedException">Some key has no such order.</exception>
    public void Linearizable(SequentialModel model)
    {
        ArgumentNullException.ThrowIfNull(model);
        foreach (IGrouping<string, HistoryOperation> key in _history.Operations.GroupBy(operation => operation.Key))
        {
            HistoryOperation[] judged = [.. key.Where(operation => !operation.MayBeLate && model.Covers(operation))];
            if (judged.Length > 0 && model.CoversKey([.. key]) && model.FindFault(judged) is { } fault)
                throw new CheckFailedException($"'{key.Key}' is not linearizable as a {model.Name}: {fault}");
        }
    }
}
