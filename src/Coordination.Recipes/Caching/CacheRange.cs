namespace Coordination.Recipes.Caching;

/// <summary>Tells which znodes a cache holds, and which it must read to find them.</summary>
internal sealed class CacheRange(ZPath root, CacheScope scope, Func<ZPath, bool>? filter)
{
    public ZPath Root { get; } = root;

    /// <inheritdoc cref="CacheOptions.KnownPaths" />
    public IReadOnlySet<ZPath>? KnownPaths { get; init; }

    /// <summary>Whether the cache needs more than the root.</summary>
    public bool IsRecursive => scope != CacheScope.Znode;

    /// <summary>Whether a znode belongs into the cache.</summary>
    /// <param name="path">The znode: the root, or one below it.</param>
    public bool Holds(ZPath path)
    {
        bool isInScope = scope switch
        {
            CacheScope.Znode => path == Root,
            CacheScope.Children => path != Root && path.Parent == Root,
            _ => true,
        };
        if (!isInScope || filter is null)
            return isInScope;

        // The znodes below one that is left out are left out too.
        for (ZPath at = path; at != Root; at = at.Parent)
        {
            if (!Passes(filter, at))
                return false;
        }

        return scope == CacheScope.Children || Passes(filter, Root);
    }

    /// <summary>Whether the cache needs the children of a znode.</summary>
    public bool Lists(ZPath path) => scope switch
    {
        CacheScope.Znode => false,
        CacheScope.Children => path == Root,
        _ => true,
    };

    // An exception of the filter must not be taken for one of the client.
    private static bool Passes(Func<ZPath, bool> filter, ZPath path)
    {
        try
        {
            return filter(path);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            throw new FilterFailedException(failure);
        }
    }

    /// <summary>Carries an exception of <see cref="CacheOptions.Filter"/> to the end of the cache.</summary>
    internal sealed class FilterFailedException(Exception failure) : Exception(message: null, failure)
    {
        /// <summary>The exception that the filter has thrown.</summary>
        public Exception Failure => InnerException!; // Not null: the constructor is given it.
    }
}
