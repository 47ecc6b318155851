using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Choosing;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>The callers of this process that wait for an answer. Only the loop of the desk uses them.</summary>
/// <param name="client">The client.</param>
/// <param name="release">Gives a slice back that nobody waits for any more.</param>
internal sealed class OpenClaims(ICoordinationClient client, Action<ZPath> release)
{
    private readonly Dictionary<ZPath, DirectClaim> _claims = [];
    private readonly DirectPause _pause = new(client.TimeProvider);

    public int Count => _claims.Count;

    public void Add(DirectClaim claim) => _claims[claim.Path] = claim;

    /// <summary>Drops the claims whose callers have gone, and answers those that the tree shows as granted.</summary>
    public void Update(PoolBook book)
    {
        ICoordinationSession session = client.Session;
        foreach (DirectClaim claim in _claims.Values.ToArray())
        {
            if (claim.Answer.IsDecided)
            {
                _claims.Remove(claim.Path);
                GiveBack(claim);
            }
            else if (book.FindSlice(claim.Path) is { } found && claim.IsDone(found))
            {
                // The transaction was committed, and its answer was lost; perhaps with the session of the slice.
                bool isOwn = found.Owner == SessionId.None || found.Owner == session.Id;
                Answer(claim, isOwn ? ClaimRefusal.None : ClaimRefusal.Conflict, found, session);
            }
        }
    }

    /// <summary>What the claims ask.</summary>
    /// <param name="book">The book.</param>
    /// <param name="settled">The change up to which everything is known.</param>
    /// <param name="isAllocator">Whether this process is the allocator. Else claims stand behind those that wait in
    /// the tree.</param>
    public List<Wish> ToWishes(PoolBook book, Zxid settled, bool isAllocator)
    {
        var wishes = new List<Wish>();
        bool makesWay = !isAllocator && _claims.Count > 0;
        bool isLine = makesWay && book.Asks.Any(static ask => ask.Record.Ask?.Now != true);
        bool pauses = makesWay && !isLine && _pause.Advance(book.Asks);
        foreach (DirectClaim claim in _claims.Values.ToArray())
        {
            if (claim.DecidedAfter > settled || (pauses && !claim.Insists))
                continue;
            if (isLine && !claim.Insists)
                Refuse(claim.Path, ClaimRefusal.Conflict);
            else if (claim.ToWish(book.FindSlice(claim.Path)) is { } wish)
                wishes.Add(wish);
            else
                Miss(claim.Path, isOvertaken: true); // The slice has gone, or its event is late.
        }

        return wishes;
    }

    /// <summary>A claim was granted, and the transaction was sent in a session.</summary>
    public void Grant(SliceEntry slice, ICoordinationSession session) =>
        Answer(_claims[slice.Path], ClaimRefusal.None, slice, session);

    /// <summary>The outcome of the transaction that grants a claim is unknown.</summary>
    public void Doubt(ZPath path) => _claims[path].MayBeGranted = true;

    public void Refuse(ZPath path, ClaimRefusal refusal) =>
        Answer(_claims[path], refusal, slice: null, client.Session);

    /// <summary>
    /// A claim was not decided. After some misses it is given up, to go through the allocator instead. That holds for
    /// the allocator's own claims too, because the others make way only for claims in the tree.
    /// </summary>
    /// <param name="path">The znode of the slice.</param>
    /// <param name="isOvertaken">Whether another process was quicker.</param>
    public void Miss(ZPath path, bool isOvertaken)
    {
        if (_claims[path].Miss(isOvertaken))
            Refuse(path, ClaimRefusal.Conflict);
    }

    /// <summary>One claim cannot be granted: the client may not write what it needs.</summary>
    public void Fail(ZPath path, Exception why)
    {
        if (_claims.Remove(path, out DirectClaim? claim))
            claim.Fail(why);
    }

    public void Fail(Exception why)
    {
        foreach (DirectClaim claim in _claims.Values)
            claim.Fail(why);
        _claims.Clear();
    }

    private void Answer(
        DirectClaim claim, ClaimRefusal refusal, SliceEntry? slice, ICoordinationSession session)
    {
        _claims.Remove(claim.Path);
        if (!claim.Answer.TrySetResult(new DirectAnswer(refusal, slice, session, claim.Misses)))
            GiveBack(claim);
    }

    // The caller gave up while the transaction was on its way.
    private void GiveBack(DirectClaim claim)
    {
        if (claim.IsNew)
            release(claim.Path);
    }
}
