namespace Coordination.Calls;

/// <summary>
/// Deletes a znode with all below it, step by step, as there may be any number. Other clients may put back what was
/// deleted, as those do that wait in a line, and neither side would ever win. So what is there after the first pass is
/// deleted in one transaction, which leaves nobody a moment between two steps.
/// </summary>
/// <param name="client">The client.</param>
/// <param name="options">Choices for each call.</param>
/// <param name="cancellationToken">Stops the waiting, not what was sent.</param>
internal sealed class TreeDeletion(
    ICoordinationClient client, RequestOptions? options, CancellationToken cancellationToken)
{
    /// <summary>Znodes that one transaction deletes.</summary>
    public const int MostAtOnce = 1_000;

    /// <summary>Characters of their paths: with these the request is short enough for every server.</summary>
    private const int MostCharacters = 100_000;

    /// <summary>Requests that are sent together, so that a far client needs few round trips.</summary>
    private const int MostUnanswered = 100;

    /// <summary>The same for the first lists of children, which may be long.</summary>
    private const int MostLists = 10;

    /// <summary>Attempts at a znode that gets new children, after which the deletion fails.</summary>
    private const int MostAttempts = 100;

    private readonly ReadOptions? _reading = options is null
        ? null : new ReadOptions { FailFast = options.FailFast, Deadline = options.Deadline };

    /// <summary>Deletes a znode with all below it; false where there is none.</summary>
    public async ValueTask<bool> RunAsync(ZPath path)
    {
        ErrorCode code = await TryDeleteAsync(path).ConfigureAwait(false);
        if (code == ErrorCode.NotEmpty)
            await DeleteParentsAsync([path]).ConfigureAwait(false);
        return code != ErrorCode.NoNode;
    }

    private async ValueTask DeleteParentsAsync(ZPath[] parents)
    {
        await DeleteChildrenAsync(parents).ConfigureAwait(false);
        foreach (ZPath refilled in await DeleteLeavesAsync(parents).ConfigureAwait(false))
            await DeleteRefilledAsync(refilled).ConfigureAwait(false);
    }

    private async ValueTask DeleteChildrenAsync(ZPath[] parents)
    {
        foreach (ZPath[] children in (await ListAsync(parents).ConfigureAwait(false)).Chunk(MostUnanswered))
        {
            foreach (ZPath[] full in (await DeleteLeavesAsync(children).ConfigureAwait(false)).Chunk(MostLists))
                await DeleteParentsAsync(full).ConfigureAwait(false);
        }
    }

    private async ValueTask DeleteRefilledAsync(ZPath path)
    {
        for (int attempt = 0; attempt < MostAttempts; attempt++)
        {
            bool? isDone = await TryAtOnceAsync(path).ConfigureAwait(false);
            if (isDone == false)
                await DeleteChildrenAsync([path]).ConfigureAwait(false);
            if (isDone == true || await TryDeleteAsync(path).ConfigureAwait(false) != ErrorCode.NotEmpty)
                return;
        }

        throw RequestRejectedException.Because(ErrorCode.NotEmpty, path, "other clients keep creating znodes below it");
    }

    /// <summary>Deletes the znodes without children. Returns the others.</summary>
    private async ValueTask<ZPath[]> DeleteLeavesAsync(ZPath[] paths)
    {
        ErrorCode[] codes = await AskTogetherAsync(paths, TryDeleteAsync).ConfigureAwait(false);
        return [.. paths.Where((_, i) => codes[i] == ErrorCode.NotEmpty)];
    }

    // A client or a server without room for all requests may still take one at a time.
    private static async ValueTask<T[]> AskTogetherAsync<T>(ZPath[] paths, Func<ZPath, Task<T>> ask)
    {
        Task<T>[] calls = [.. paths.Select(ask)];
        await Task.WhenAll((Task[])calls).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var answers = new T[paths.Length];
        for (int i = 0; i < paths.Length; i++)
        {
            bool hadNoRoom =
                calls[i].Exception?.InnerException is RequestRejectedException { Code: ErrorCode.ThrottledOp };
            answers[i] = await (hadNoRoom ? ask(paths[i]) : calls[i]).ConfigureAwait(false);
        }

        return answers;
    }

    private async Task<ErrorCode> TryDeleteAsync(ZPath path)
    {
        try
        {
            await client.DeleteAsync(path, version: -1, options, cancellationToken).ConfigureAwait(false);
            return ErrorCode.Ok;
        }
        catch (RequestRejectedException refused) when (refused.Code is ErrorCode.NoNode or ErrorCode.NotEmpty)
        {
            return refused.Code;
        }
    }

    private async ValueTask<IEnumerable<ZPath>> ListAsync(ZPath[] parents) =>
        (await AskTogetherAsync(parents, ChildrenOfAsync).ConfigureAwait(false)).SelectMany(static some => some);

    private async Task<IEnumerable<ZPath>> ChildrenOfAsync(ZPath path)
    {
        try
        {
            ZChildren children = await client.GetChildrenAsync(path, _reading, cancellationToken).ConfigureAwait(false);
            return children.Names.Select(name => path / name);
        }
        catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
        {
            return [];
        }
    }

    /// <summary>Deletes all in one transaction.</summary>
    /// <returns>Whether it is done. False if there is too much, or if the ensemble refuses it: then the single steps
    /// tell what is wrong. Null if others have changed something meanwhile, so that another look is needed.</returns>
    private async ValueTask<bool?> TryAtOnceAsync(ZPath path)
    {
        try
        {
            if (await TryListAsync(path).ConfigureAwait(false) is not { } znodes)
                return false;
            ICoordinationTransaction transaction = client.Transaction();
            for (int i = znodes.Count - 1; i >= 0; i--) // Children before their parents.
                transaction.Delete(znodes[i]);
            await transaction.CommitAsync(options, cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (RequestRejectedException refused)
        {
            bool isOvertaken = refused.Code is ErrorCode.NotEmpty or ErrorCode.NoNode;
            return isOvertaken ? null : false;
        }
    }

    /// <summary>A znode and all below it, each behind its parent; null if there are too many.</summary>
    private async ValueTask<List<ZPath>?> TryListAsync(ZPath path)
    {
        List<ZPath> znodes = [path];
        for (int next = 0; next < znodes.Count;)
        {
            ZPath[] parents = [.. znodes.Skip(next).Take(MostUnanswered)];
            next += parents.Length;
            znodes.AddRange((await ListAsync(parents).ConfigureAwait(false)).Take(MostAtOnce));
            if (znodes.Count > MostAtOnce || znodes.Sum(static znode => (long)znode.Value.Length) > MostCharacters)
                return null;
        }

        return znodes;
    }
}
