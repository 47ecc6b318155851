using Coordination.Tree.Znodes;

namespace Coordination.Tree.Quotas;

/// <summary>Counts the znodes and bytes below every znode with a quota, and checks writes against it.</summary>
/// <remarks>
/// A quota on <c>/a/b</c> is the znode <c>/zookeeper/quota/a/b/zookeeper_limits</c>. The znode <c>zookeeper_stats</c>
/// beside it has the current usage. If several quotas apply to a path, the deepest one counts
/// (<c>DataTree.getMaxPrefixWithQuota</c>). These znodes are the only storage of quotas.
/// </remarks>
internal sealed class QuotaKeeper(ZnodeStore store)
{
    private const string LimitsName = "zookeeper_limits";
    private const string StatsName = "zookeeper_stats";
    private const int MostWarnings = 64;

    private readonly Queue<QuotaWarning> _warnings = [];

    /// <summary>Whether writes above a hard limit are refused.</summary>
    public bool Enforces { get; set; }

    /// <summary>The slot of <c>/zookeeper/quota</c>, which is never deleted.</summary>
    public int RootSlot { get; set; }

    /// <summary>Whether there are quotas, and writes above a hard limit are refused.</summary>
    public bool MayRefuse => Enforces && !HasNone;

    private bool HasNone => store[RootSlot].Children is null;

    public bool TryTakeWarning(out QuotaWarning warning) => _warnings.TryDequeue(out warning);

    /// <summary>
    /// Whether data is valid for a path. The data of a quota must be well-formed and belong to a znode
    /// (<c>validateQuotaData</c>).
    /// </summary>
    public static bool IsAcceptable(ReadOnlySpan<char> path, ReadOnlySpan<byte> data) =>
        !path.StartsWith(ReservedPaths.Quota + "/", StringComparison.Ordinal) || IsValidBelowQuotas(path, data);

    private static bool IsValidBelowQuotas(ReadOnlySpan<char> path, ReadOnlySpan<byte> data)
    {
        ReadOnlySpan<char> name = path[(path.LastIndexOf('/') + 1)..];
        if (name is not (LimitsName or StatsName))
            return true;
        return path.Length > ReservedPaths.Quota.Length + 1 + name.Length && QuotaFigures.TryParse(data, out _);
    }

    /// <summary>
    /// Whether a write is allowed that adds this number of bytes and znodes (<c>ZooKeeperServer.checkQuota</c>).
    /// Shorter data must also be within the quota. If there is a hard limit, it replaces the soft one.
    /// </summary>
    public bool Admits(Zxid zxid, ReadOnlySpan<char> path, long bytes, int znodes) =>
        (bytes == 0 && znodes == 0) || HasNone || IsWithinQuota(zxid, path, bytes, znodes);

    private bool IsWithinQuota(Zxid zxid, ReadOnlySpan<char> path, long bytes, int znodes)
    {
        if (!TryFindQuota(path, out int prefixLength, out Znode quota))
            return true;
        if (!TryRead(quota, LimitsName, out QuotaFigures limits)
            || !TryRead(quota, StatsName, out QuotaFigures used))
            return true;

        ReadOnlySpan<char> owner = path[..prefixLength];
        return Admits(zxid, owner, QuotaResource.Count, znodes, used.Count, limits.Count, limits.HardCount)
            && Admits(zxid, owner, QuotaResource.Bytes, bytes, used.Bytes, limits.Bytes, limits.HardBytes);
    }

    /// <summary>
    /// Whether a hard limit would refuse a write that adds this number of bytes and znodes. Asking leaves no warning.
    /// </summary>
    public bool WouldRefuse(ReadOnlySpan<char> path, long bytes, int znodes) =>
        (bytes != 0 || znodes != 0) && MayRefuse && TryFindQuota(path, out _, out Znode quota)
        && TryRead(quota, LimitsName, out QuotaFigures limits)
        && TryRead(quota, StatsName, out QuotaFigures used)
        && (IsPast(znodes, used.Count, limits.HardCount) || IsPast(bytes, used.Bytes, limits.HardBytes));

    /// <summary>Finds the warning about a refused write; false if it was taken already, or dropped.</summary>
    public bool TryFindRefusal(Zxid zxid, out QuotaWarning refusal)
    {
        refusal = _warnings.LastOrDefault(warning => warning.Refused && warning.Zxid == zxid);
        return refusal.Refused;
    }

