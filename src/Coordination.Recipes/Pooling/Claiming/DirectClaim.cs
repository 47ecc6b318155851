using Coordination.Recipes.Internal;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Choosing;
using Coordination.Recipes.Pooling.Records;
using Coordination.Work;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>A caller of this process that waits for a slice, or for another size of one.</summary>
/// <param name="path">The znode of the slice. No other claim ever has the same.</param>
/// <param name="record">The new slice with what is asked. For one that is there, only the question counts.</param>
/// <param name="isNew">Whether the slice is new.</param>
/// <param name="insists">Whether the claim goes on when it should go through an allocator.</param>
/// <param name="scheduler">The scheduler of the client.</param>
internal sealed class DirectClaim(
    ZPath path, SliceRecord record, bool isNew, bool insists, IWorkScheduler scheduler)
{
    // A transaction that was refused costs as much as several looks at a pool that others were changing.
    private const int CostOfMiss = 5;
    private const int MostCost = 3 * CostOfMiss;
    private const int MostCostOfInsisting = 50 * CostOfMiss;

    private int _cost;

    public ZPath Path => path;

    public bool IsNew => isNew;

    public bool Insists => insists;

    /// <summary>The change up to which everything must be known before the claim is decided. Default: none.</summary>
    public Zxid DecidedAfter { get; private init; }

    /// <summary>The last change of the slice that its holder knows. The book may not have it yet.</summary>
    public Zxid ChangedAt { get; init; }

    /// <summary>The answer, for the caller.</summary>
    public Completion<DirectAnswer> Answer { get; } = new(scheduler);

    /// <summary>How often another process was quicker.</summary>
    public int Misses { get; private set; }

    /// <summary>Whether a transaction that grants the claim may have been committed.</summary>
    public bool MayBeGranted { get; set; }

    /// <summary>Ends the claim by an error. Its caller deletes a new slice, but cannot take a new size back.</summary>
    public void Fail(Exception why) => Answer.TrySetException(
        MayBeGranted && !isNew && why is RequestRejectedException late ? LateRefusal.Of(late) : why);

    /// <summary>The claim was not decided. True if it is to be given up.</summary>
    /// <param name="isOvertaken">Whether another process was quicker. Else others were changing the pool.</param>
    public bool Miss(bool isOvertaken)
    {
        Misses += isOvertaken ? 1 : 0;
        _cost += isOvertaken ? CostOfMiss : 1;
        return _cost > (insists ? MostCostOfInsisting : MostCost);
    }

    /// <summary>Whether a refusal ends the claim. Others only send it another way.</summary>
    public bool IsEndedBy(ClaimRefusal refusal) => refusal == ClaimRefusal.Tenant
        || (refusal is ClaimRefusal.Capacity or ClaimRefusal.Quota && record.Ask?.Now == true);

    /// <summary>The same claim, to be decided with everything up to a change.</summary>
    public DirectClaim After(Zxid zxid) => new(path, record, isNew, insists, scheduler)
    {
        DecidedAfter = zxid,
        ChangedAt = ChangedAt,
        Misses = Misses,
        _cost = _cost,
    };

    /// <summary>What the claim asks; null if there is no such slice, or if another process keeps it.</summary>
    /// <param name="found">The slice in the tree; null if there is none.</param>
    public Wish? ToWish(SliceEntry? found)
    {
        if (isNew)
            return new Wish(SliceEntry.New(path, record), IsDirect: true, Misses);
        if (found is null || found.Record.Keeper != record.Keeper)
            return null;
        SliceRecord asked = found.Record.Copy();
        asked.Ask = record.Ask;
        return new Wish(found.With(asked), IsDirect: true, Misses);
    }

    /// <summary>
    /// Whether the slice has what is asked already: the transaction was committed, though its answer was lost.
    /// </summary>
    /// <param name="found">The slice in the tree.</param>
    public bool IsDone(SliceEntry found) => isNew || (found.ChangedAt > ChangedAt
        && found.Record.Keeper == record.Keeper && found.Held == record.Ask?.ToResources());
}
