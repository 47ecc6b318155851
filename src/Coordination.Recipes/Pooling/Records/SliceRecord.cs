namespace Coordination.Recipes.Pooling.Records;

/// <summary>
/// A slice, with the amounts that it has; or a claim that waits, which has no host yet. Each grant names the zxids at
/// which its host and its tenant came. If one of them has gone since, the slice is not charged to a later one of the
/// same name.
/// </summary>
internal sealed class SliceRecord : AmountsRecord
{
    public string Tenant { get; set; } = "";

    public long? TenantSince { get; set; }

    public string? Host { get; set; }

    public long? HostSince { get; set; }

    /// <summary>Null for 0.</summary>
    public int? Priority { get; set; }

    public string? Group { get; set; }

    /// <summary>How long the slice stays after the last write of its znode, ms; null if it ends with its session.
    /// </summary>
    public long? KeepMs { get; set; }

    /// <summary>The process that keeps the slice; null if the slice ends with its session.</summary>
    public string? Keeper { get; set; }

    /// <summary>What an allocator is to answer; null if nothing is asked.</summary>
    public AskRecord? Ask { get; set; }

    /// <summary>The answer to the last question if it was refused.</summary>
    public string? Refused { get; set; }

    /// <summary>
    /// True if the claim was refused because the allocator may not write the tenant. <see cref="Refused"/> is
    /// <c>Tenant</c> then, which also ends the claim of a version that does not know this property.
    /// </summary>
    public bool? Denied { get; set; }

    /// <summary>The ids of the slices that were ended to make room for this one.</summary>
    public IReadOnlyList<string>? Preempted { get; set; }

    public SliceRecord Copy() => (SliceRecord)MemberwiseClone();
}