    /// <summary>Counts a write. This changes the data of the usage, but not its stat.</summary>
    public void Charge(ReadOnlySpan<char> path, long bytes, int znodes)
    {
        if (!HasNone)
            AddUsage(path, bytes, znodes);
    }

    private void AddUsage(ReadOnlySpan<char> path, long bytes, int znodes)
    {
        if (!TryFindQuota(path, out _, out Znode quota) || store.FindChild(quota, StatsName) is not { } stats
            || !QuotaFigures.TryParse(stats.DataSpan, out QuotaFigures used))
            return;

        used.Count += znodes;
        used.Bytes += bytes;

        // A write that adds nothing still brings the text into its usual form, which is part of the replicated state.
        byte[] text = used.ToBytes();
        if (!stats.DataSpan.SequenceEqual(text))
            store.Replace(stats.Slot, stats.WithDataOnly(text));
    }

    /// <summary>
    /// Counts a new znode. If it is the usage of a quota, it begins with a complete count
    /// (<c>DataTree.updateQuotaForPath</c>).
    /// </summary>
    public void Created(string path, int slot)
    {
        if (HasNone)
            return;
        if (path.EndsWith("/" + StatsName, StringComparison.Ordinal)
            && path.StartsWith(ReservedPaths.Quota + "/", StringComparison.Ordinal))
            Recount(path[ReservedPaths.Quota.Length..^(StatsName.Length + 1)], slot);
        AddUsage(path, store[slot].DataLength, znodes: 1);
    }

    /// <summary>
    /// Counts the usage of all quotas again. ZooKeeper does this when it loads a snapshot (<c>DataTree.setupQuota</c>).
    /// </summary>
    public void RecountAll()
    {
        var waiting = new Stack<(Znode Mirror, string Owner)>([(store[RootSlot], "")]);
        while (waiting.TryPop(out (Znode Mirror, string Owner) next))
        {
            bool hasQuota = next.Owner.Length > 0 && store.FindChild(next.Mirror, LimitsName) is not null;
            foreach (string name in store.NamesOfChildren(next.Mirror))
            {
                // Not null: its name is in the list of children.
                Znode child = store.FindChild(next.Mirror, name)!.Value;
                if (name == StatsName && hasQuota)
                    Recount(next.Owner, child.Slot);
                else
                    waiting.Push((child, $"{next.Owner}/{name}"));
            }
        }
    }

    private void Recount(string owner, int slot)
    {
        var figures = new QuotaFigures { Count = 0, Bytes = 0 };
        if (store.Walk(owner, out _) is { } top)
            (figures.Count, figures.Bytes) = store.MeasureFrom(top);
        store.Replace(slot, store[slot].WithDataOnly(figures.ToBytes()));
    }

    // Finds the deepest quota that applies to a path. The root has no quota.
    private bool TryFindQuota(ReadOnlySpan<char> path, out int prefixLength, out Znode quota)
    {
        prefixLength = 0;
        quota = default;
        Znode mirror = store[RootSlot];
        int end = 0;
        while (end < path.Length)
        {
            int start = end + 1;
            int length = path[start..].IndexOf('/');
            end = length < 0 ? path.Length : start + length;
            if (store.FindChild(mirror, path[start..end]) is not { } child)
                break;
            mirror = child;
            if (store.FindChild(mirror, LimitsName) is not null)
                (prefixLength, quota) = (end, mirror);
        }

        return !quota.IsNone;
    }

    private bool TryRead(Znode quota, string name, out QuotaFigures figures)
    {
        figures = default;
        return store.FindChild(quota, name) is { } znode && QuotaFigures.TryParse(znode.DataSpan, out figures);
    }

    private static bool IsPast(long added, long used, long hard) =>
        hard > QuotaFigures.None && added != 0 && used + added > hard;

    private bool Admits(
        Zxid zxid, ReadOnlySpan<char> owner, QuotaResource resource, long added, long used, long soft, long hard)
    {
        bool isHard = hard > QuotaFigures.None;
        long limit = isHard ? hard : soft;
        if (added == 0 || limit <= QuotaFigures.None || used + added <= limit)
            return true;

        bool refused = isHard && Enforces;
        if (_warnings.Count == MostWarnings)
            _warnings.Dequeue();
        ZPath path = ZPath.Trusted(owner.ToString());
        _warnings.Enqueue(new QuotaWarning(zxid, path, resource, used + added, limit, refused));
        return !refused;
    }
}
