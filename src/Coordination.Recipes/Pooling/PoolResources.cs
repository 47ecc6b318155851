using System.Collections.Immutable;

namespace Coordination.Recipes.Pooling;

/// <summary>
/// An amount of each resource: the capacity of a host, the size of a slice or the quota of a tenant. Two values are
/// equal if all their amounts are.
/// </summary>
public sealed record PoolResources
{
    /// <summary>The greatest amount of one resource that a host can offer or a slice can have.</summary>
    public const long MaxAmount = 1_000_000_000_000;

    // Many of them share one transaction, and the servers limit its length.
    private const int MostNameLength = 1 << 16;

    /// <summary>Nothing of any resource.</summary>
    public static PoolResources None { get; } = new();

    /// <summary>
    /// No limit for any resource. For a quota, change the resources that have a limit:
    /// <c>PoolResources.Unlimited with { CpuMillis = 8_000 }</c>.
    /// </summary>
    public static PoolResources Unlimited { get; } = Of(null, null, null, null, null, long.MaxValue);

    /// <summary>Processor time in thousandths of a core. Default: 0.</summary>
    public long CpuMillis { get; init; }

    /// <summary>Memory in MiB. Default: 0.</summary>
    public long MemoryMiB { get; init; }

    /// <summary>Disk space in MiB. Default: 0.</summary>
    public long DiskMiB { get; init; }

    /// <summary>Network bandwidth in Mbit/s. Default: 0.</summary>
    public long NetworkMbps { get; init; }

    /// <summary>Further resources by their names, such as <c>gpu</c>, in units of your own. Default: none.</summary>
    public IReadOnlyDictionary<string, long> Extras { get; init; } = ImmutableDictionary<string, long>.Empty;

    /// <summary>
    /// Whether a quota has no limit for the further resources that <see cref="Extras"/> does not name, as with
    /// <see cref="Unlimited"/>. Default: false, which allows none of them.
    /// </summary>
    public bool AllowsOtherExtras
    {
        get => Unnamed != 0;
        init => Unnamed = value ? long.MaxValue : 0;
    }

    // The amount of each further resource that is not named.
    private long Unnamed { get; init; }

    /// <inheritdoc />
    public bool Equals(PoolResources? other) =>
        other is not null
        && CpuMillis == other.CpuMillis && MemoryMiB == other.MemoryMiB && DiskMiB == other.DiskMiB
        && NetworkMbps == other.NetworkMbps && Unnamed == other.Unnamed && Extras.Count == other.Extras.Count
        && Extras.All(extra => other.Extras.TryGetValue(extra.Key, out long amount) && amount == extra.Value);

    /// <inheritdoc />
    public override int GetHashCode() =>
        HashCode.Combine(CpuMillis, MemoryMiB, DiskMiB, NetworkMbps, Unnamed, Extras.Count);

    /// <summary>
    /// Divides each amount by that of a total: 0.5 is half of it. The keys are <c>cpu</c>, <c>mem</c>, <c>disk</c>,
    /// <c>net</c> and the names of <see cref="Extras"/>. Resources of which the total has nothing are left out.
    /// </summary>
    public IReadOnlyDictionary<string, double> PartsOf(PoolResources total)
    {
        ArgumentNullException.ThrowIfNull(total);
        var parts = new Dictionary<string, double>(StringComparer.Ordinal);
        foreach ((string name, long amount) in total.Extras)
            parts[name] = Part(AmountOf(name), amount);
        (string Name, long Amount, long Total)[] named =
        [
            ("cpu", CpuMillis, total.CpuMillis), ("mem", MemoryMiB, total.MemoryMiB),
            ("disk", DiskMiB, total.DiskMiB), ("net", NetworkMbps, total.NetworkMbps),
        ];
        foreach ((string name, long amount, long all) in named.Where(static one => one.Total > 0))
            parts[name] = Part(amount, all);
        return parts;
    }

    /// <summary>Makes a value of amounts that may be missing.</summary>
    /// <param name="cpuMillis">Processor time.</param>
    /// <param name="memoryMiB">Memory.</param>
    /// <param name="diskMiB">Disk space.</param>
    /// <param name="networkMbps">Network bandwidth.</param>
    /// <param name="extras">Further resources.</param>
    /// <param name="missing">The amount of each resource that is missing: 0, or no limit.</param>
    internal static PoolResources Of(
        long? cpuMillis, long? memoryMiB, long? diskMiB, long? networkMbps, IReadOnlyDictionary<string, long>? extras,
        long missing) => new()
        {
            CpuMillis = Math.Max(0, cpuMillis ?? missing),
            MemoryMiB = Math.Max(0, memoryMiB ?? missing),
            DiskMiB = Math.Max(0, diskMiB ?? missing),
            NetworkMbps = Math.Max(0, networkMbps ?? missing),
            Extras = extras?.ToDictionary(static extra => extra.Key, static extra => Math.Max(0, extra.Value))
                ?? (IReadOnlyDictionary<string, long>)ImmutableDictionary<string, long>.Empty,
            Unnamed = missing,
        };

