namespace Coordination.Tree.Znodes;

/// <summary>
/// Brings the znodes of coming requests into the processor's caches. It changes nothing, and no result depends on it.
/// </summary>
internal interface ILookAhead
{
    /// <summary>Adds any text as a path. Call <see cref="Fetch"/> after the last one.</summary>
    void Add(ReadOnlySpan<char> path);

    /// <summary>Reads what the searches for the added paths will read.</summary>
    void Fetch();
}
