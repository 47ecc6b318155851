using Coordination.Work;

namespace Coordination.Testing.Contracts;

/// <summary>
/// One promise of every transport and ensemble, as data. Any test framework can run it, also against an ensemble of
/// your own. <see cref="ContractCases.All"/> has all cases.
/// </summary>
/// <param name="Name">The promise, as a sentence.</param>
/// <param name="Run">
/// Tests the promise below a path of its own. Throws <see cref="ContractBrokenException"/> if it is broken.
/// </param>
/// <param name="Needs">The features that the ensemble must have.</param>
/// <param name="Covers">The refusals that the case must cause. If one does not occur, the case fails.</param>
public sealed record ContractCase(
    string Name,
    Func<ContractContext, Task> Run,
    ContractNeeds Needs,
    IReadOnlyList<Refusal> Covers)
{
    /// <summary>Runs the case below a new path, which is deleted afterwards.</summary>
    /// <exception cref="ContractBrokenException">The promise is broken.</exception>
    /// <exception cref="ArgumentException">The host lacks a feature that the case needs.</exception>
    /// <example><code>
    /// await contract.RunAsync(new ContractHost(transport, CoordinationTime.Default, Offers)
    /// {
    ///     ShortTime = TimeSpan.FromSeconds(2),
    /// });
    /// </code></example>
    public async Task RunAsync(ContractHost host)
    {
        ArgumentNullException.ThrowIfNull(host);
        if ((Needs & ~host.Offers) != ContractNeeds.None)
            throw new ArgumentException($"'{Name}' needs {Needs}; the host offers {host.Offers}.", nameof(host));

        var context = new ContractContext(host, Needs);
        await using (context.ConfigureAwait(false))
        {
            var ended = new Completion<bool>(WorkScheduler.For(host.TimeProvider));
            ITimer limit = host.TimeProvider.CreateTimer(
                _ => ended.TrySetException(context.TimeIsUp()),
                state: null,
                host.Patience > TimeProviderExtensions.LongestTimer ? Timeout.InfiniteTimeSpan : host.Patience,
                Timeout.InfiniteTimeSpan);
            await using (limit.ConfigureAwait(false))
            {
                _ = RunAsync(context, ended);
                await ended.Task.ConfigureAwait(false);
            }
        }
    }

    /// <inheritdoc />
    public override string ToString() => Name;

    private void HoldToItsWord(Witness witness)
    {
        Refusal[] missed = [.. Covers.Except(witness.Refusals)];
        if (missed is not [])
            throw new ContractBrokenException($"The case did not cause these refusals: {string.Join(", ", missed)}.");
        // Another server may answer any request with the end of the session before it closes the connection.
        Refusal[] unknown = [.. witness.Refusals.Except(ContractTable.Refusals).Where(seen =>
            seen.Code is not (ErrorCode.SessionExpired or ErrorCode.SessionMoved or ErrorCode.UnknownSession))];
        if (unknown is not [])
            throw new ContractBrokenException($"{nameof(ContractTable)} does not know {string.Join(", ", unknown)}.");
    }

    // A late result is ignored, as the case has failed already.
    private async Task RunAsync(ContractContext context, Completion<bool> ended)
    {
        try
        {
            await context.BeginAsync().ConfigureAwait(false);
            await Run(context).ConfigureAwait(false);
            HoldToItsWord(context.Witness);
            await context.EndAsync().ConfigureAwait(false);
            ended.TrySetResult(true);
        }
        catch (Exception failure)
        {
            ended.TrySetException(failure);
        }
    }
}