    /// <summary>The same amounts, and nothing of the further resources that are not named.</summary>
    internal PoolResources WithoutOthers() => this with { Unnamed = 0 };

    /// <summary>The amount of a further resource.</summary>
    internal long AmountOf(string extra) => Extras.TryGetValue(extra, out long amount) ? amount : Unnamed;

    internal PoolResources Plus(PoolResources other) => With(other, sign: 1);

    internal PoolResources Minus(PoolResources other) => With(other, sign: -1);

    /// <summary>The greater amount of each resource.</summary>
    internal PoolResources OrMore(PoolResources other) => new()
    {
        CpuMillis = Math.Max(CpuMillis, other.CpuMillis),
        MemoryMiB = Math.Max(MemoryMiB, other.MemoryMiB),
        DiskMiB = Math.Max(DiskMiB, other.DiskMiB),
        NetworkMbps = Math.Max(NetworkMbps, other.NetworkMbps),
        Extras = Extras.Keys.Union(other.Extras.Keys).ToDictionary(
            static name => name, name => Math.Max(AmountOf(name), other.AmountOf(name)), StringComparer.Ordinal),
        Unnamed = Math.Max(Unnamed, other.Unnamed),
    };

    /// <summary>Whether there is at least as much of every resource as is needed.</summary>
    internal bool Covers(PoolResources need) =>
        need.CpuMillis <= CpuMillis && need.MemoryMiB <= MemoryMiB && need.DiskMiB <= DiskMiB
        && need.NetworkMbps <= NetworkMbps
        && (need.Extras.Count == 0 || need.Extras.All(extra => extra.Value <= AmountOf(extra.Key)));

    /// <summary>The part that this is of a total: that of the resource of which it is the greatest.</summary>
    internal double ShareOf(PoolResources total)
    {
        double share = Math.Max(
            Math.Max(Part(CpuMillis, total.CpuMillis), Part(MemoryMiB, total.MemoryMiB)),
            Math.Max(Part(DiskMiB, total.DiskMiB), Part(NetworkMbps, total.NetworkMbps)));
        return Extras.Count == 0
            ? share : Math.Max(share, Extras.Max(extra => Part(extra.Value, total.AmountOf(extra.Key))));
    }

    /// <exception cref="ArgumentException">An amount is out of range, or the names are too long.</exception>
    internal void Validate(string name, long most = MaxAmount)
    {
        ArgumentNullException.ThrowIfNull(Extras, name);
        foreach (long amount in (long[])[CpuMillis, MemoryMiB, DiskMiB, NetworkMbps, .. Extras.Values])
        {
            if (amount < 0 || amount > most)
                throw new ArgumentException($"An amount is {amount}; it must be from 0 to {most}.", name);
        }

        long length = Extras.Count == 0 ? 0 : Extras.Keys.Sum(static extra => (long)extra.Length);
        if (length > MostNameLength)
        {
            throw new ArgumentException(
                $"The names in Extras have {length} characters; they may have {MostNameLength} together.", name);
        }
    }

    private static double Part(long amount, long total) =>
        amount <= 0 ? 0 : total <= 0 ? 1 : (double)amount / total;

    private PoolResources With(PoolResources other, int sign) => new()
    {
        CpuMillis = CpuMillis + (sign * other.CpuMillis),
        MemoryMiB = MemoryMiB + (sign * other.MemoryMiB),
        DiskMiB = DiskMiB + (sign * other.DiskMiB),
        NetworkMbps = NetworkMbps + (sign * other.NetworkMbps),
        Extras = other.Extras.Count == 0 ? Extras : ExtrasWith(other, sign),
        Unnamed = Unnamed,
    };

    private Dictionary<string, long> ExtrasWith(PoolResources other, int sign)
    {
        Dictionary<string, long> sum = Extras.ToDictionary(StringComparer.Ordinal);
        foreach ((string name, long amount) in other.Extras)
        {
            long rest = AmountOf(name) + (sign * amount);
            if (rest == 0)
                sum.Remove(name);
            else
                sum[name] = rest;
        }

        return sum;
    }
}
