using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.VirtualIp.Ownership;

/// <summary>Options of a virtual IP whose owner an election in the tree decides.</summary>
public sealed class TreeOptions
{
    internal TreeOptions()
    {
    }

    /// <summary>The name of this process, for observers of the election. Default: host and process.</summary>
    public string Id { get; set; } = ContenderId.Default;

    /// <summary>
    /// Whether the owner hands the address over to a candidate with a higher priority. Default: false, the address
    /// stays until its owner fails or leaves.
    /// </summary>
    /// <remarks>
    /// If the interface of a candidate refuses the address, that candidate stands behind all others. This lasts until
    /// it has owned the address, or its priority changes.
    /// </remarks>
    public bool Preempts { get; set; }

    /// <summary>The options of an election that several virtual IPs share. Any of them can change a default.</summary>
    internal static TreeOptions OfGroup(IReadOnlyList<TreeOptions> all) => new()
    {
        Id = all.FirstOrDefault(static one => one.Id != ContenderId.Default)?.Id ?? ContenderId.Default,
        Preempts = all.Any(static one => one.Preempts),
    };
}
